package io.tidemark.controller.active;

import com.google.protobuf.ByteString;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ReplayedBatch;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.RequestReceipt;
import io.tidemark.controller.decision.Refusal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The uncommitted state of the active controller in one term: the committed image with all batches in flight, and the
 * responses that wait for each of them. Dropped as a whole when the term ends or a batch is lost. Owned by the
 * controller's shard.
 */
final class SpeculativeState {
    /** A proposed batch, and the responses that are sent when it and all batches before it are committed. */
    private static final class InFlight {
        private final long sequence;
        private final int bytes;
        private final boolean ofSweep;
        private final @Nullable RequestReceipt receipt;
        private final List<DeferredResponse<?>> waiting = new ArrayList<>(1);

        InFlight(long sequence, int bytes, boolean ofSweep, @Nullable RequestReceipt receipt) {
            this.sequence = sequence;
            this.bytes = bytes;
            this.ofSweep = ofSweep;
            this.receipt = receipt;
        }
    }

    private final int term;
    private final ControllerLimits controllerLimits;
    private final MetadataQuorum quorum;
    private final ArrayDeque<InFlight> inFlight = new ArrayDeque<>();
    /** The receipts of the batches in flight, by request id. */
    private final Map<Long, RequestReceipt> receipts = new HashMap<>();
    private ClusterImage image;
    private long nextSequence;
    private int bytes;
    private int deferredResponses;
    private int sweepBatches;
    private int batchesSinceRebased;

    SpeculativeState(int term, ClusterImage committed, ControllerLimits controllerLimits,
            MetadataQuorum quorum) {
        this.term = term;
        this.image = committed;
        this.controllerLimits = controllerLimits;
        this.quorum = quorum;
    }

    int term() {
        return term;
    }

    /** Returns the newest image, with all decisions. */
    ClusterImage image() {
        return image;
    }

    int inFlightBatches() {
        return inFlight.size();
    }

    /** Returns whether another command may be decided. */
    boolean hasRoom() {
        return inFlight.size() < controllerLimits.inFlightBatches()
                && bytes < controllerLimits.inFlightBytes()
                && deferredResponses < controllerLimits.deferredResponses()
                && batchesSinceRebased < controllerLimits.batchesUntilRebased();
    }

    /** Returns whether another step of a sweep may be taken. */
    boolean hasRoomForStep() {
        return hasRoom() && sweepBatches < controllerLimits.sweepBatches();
    }

    /**
     * Proposes records as one batch, unless it is too large or contradicts the image.
     *
     * @return why nothing was proposed; null if it was
     */
    @Nullable
    Refusal propose(List<MetadataRecord> records, @Nullable RequestReceipt receipt, boolean ofSweep) {
        MetadataBatch batch = nextBatch(records, receipt);
        int size = batch.getSerializedSize();
        if (size > MetadataQuorum.MAX_ENTRY_BYTES)
            return new Refusal(Errors.POLICY_VIOLATION,
                    "The request needs a batch of " + size + " bytes of metadata; at most "
                            + MetadataQuorum.MAX_ENTRY_BYTES
                            + " can be written at once. Split it into smaller requests.");
        ReplayedBatch replayed;
        try {
            replayed = image.replay(batch, image.endOffset() + 1);
        } catch (RuntimeException e) {
            return new Refusal(Errors.UNKNOWN_SERVER_ERROR,
                    "Failed to apply the decided records: " + e.getMessage());
        }
        if (!replayed.followed())
            throw new IllegalStateException("batch " + nextSequence + " of epoch " + term
                    + " does not follow the image at " + image);
        image = replayed.after();
        inFlight.add(new InFlight(nextSequence, size, ofSweep, receipt));
        if (receipt != null)
            receipts.putIfAbsent(receipt.getRequestId(), receipt);
        nextSequence++;
        batchesSinceRebased++;
        bytes += size;
        sweepBatches += ofSweep ? 1 : 0;
        ByteString serialized = batch.toByteString();
        quorum.propose(term, serialized);
        return null;
    }

    /** The response in a receipt gives way to the records if an entry has no room for both. */
    private MetadataBatch nextBatch(List<MetadataRecord> records, @Nullable RequestReceipt receipt) {
        MetadataBatch.Builder batch = MetadataBatch.newBuilder().setEpoch(term).setSequence(nextSequence)
                .setWritesReceipts(true).addAllRecords(records);
        if (receipt == null)
            return batch.build();
        MetadataBatch complete = batch.setReceipt(receipt).build();
        return complete.getSerializedSize() <= MetadataQuorum.MAX_ENTRY_BYTES ? complete
                : batch.setReceipt(receipt.toBuilder().clearResponse()).build();
    }

    /** Returns the receipt of a request whose batch is in flight. */
    Optional<RequestReceipt> receipt(long requestId) {
        return Optional.ofNullable(receipts.get(requestId));
    }

    /** Holds a response until all batches that are in flight now are committed; there is at least one. */
    void defer(DeferredResponse<?> deferred) {
        inFlight.getLast().waiting.add(deferred);
        deferredResponses++;
        bytes += deferred.responseBytes();
    }

    /**
     * Removes the first batch in flight, which was committed.
     *
     * @return the responses that waited for it
     * @throws IllegalStateException if the first batch in flight does not have that sequence
     */
    List<DeferredResponse<?>> committed(long sequence, ClusterImage committed) {
        InFlight first = inFlight.poll();
        if (first == null || first.sequence != sequence)
            throw new IllegalStateException("batch " + sequence + " of epoch " + term
                    + " was committed, in flight is " + (first == null ? "none" : "" + first.sequence));
        if (first.receipt != null)
            receipts.remove(first.receipt.getRequestId());
        bytes -= first.bytes;
        sweepBatches -= first.ofSweep ? 1 : 0;
        for (DeferredResponse<?> each : first.waiting)
            bytes -= each.responseBytes();
        deferredResponses -= first.waiting.size();
        rebase(committed);
        return first.waiting;
    }

    /** With nothing in flight both images have the same content; keeping one of them is enough. */
    void rebase(ClusterImage committed) {
        if (!inFlight.isEmpty())
            return;
        if (!committed.quorum().equals(image.quorum())
                || committed.brokers().lastEpoch() != image.brokers().lastEpoch()
                || committed.topics().partitionCount() != image.topics().partitionCount())
            throw new IllegalStateException(
                    "the committed records differ from the proposed ones: " + committed
                            + ", not " + image);
        image = committed;
        batchesSinceRebased = 0;
    }

    /** Returns all waiting responses in their order, for when the batches are lost. */
    List<DeferredResponse<?>> allDeferred() {
        List<DeferredResponse<?>> all = new ArrayList<>(deferredResponses);
        for (InFlight each : inFlight)
            all.addAll(each.waiting);
        return all;
    }
}
