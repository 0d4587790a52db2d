package io.tidemark.controller.active;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.RequestReceipt;
import io.tidemark.sim.LevelCost;
import org.junit.jupiter.api.Test;

class CommittedReceiptsTest {
    private final CommittedReceipts receipts = new CommittedReceipts();

    private void apply(long offset, int responseBytes) {
        receipts.onApplied(offset,
                MetadataBatch.newBuilder().setWritesReceipts(true).setReceipt(RequestReceipt
                        .newBuilder().setRequestId(offset)
                        .setResponse(ByteString.copyFrom(new byte[responseBytes]))).build());
    }

    private void assertOnlyTheFirstIsDroppedBy(long offset) {
        assertThat(receipts.isCompleteFrom(0)).isTrue();
        apply(offset, 1);
        assertThat(receipts.find(0)).isEmpty();
        assertThat(receipts.isCompleteFrom(0)).isFalse();
        assertThat(receipts.find(1)).isPresent();
        assertThat(receipts.isCompleteFrom(1)).isTrue();
    }

    @Test
    void theNumberOfReceiptsIsBounded() {
        for (int i = 0; i < CommittedReceipts.MAX_RECEIPTS; i++)
            apply(i, 1);
        assertOnlyTheFirstIsDroppedBy(CommittedReceipts.MAX_RECEIPTS);
    }

    @Test
    void theirSizeIsBounded() {
        apply(0, CommittedReceipts.MAX_BYTES);
        assertOnlyTheFirstIsDroppedBy(1);
    }

    @LevelCost.Check
    void theCostOfAReceiptStaysLevel() {
        LevelCost.require(CommittedReceipts.MAX_RECEIPTS, i -> apply(i, 1));
    }
}
