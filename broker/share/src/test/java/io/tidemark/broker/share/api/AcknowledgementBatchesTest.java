package io.tidemark.broker.share.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.partition.AcknowledgeType;
import io.tidemark.broker.share.partition.Acknowledgement;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class AcknowledgementBatchesTest {
    private static List<Byte> types(int... types) {
        List<Byte> all = new ArrayList<>();
        for (int each : types)
            all.add((byte) each);
        return all;
    }

    private static AcknowledgementBatches batches(boolean mayRenew) {
        return new AcknowledgementBatches(new SharePartitionId("group", Uuid.ZERO_UUID, 0), mayRenew);
    }

    private static Errors errorOf(long first, long last, int... types) {
        AcknowledgementBatches batches = batches(false);
        batches.add(0, 4, types(1));
        batches.add(first, last, types(types));
        return batches.error();
    }

    @Test
    void neighboursOfOneTypeAreOneAcknowledgement() {
        AcknowledgementBatches batches = batches(true);
        batches.add(0, 99, types(1));
        batches.add(100, 104, types(2, 2, 3, 0, 4));
        assertThat(batches.error()).isEqualTo(Errors.NONE);
        assertThat(batches.all()).containsExactly(new Acknowledgement(0, 99, AcknowledgeType.ACCEPT),
                new Acknowledgement(100, 101, AcknowledgeType.RELEASE),
                new Acknowledgement(102, 102, AcknowledgeType.REJECT),
                new Acknowledgement(103, 103, AcknowledgeType.GAP),
                new Acknowledgement(104, 104, AcknowledgeType.RENEW));
    }

    /** As Apache Kafka 4.4 answers. */
    @Test
    void contradictionsAreRefused() {
        assertThat(errorOf(5, 6, 1, 2)).isEqualTo(Errors.NONE);
        assertThat(errorOf(5, 6)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(errorOf(5, 6, 1, 1, 1)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(errorOf(6, 5, 1)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(errorOf(3, 6, 1)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(errorOf(4, 6, 1)).isEqualTo(Errors.INVALID_RECORD_STATE);
        assertThat(errorOf(5, 5, 9)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(errorOf(5, 5, 5)).as("a return, which only the HTTP gateway has")
                .isEqualTo(Errors.INVALID_REQUEST);
        assertThat(errorOf(5, 5, -1)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(errorOf(5, Long.MAX_VALUE, 1, 1)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(errorOf(5, 5, 4)).as("a renewal that the request does not announce")
                .isEqualTo(Errors.INVALID_REQUEST);
    }
}
