package io.tidemark.broker.share.deadletter;

import static io.tidemark.broker.share.deadletter.DeadLetterFixture.GROUP;
import static io.tidemark.broker.share.deadletter.DeadLetterFixture.OTHER;
import static io.tidemark.broker.share.deadletter.DeadLetterFixture.SELF;
import static io.tidemark.broker.share.deadletter.DeadLetterFixture.SOURCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.id.AutomaticLetterTopic;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The letters of a group without any config. */
class AutomaticTopicsTest {
    private static final String TOPIC = AutomaticLetterTopic.of(SOURCE, GROUP).name();

    private static CreatableTopic requested(DeadLetterFixture fixture) {
        return ((CreateTopicsRequestData) fixture.created.getFirst()).topics().iterator().next();
    }

    /** Plays the controllers, and returns the letters that the new topic gets. */
    private static List<Record> create(DeadLetterFixture fixture) {
        fixture.passMs(100);
        CreatableTopic topic = requested(fixture);
        fixture.topic(topic.name(), topic.numPartitions(),
                topic.configs().stream().collect(Collectors.toMap(each -> each.name(), each -> each.value())),
                SELF);
        fixture.passMs(1_000);
        return fixture.batches(TOPIC, 0).stream().flatMap(DeadLetterFixture::records).toList();
    }

    private static Header header(String key, String value) {
        return new RecordHeader(key, value.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aRecordGoesWholeToATopicThatKeepsIt() {
        DeadLetterFixture fixture = new DeadLetterFixture();
        fixture.append(2, Compression.zstd().build(), new SimpleRecord(1, new byte[] {'k'}, new byte[] {'v'},
                new Header[] {header("trace", "7"), header("__dlq.errors.offset", "99"),
                    header("trace", "8")}));
        fixture.reject(2, 0, 0);
        assertThat(create(fixture)).singleElement().satisfies(letter -> {
            assertThat(DeadLetterFixture.summary(letter)).isEqualTo("0 k=v");
            assertThat(letter.headers()).startsWith(header("trace", "7"), header("trace", "8"));
        });
        assertThat(requested(fixture).configs()).extracting(each -> each.name() + "=" + each.value())
                .contains("retention.ms=-1", "retention.bytes=-1", "cleanup.policy=delete");
        assertThat(fixture.done()).isOne();
    }

    @Test
    void theTopicHasAsManyReplicasAsItsSource() {
        DeadLetterFixture fixture = new DeadLetterFixture();
        fixture.lead(SELF, SOURCE, 0);
        fixture.reject(0, 0, 0);
        fixture.passMs(100);
        assertThat(requested(fixture).replicationFactor()).isEqualTo((short) 2);
    }

    /** The first is just below the limit of its topic; the second is far above it once it is decompressed. */
    @ParameterizedTest
    @CsvSource({"9000100, 9000000, false", "100000, 3000000, true"})
    void theTopicTakesLargeRecords(String sourceLimit, int valueBytes, boolean isCompressed) {
        DeadLetterFixture fixture = new DeadLetterFixture(Map.of("max.message.bytes", sourceLimit));
        fixture.append(0, isCompressed ? Compression.zstd().build() : Compression.NONE,
                new SimpleRecord(new byte[valueBytes]));
        fixture.reject(0, 0, 0);
        assertThat(create(fixture)).extracting(Record::valueSize).containsExactly(valueBytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "snappy", "lz4", "zstd"})
    void aRecordThatOnlyFitsCompressedGoesWholeBetweenItsNeighbours(String codec) {
        DeadLetterFixture fixture = new DeadLetterFixture();
        byte[] value = "job ".repeat(2_500_000).getBytes(StandardCharsets.UTF_8);
        Header[] headers = Stream.generate(() -> header("a-name-longer-than-the-prefix", "1")).limit(70)
                .toArray(Header[]::new);
        headers[1] = header("__dlq.errors.offset", "99");
        headers[2] = new RecordHeader("n", null);
        fixture.append(0, Compression.of(codec).build(), new SimpleRecord(new byte[1]),
                new SimpleRecord(1, null, value, headers), new SimpleRecord(new byte[2]));
        fixture.reject(0, 0, 2);

        List<Record> letters = create(fixture);
        assertThat(letters).extracting(Record::valueSize).containsExactly(1, value.length, 2);
        assertThat(letters.get(1).hasKey()).isFalse();
        assertThat(letters.get(1).value().equals(ByteBuffer.wrap(value))).isTrue();
        assertThat(letters.get(1).headers()).hasSize(69 + 6).startsWith(headers[0], headers[2])
                .contains(header("__dlq.errors.offset", "1")).doesNotContain(headers[1]);
        assertThat(fixture.done()).isOne();
    }

    @Test
    void withAnAuthorizerLettersWaitForNodesThatWouldNotGuardThem() {
        DeadLetterFixture fixture = new DeadLetterFixture(Map.of(),
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        fixture.reject(0, 0, 0);
        fixture.passMs(2 * DeadLetterWriter.HOLD_MS);
        assertThat(fixture.created).isEmpty();
        assertThat(fixture.obstacle(0)).get().asString().contains("Upgrade all nodes");

        fixture.apply(DeadLetterFixture.upgraded(OTHER, 30));
        fixture.passMs(DeadLetterWriter.HOLD_MS);
        assertThat(create(fixture)).hasSize(1);
    }
}
