package io.tidemark.controller.active;

import com.google.protobuf.ByteString;

/**
 * The consensus that a controller uses: JRaft in production, a model in a simulation. Called on the controller's shard;
 * never blocks. Calls its {@link QuorumListener} in tasks of their own, never from within these methods.
 */
public interface MetadataQuorum {
    /**
     * Proposes an entry, if this node still leads in that term. {@link QuorumListener#onCommitted} reports committed
     * entries in the order of the log; {@link QuorumListener#onProposalFailed} reports a proposal that failed or whose
     * outcome is not known. An entry that failed may be committed all the same, and so may an entry that was proposed
     * after it.
     *
     * @param term the term in which this node believes to lead
     * @param batch a serialized {@link io.tidemark.common.metadata.record.MetadataBatch}, at most
     *     {@link #MAX_ENTRY_BYTES}
     */
    void propose(int term, ByteString batch);

    /** Gives up leadership, if this node has it in that term, so that another node is elected. */
    void resign(int term, String why);

    /** The largest entry that may be proposed. */
    int MAX_ENTRY_BYTES = 4 << 20;
}
