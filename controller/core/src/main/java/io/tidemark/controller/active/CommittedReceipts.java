package io.tidemark.controller.active;

import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.RequestReceipt;
import java.util.LinkedHashMap;
import java.util.Optional;

/**
 * The latest receipts in the committed log, and the offset from which none is missing. Standbys keep them too, for the
 * repeats that follow an election. Owned by the controller's shard.
 */
final class CommittedReceipts {
    static final int MAX_RECEIPTS = 16_384;
    static final int MAX_BYTES = 4 << 20;

    private record Logged(long offset, RequestReceipt receipt) {}

    private final LinkedHashMap<Long, Logged> byRequestId = new LinkedHashMap<>();
    private long completeFromOffset;
    private int bytes;

    /** Called for each committed batch that took effect. */
    void onApplied(long offset, MetadataBatch batch) {
        if (!batch.hasReceipt())
            return;
        RequestReceipt receipt = batch.getReceipt();
        if (byRequestId.putIfAbsent(receipt.getRequestId(), new Logged(offset, receipt)) == null)
            bytes += receipt.getResponse().size();
        while (byRequestId.size() > MAX_RECEIPTS || bytes > MAX_BYTES) {
            Logged oldest = byRequestId.sequencedValues().removeFirst();
            bytes -= oldest.receipt.getResponse().size();
            onMissedBefore(oldest.offset + 1);
        }
    }

    /** Records that requests below an offset may have been carried out without a receipt here. */
    void onMissedBefore(long offset) {
        completeFromOffset = Math.max(completeFromOffset, offset);
    }

    Optional<RequestReceipt> find(long requestId) {
        return Optional.ofNullable(byRequestId.get(requestId)).map(Logged::receipt);
    }

    boolean isCompleteFrom(long offset) {
        return offset >= completeFromOffset;
    }
}
