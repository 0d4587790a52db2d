package io.tidemark.broker.share.deadletter;

import static io.tidemark.broker.share.deadletter.DeadLetterFixture.LETTERS;
import static io.tidemark.broker.share.deadletter.DeadLetterFixture.OPEN;
import static io.tidemark.broker.share.deadletter.DeadLetterFixture.OTHER;
import static io.tidemark.broker.share.deadletter.DeadLetterFixture.SELF;
import static io.tidemark.broker.share.deadletter.DeadLetterFixture.SOURCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.task.Outcome;
import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.cold.ColdReader;
import io.tidemark.replication.fetch.LeaderReader;
import io.tidemark.replication.fetch.LogScanner;
import io.tidemark.replication.request.LeaderResponse;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.sim.LoggedLines;
import io.tidemark.sim.SeededRandomness;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes letters to partitions on the same broker. The headers are those that Kafka 4.4.0 writes. */
class DeadLetterWriterTest {
    @RegisterExtension
    final LoggedLines warnings = new LoggedLines(DeadLetterWriter.class);

    private final DeadLetterFixture fixture = new DeadLetterFixture();

    private void open(Map<String, String> more) {
        Map<String, String> config = new TreeMap<>(OPEN);
        config.putAll(more);
        fixture.topic(LETTERS, 2, config, SELF);
    }

    private void appendWords(int partition, String... words) {
        fixture.append(partition, Compression.NONE,
                Stream.of(words).map(each -> fixture.record(each, each + "!")).toArray(SimpleRecord[]::new));
    }

    private void copy() {
        fixture.group("errors.deadletterqueue.copy.record.enable", "true");
    }

    // ---- what a letter says

    @Test
    void aLetterSaysWhereItsRecordWasAndWhyItWasGivenUp() {
        open(Map.of());
        fixture.group();
        fixture.reject(1, 17, 17);
        fixture.giveUp(1, 18, 18, 5, false, () -> {});
        fixture.passMs(100);

        assertThat(fixture.records(1).map(DeadLetterWriterTest::headers)).containsExactly(
                List.of("__dlq.errors.topic=orders", "__dlq.errors.partition=1", "__dlq.errors.offset=17",
                        "__dlq.errors.group=g", "__dlq.errors.delivery.count=1",
                        "__dlq.errors.message=Offset rejected by client."),
                List.of("__dlq.errors.topic=orders", "__dlq.errors.partition=1", "__dlq.errors.offset=18",
                        "__dlq.errors.group=g", "__dlq.errors.delivery.count=5",
                        "__dlq.errors.message=Offset delivery count exceeded the threshold."));
        assertThat(fixture.letters(1)).containsExactly("17 null=null", "18 null=null");
    }

    private static List<String> headers(Record letter) {
        return Stream.of(letter.headers())
                .map(each -> each.key() + "=" + new String(each.value(), StandardCharsets.UTF_8)).toList();
    }

    @Test
    void thePartitionFollowsFromThatOfTheRecord() {
        open(Map.of());
        fixture.group();
        for (int partition = 0; partition < 3; partition++)
            fixture.reject(partition, partition, partition);
        fixture.passMs(100);
        assertThat(fixture.letters(0)).containsExactly("0 null=null", "2 null=null");
        assertThat(fixture.letters(1)).containsExactly("1 null=null");
    }

    // ---- contents

    @Test
    void aCopyThatOutlastsItsLeaderDoesNotReadALogThatIsBeingTruncated() {
        appendWords(0, "a");
        appendWords(0, "b");
        fixture.lead(OTHER, SOURCE, 0);
        List<LogScanner.Loaded> results = new ArrayList<>();

        fixture.on(SOURCE, 0, partition -> {
            partition.fetching().fetched(Objects.requireNonNull(partition.fetching().nextFetch()),
                    new LeaderResponse(Errors.NONE, 1, 0, new EpochEndOffset(0, 1), ByteBuffer.allocate(0)));
            assertThat(partition.isLogHeld()).isTrue();
            new LogScanner(new LeaderReader(partition, PartitionFetch.NO_EPOCH), Runnable::run).load(0, 1_000,
                    ColdReader::background, _ -> true, results::add);
        });

        fixture.passMs(1);
        assertThat(results).containsExactly(new LogScanner.Unavailable());
    }

