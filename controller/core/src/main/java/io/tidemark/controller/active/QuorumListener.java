package io.tidemark.controller.active;

import com.google.protobuf.ByteString;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ReplayedBatch;
import io.tidemark.common.metadata.record.MetadataBatch;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Receives the events of the quorum, on the controller's shard, in the order in which they happened. */
public interface QuorumListener {
    /**
     * This node leads in that term, and all entries of earlier terms have been reported. May be called twice with the
     * same term.
     */
    void onLeaderStart(int term);

    /** This node no longer leads. May be called without a start before it, and twice. */
    void onLeaderStop();

    /** A proposal of that term failed, or its outcome is not known; called only for this node's own proposals. */
    void onProposalFailed(int term, String reason);

    /** Entries were committed. Called on every node, in the order of the log, with each entry once per incarnation. */
    void onCommitted(List<Committed> entries);

    /** A snapshot replaced all entries before it. Never called on a node that leads. */
    void onSnapshot(ClusterImage image);

    /**
     * A committed entry.
     *
     * @param offset its offset in the log
     * @param bytes the batch as it was proposed; empty for an entry of raft's own
     * @param batch the parsed batch; null for an entry of raft's own
     * @param replayed the result of applying it to the image before it
     */
    record Committed(long offset, ByteString bytes, @Nullable MetadataBatch batch, ReplayedBatch replayed) {}
}
