package io.tidemark.replication.repair;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.replication.compaction.KeyOffsets;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.partition.OneReplica;
import java.io.IOException;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class CopyReviewTest {
    private static final int KEYS = 20;

    private final OneReplica it = new OneReplica(LogConfig.DEFAULT, 1);

    private CopyReview review(long maxTableBytes) {
        it.lead(1, OneReplica.SELF);
        it.produce(1, Batches.keyed(Compression.NONE, -1, 0, false, IntStream.range(0, KEYS)
                .mapToObj(i -> new SimpleRecord(new byte[] {(byte) i}, new byte[1]))
                .toArray(SimpleRecord[]::new)));
        return it.call(() -> new CopyReview(it.log, 2, 1, 2, true, maxTableBytes));
    }

    @Test
    void aCopyIsRefusedIfTheKeysExceedTheTable() throws IOException {
        try (CopyReview review = review(KEYS * KeyOffsets.ENTRY_BYTES)) {
            assertThatThrownBy(review::read).isInstanceOf(UnusableCopyException.class)
                    .hasMessageContaining("exceed");
        }
    }

    @Test
    void theRecordsOfAnotherHistoryAreNoEvidence() throws IOException {
        try (CopyReview review = review(CopyReview.MAX_TABLE_BYTES)) {
            while (review.stage() == CopyReview.Stage.READING) review.read();

            assertThatThrownBy(
                    () -> review.accept(
                            new RepairResponse.Batches(2, Batches.placed(5, 0, 1, new byte[1]), KEYS)))
                    .isInstanceOf(UnusableCopyException.class).hasMessageContaining("another leader epoch");
        }
    }
}