    @Test
    void aRecordThatIsNotCachedIsCopiedOnceAfterItsLoad() {
        open(Map.of());
        copy();
        appendWords(0, "a", "b");
        fixture.evict();
        fixture.reject(0, 1, 1);
        fixture.passMs(1_000);
        assertThat(fixture.letters(0)).containsExactly("1 b=b!");
        assertThat(fixture.done()).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip", "snappy", "lz4", "zstd"})
    void keysAndValuesAreCopiedIfTheGroupWantsThem(String codec) {
        open(Map.of());
        copy();
        fixture.append(0, compression(codec), fixture.record("a", "1"), fixture.record(null, "2"),
                fixture.record("c", null), fixture.record("d", "4"));
        appendWords(0, "e", "f");
        fixture.reject(0, 1, 4);
        fixture.passMs(100);
        assertThat(fixture.letters(0)).containsExactly("1 null=2", "2 c=null", "3 d=4", "4 e=e!");
        assertThat(fixture.done()).isOne();
    }

    private static Compression compression(String codec) {
        return switch (codec) {
            case "gzip" -> Compression.gzip().build();
            case "snappy" -> Compression.snappy().build();
            case "lz4" -> Compression.lz4().build();
            case "zstd" -> Compression.zstd().build();
            default -> Compression.NONE;
        };
    }

    @Test
    void aDeletedRecordHasALetterWithoutContent() {
        open(Map.of());
        copy();
        appendWords(0, "a", "b", "c");
        fixture.append(0, Compression.NONE, fixture.record("d", "4"));
        fixture.on(SOURCE, 0, log -> log.deleteRecords(3, 1_000, (_, _) -> {}));
        fixture.passMs(1_500);
        fixture.reject(0, 1, 3);
        fixture.passMs(100);
        assertThat(fixture.letters(0)).containsExactly("1 null=null", "2 null=null", "3 d=4");
    }

    @ParameterizedTest
    @ValueSource(ints = {950, 2_000})
    void aRecordStaysWhileItsLetterIsTooLarge(int keyLength) {
        open(Map.of("max.message.bytes", "2000"));
        copy();
        String large = "b".repeat(keyLength);
        appendWords(0, "a", large, "c", "d");
        fixture.reject(0, 0, 2);
        fixture.reject(0, 3, 3);
        fixture.passMs(3 * DeadLetterWriter.HOLD_MS);
        assertThat(fixture.letters(0)).containsExactly("0 a=a!", "3 d=d!");
        assertThat(fixture.done()).isOne();
        assertThat(fixture.obstacle(0)).get().asString().contains(LETTERS);

        fixture.apply(Events.config(ConfigResourceType.TOPIC, LETTERS, Map.of("max.message.bytes", "9000")));
        fixture.passMs(2 * DeadLetterWriter.HOLD_MS);
        assertThat(fixture.letters(0)).endsWith("1 " + large + "=" + large + "!", "2 c=c!");
        assertThat(fixture.done()).isEqualTo(2);
        assertThat(fixture.obstacle(0)).isEmpty();
    }

    @Test
    void manyContentsAreSplitIntoBatches() {
        open(Map.of("max.message.bytes", "10000000"));
        copy();
        for (int i = 0; i < 6; i++)
            fixture.append(0, Compression.NONE, fixture.record("k" + i, "x".repeat(400_000)));
        fixture.reject(0, 0, 5);
        fixture.passMs(1_000);
        assertThat(fixture.records(0).map(each -> DeadLetterFixture.text(each.key())))
                .containsExactly("k0", "k1", "k2", "k3", "k4", "k5");
        assertThat(fixture.batches(0)).hasSize(2).allSatisfy(each -> assertThat(each.sizeInBytes())
                .isLessThan(LetterBatch.FULL_BYTES + 500_000));
    }

    // ---- groups without letters

    @Test
    void aGroupWithAnEmptyTopicNameDropsItsRecords() {
        open(Map.of());
        fixture.group("errors.deadletterqueue.topic.name", "");
        fixture.reject(0, 0, 0);
        assertThat(fixture.done()).isOne();
        assertThat(fixture.letters(0)).isEmpty();
    }

    @Test
    void levelOneOfShareGroupsDropsNoRecord() {
        open(Map.of());
        fixture.group();
        fixture.apply(Events.featureLevel("share.version", 1));
        fixture.reject(0, 0, 0);
        fixture.passMs(100);
        assertThat(fixture.letters(0)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"dlq.none, The topic dlq.none does not exist",
        "dlq.closed, The topic dlq.closed is not enabled as a dead-letter topic",
        "other, The name of other does not start with dlq."})
    void recordsStayWithOneWarningUntilATopicTakesTheirLetters(String topic, String why) {
        fixture.topic("dlq.closed", 1, Map.of(), SELF);
        fixture.topic("other", 1, OPEN, SELF);
        fixture.group("errors.deadletterqueue.topic.name", topic);
        for (int offset = 0; offset < 3; offset++)
            fixture.reject(0, offset, offset);
        fixture.passMs(1);
        assertThat(fixture.obstacle(0)).get().asString().startsWith(why);
        assertThat(warnings.messages()).singleElement().asString().startsWith(
                "Share group \"g\" is holding records that it cannot dead-letter: " + why);
        fixture.passMs(DeadLetterWriter.WARNING_MS + DeadLetterWriter.HOLD_MS);
        assertThat(warnings.messages()).hasSize(2);
        assertThat(fixture.done()).isZero();

        open(Map.of());
        fixture.group();
        fixture.passMs(2 * DeadLetterWriter.HOLD_MS);
        assertThat(fixture.letters(0)).hasSize(3);
        assertThat(fixture.done()).isEqualTo(3);
    }

    @Test
    void anEmptyPrefixAllowsAnyName() {
        fixture.topic("other", 1, OPEN, SELF);
        fixture.brokers("errors.deadletterqueue.topic.name.prefix", "");
        fixture.group("errors.deadletterqueue.topic.name", "other");
        fixture.reject(0, 0, 0);
        fixture.passMs(100);
        assertThat(fixture.done()).isOne();
        assertThat(warnings.messages()).isEmpty();
    }

    // ---- topics that refuse letters

    @Test
    void aRefusedLetterHoldsUpOnlyThoseThatWereGivenUpWithIt() {
        open(Map.of("cleanup.policy", "compact"));
        copy();
        fixture.append(0, Compression.NONE, fixture.record("a", "1"), fixture.record("b", "2"),
                fixture.record(null, "3"), fixture.record("d", "4"), fixture.record("e", "5"));
        fixture.reject(0, 0, 2);
        fixture.reject(0, 3, 4);
        fixture.passMs(3 * DeadLetterWriter.HOLD_MS);
        assertThat(fixture.letters(0)).containsExactly("0 a=1", "1 b=2", "3 d=4", "4 e=5");
        assertThat(fixture.done()).isOne();
        assertThat(warnings.messages()).singleElement().asString()
                .contains("dlq.orders-0 rejects them with INVALID_RECORD: A compacted topic does not accept"
                        + " records without a key.");
    }

    /** The letter just fits into a batch, but the leader recompresses it, which makes it larger here. */
    @Test
    void aRefusedContentIsNotLeftOut() {
        open(Map.of());
        copy();
        byte[] noise = new byte[1_000];
        SeededRandomness random = new SeededRandomness(1);
        for (int i = 0; i < noise.length; i++)
            noise[i] = (byte) random.nextInt(256);
        fixture.append(0, Compression.NONE, new SimpleRecord(noise), fixture.record("b", "2"));
        fixture.reject(0, 0, 0);
        fixture.passMs(100);
        int bytes = fixture.batches(0).getFirst().sizeInBytes();
        fixture.apply(Events.config(ConfigResourceType.TOPIC, LETTERS,
                Map.of("max.message.bytes", "" + bytes, "compression.type", "gzip")));
        fixture.reject(0, 0, 1);
        fixture.passMs(1_000);
        assertThat(fixture.letters(0)).hasSize(1);
        assertThat(fixture.done()).isOne();
        assertThat(fixture.obstacle(0)).get().asString().contains("MESSAGE_TOO_LARGE");
    }

    // ---- topics that are created

    @Test
    void aMissingTopicIsCreatedOnceForAllLetters() {
        fixture.brokers("errors.deadletterqueue.auto.create.topics.enable", "true");
        fixture.group();
        fixture.creations.add(answer(Errors.NONE));
        fixture.reject(0, 0, 1);
        fixture.reject(0, 2, 2);
        fixture.passMs(DeadLetterWriter.CREATION_PAUSE_MS / 2);
        assertThat(fixture.created).singleElement().satisfies(request -> {
            CreatableTopic topic = ((CreateTopicsRequestData) request).topics().iterator().next();
            assertThat(topic.name()).isEqualTo(LETTERS);
            assertThat(topic.configs()).extracting(each -> each.name() + "=" + each.value()).contains(
                    "errors.deadletterqueue.group.enable=true", "message.timestamp.type=CreateTime",
                    "retention.ms=-1");
        });
        assertThat(fixture.done()).isZero();
        open(Map.of());
        fixture.passMs(2 * DeadLetterWriter.CREATION_PAUSE_MS);
        assertThat(fixture.letters(0)).hasSize(3);
        assertThat(fixture.done()).isEqualTo(2);
    }

    @Test
    void lettersWaitWhileNoControllerCreatesTheTopic() {
        fixture.brokers("errors.deadletterqueue.auto.create.topics.enable", "true");
        fixture.group();
        fixture.reject(0, 0, 0);
        fixture.passMs(5_000);
        assertThat(fixture.done()).isZero();
        assertThat(fixture.created.size()).isBetween(5, 30);
        fixture.creations.add(answer(Errors.INVALID_TOPIC_EXCEPTION));
        fixture.passMs(1_000);
        assertThat(fixture.done()).isZero();
        assertThat(warnings.messages()).singleElement().asString()
                .contains("Failed to create topic dlq.orders: INVALID_TOPIC_EXCEPTION: why");
    }

    private static Outcome<ApiMessage> answer(Errors error) {
        CreateTopicsResponseData response = new CreateTopicsResponseData();
        response.topics().add(new CreatableTopicResult().setName(LETTERS).setErrorCode(error.code())
                .setErrorMessage("why"));
        return new Outcome.Answered<>(response);
    }

    // ---- changes while letters wait

    @Test
    void lettersFollowTheGroupsConfig() {
        fixture.topic(LETTERS, 2, OPEN, OTHER);
        fixture.topic("dlq.new", 1, OPEN, SELF);
        fixture.group();
        fixture.reject(0, 0, 0);
        fixture.passMs(1);
        fixture.sent.remove().callback().accept(null);
        fixture.group("errors.deadletterqueue.topic.name", "dlq.new");
        fixture.passMs(1_000);
        assertThat(fixture.done()).isOne();
        fixture.on("dlq.new", 0, letters -> assertThat(letters.log().logEndOffset()).isOne());
    }

    @Test
    void lettersAreLeftToTheNextLeaderOfTheirRecords() {
        fixture.topic(LETTERS, 1, OPEN, OTHER);
        fixture.group();
        fixture.reject(0, 0, 0);
        fixture.passMs(1);
        fixture.lead(OTHER, SOURCE, 0);
        fixture.sent.remove().callback().accept(null);
        fixture.passMs(20_000);
        assertThat(fixture.sent).isEmpty();
        assertThat(fixture.done()).isZero();
    }
}
