package io.tidemark.broker.rest.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.rest.call.RestError;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class PartitionWriteTest {
    /** Each takes a batch of its own. */
    private final List<OutgoingRecord> records = Stream
            .generate(() -> new OutgoingRecord(0, 0, null, ByteBuffer.allocate(600_000), new Header[0]))
            .limit(2)
            .toList();
    private final PartitionWrite write = new PartitionWrite();

    /** Answers a batch with each error and then gives up. Returns the status of each record. */
    private List<Integer> statusesAfter(Errors... errors) {
        records.forEach(write::add);
        for (Errors each : errors) {
            write.nextBatch();
            write.onResponse(new PartitionProduceResponse().setErrorCode(each.code()));
        }
        write.fail(RestError.unavailable("The partition has no leader."));
        return records.stream().map(each -> each.error == null ? 200 : each.error.status()).toList();
    }

    @Test
    void aBatchThatAFormerLeaderMayHaveAppendedStaysInDoubt() {
        assertThat(statusesAfter(Errors.NOT_LEADER_OR_FOLLOWER, Errors.NOT_ENOUGH_REPLICAS))
                .containsExactly(504, 503);
    }

    @Test
    void aRefusalOfTheRetryDoesNotEndTheDoubt() {
        assertThat(statusesAfter(Errors.NOT_LEADER_OR_FOLLOWER, Errors.POLICY_VIOLATION)).containsExactly(504,
                422);
    }

    @Test
    void aSuccessfulRetryEndsTheDoubt() {
        assertThat(statusesAfter(Errors.NOT_LEADER_OR_FOLLOWER, Errors.NONE)).containsExactly(200, 503);
    }

    @Test
    void aBatchThatWasNeverAppendedHasHadNoEffect() {
        assertThat(statusesAfter(Errors.NOT_ENOUGH_REPLICAS)).containsExactly(503, 503);
    }
}
