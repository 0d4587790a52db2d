package io.tidemark.broker.share.deadletter;

import static io.tidemark.broker.share.deadletter.DeadLetterFixture.LETTERS;
import static io.tidemark.broker.share.deadletter.DeadLetterFixture.OPEN;
import static io.tidemark.broker.share.deadletter.DeadLetterFixture.OTHER;
import static io.tidemark.broker.share.deadletter.DeadLetterFixture.SELF;
import static io.tidemark.broker.share.deadletter.DeadLetterFixture.SOURCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.peer.RetryPolicy;
import io.tidemark.broker.share.deadletter.DeadLetterWriter.LetterQueue;
import io.tidemark.sim.LevelCost;
import io.tidemark.sim.LoggedLines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Writes letters to partitions that broker 2 leads; the test responds for it. */
class LetterRetriesTest {
    @RegisterExtension
    final LoggedLines warnings = new LoggedLines(DeadLetterWriter.class);

    @RegisterExtension
    final LoggedLines damages = new LoggedLines(RecordCopier.class);

    private final DeadLetterFixture fixture = new DeadLetterFixture();

    @BeforeEach
    void open() {
        fixture.topic(LETTERS, 2, OPEN, OTHER);
        fixture.group();
    }

    /** Responds to the oldest request, and returns the offsets of its letters. */
    private List<Long> respond(Errors error) {
        DeadLetterFixture.Sent sent = fixture.sent.remove();
        ProduceResponseData response = new ProduceResponseData();
        response.responses().add(new TopicProduceResponse().setPartitionResponses(
                List.of(new PartitionProduceResponse().setErrorCode(error.code()).setErrorMessage("why"))));
        sent.callback().accept(response);
        return offsets(sent);
    }

    private static List<Long> offsets(DeadLetterFixture.Sent sent) {
        return StreamSupport.stream(sent.batch().records().spliterator(), false)
                .map(each -> Long.valueOf(DeadLetterFixture.header(each, "offset"))).toList();
    }

    private static List<Long> range(long first, long last) {
        return LongStream.rangeClosed(first, last).boxed().toList();
    }

    @Test
    void aRequestWaitsForAllReplicasAndNamesTheTopicByItsId() {
        fixture.reject(1, 0, 0);
        fixture.passMs(1);
        ProduceRequestData request = fixture.sent.element().request();
        assertThat(request.acks()).isEqualTo((short) -1);
        assertThat(request.topicData()).singleElement().satisfies(topic -> {
            assertThat(topic.topicId().getLeastSignificantBits()).isEqualTo(2);
            assertThat(topic.partitionData()).singleElement()
                    .satisfies(each -> assertThat(each.index()).isOne());
        });
    }

    @Test
    void whatComesWhileABatchIsSentIsInTheNextOne() {
        for (int offset = 0; offset < 500; offset++)
            fixture.reject(0, offset, offset);
        fixture.reject(0, 500, 2_000);
        fixture.passMs(1);
        assertThat(respond(Errors.NONE)).isEqualTo(range(0, 0));
        fixture.passMs(1);
        assertThat(fixture.done()).isOne();
        assertThat(respond(Errors.NONE)).isEqualTo(range(1, 1_000));
        fixture.passMs(1);
        assertThat(fixture.done()).isEqualTo(500);
        assertThat(respond(Errors.NONE)).isEqualTo(range(1_001, 2_000));
        fixture.passMs(1);
        assertThat(fixture.done()).isEqualTo(501);
        assertThat(fixture.sent).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(value = Errors.class, names = {"NOT_LEADER_OR_FOLLOWER", "UNKNOWN_TOPIC_ID",
        "NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS_AFTER_APPEND", "KAFKA_STORAGE_ERROR", "REQUEST_TIMED_OUT",
        "CORRUPT_MESSAGE", "UNKNOWN_SERVER_ERROR", "TOPIC_AUTHORIZATION_FAILED"})
    void lettersAreSentAgainAfterAFailure(Errors error) {
        fixture.reject(0, 0, 2);
        fixture.passMs(1);
        fixture.reject(0, 3, 3);
        assertThat(respond(error)).isEqualTo(range(0, 2));
        fixture.passMs(RetryPolicy.BACKGROUND.pauseMs(0) + 1);
        assertThat(respond(Errors.NONE)).isEqualTo(range(0, 3));
        fixture.passMs(1);
        assertThat(fixture.done()).isEqualTo(2);
    }

    @Test
    void thePauseGrowsAndALongFailureIsLogged() {
        fixture.reject(0, 0, 0);
        fixture.passMs(1);
        int attempts = 0;
        for (int ms = 0; ms < 60_000; ms += 10) {
            fixture.passMs(10);
            if (!fixture.sent.isEmpty()) {
                attempts++;
                respond(attempts < 4 ? Errors.NOT_LEADER_OR_FOLLOWER : Errors.TOPIC_AUTHORIZATION_FAILED);
            }
            if (attempts == 4)
                assertThat(warnings.messages()).isEmpty();
        }
        assertThat(attempts).isBetween(15, 25);
        assertThat(warnings.messages()).containsExactly(
                "Share groups are waiting for their dead-letter topic: dlq.orders-0 is not accepting"
                        + " records: TOPIC_AUTHORIZATION_FAILED: why. Grant the principals of the brokers Write on the topic.");
        assertThat(fixture.done()).isZero();
    }

    @Test
    void lettersFollowTheLeaderOfTheirPartition() {
        fixture.reject(0, 0, 1);
        fixture.passMs(1);
        fixture.lead(SELF, LETTERS, 0);
        fixture.sent.remove().callback().accept(null);
        fixture.passMs(1_000);
        assertThat(fixture.letters(0)).containsExactly("0 null=null", "1 null=null");
        assertThat(fixture.done()).isOne();
    }

    @Test
    void aFullBatchIsHalvedUntilTheLeaderTakesIt() {
        fixture.reject(0, 0, 9);
        fixture.passMs(1);
        assertThat(respond(Errors.MESSAGE_TOO_LARGE)).isEqualTo(range(0, 9));
        fixture.passMs(1);
        assertThat(respond(Errors.MESSAGE_TOO_LARGE)).isEqualTo(range(0, 4));
        fixture.passMs(1);
        assertThat(respond(Errors.NONE)).isEqualTo(range(0, 1));
        fixture.passMs(1);
        assertThat(respond(Errors.NONE)).isEqualTo(range(2, 5));
        fixture.passMs(1);
        assertThat(respond(Errors.NONE)).isEqualTo(range(6, 9));
        fixture.passMs(1);
        assertThat(fixture.done()).isOne();
    }

    @Test
    void aDamagedRecordWithoutACopyHasALetterWithoutContent() throws IOException {
        fixture.group("errors.deadletterqueue.copy.record.enable", "true");
        fixture.append(0, Compression.NONE, fixture.record("a", "1"));
        fixture.append(0, Compression.NONE, fixture.record("b", "2"));
        Path log = Path.of("/data", SOURCE + "-0", "00000000000000000000.log");
        fixture.disk.flipBit(log, 8 * (fixture.disk.size(log) - 2));
        fixture.reject(0, 0, 1);
        assertThat(acceptAllLetters()).containsExactly("0 a=1", "1 null=null");
        assertThat(damages.messages()).singleElement().asString()
                .startsWith("The dead letter for orders-0 at offset 1 has no key and value: ");
    }

    @Test
    void theRecordsAfterADamagedOneKeepTheirContents() throws IOException {
        fixture.group("errors.deadletterqueue.copy.record.enable", "true");
        fixture.append(0, Compression.NONE, fixture.record("a", "1"));
        Path log = Path.of("/data", SOURCE + "-0", "00000000000000000000.log");
        fixture.disk.flipBit(log, 8 * (fixture.disk.size(log) - 2));
        fixture.append(0, Compression.NONE, fixture.record("b", "2"));
        fixture.reject(0, 0, 1);
        assertThat(acceptAllLetters()).containsExactly("0 null=null", "1 b=2");
    }

    private List<String> acceptAllLetters() {
        List<String> letters = new ArrayList<>();
        while (fixture.done() == 0) {
            fixture.passMs(1_000);
            StreamSupport.stream(fixture.sent.element().batch().records().spliterator(), false)
                    .map(DeadLetterFixture::summary).forEach(letters::add);
            respond(Errors.NONE);
            fixture.passMs(1);
        }
        return letters;
    }

    @LevelCost.Check
    void theCostOfAWaitingLetterStaysLevel() {
        LevelCost.require(LetterQueue.MAX_LETTERS, i -> {
            fixture.reject(0, i, i);
            fixture.passMs(0);
        });
        assertThat(fixture.sent).hasSize(1);
    }
}
