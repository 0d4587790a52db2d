package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.google.protobuf.ByteString;

/**
 * An entry that this node has proposed, until it is applied. A successful commit is reported with the entry itself;
 * JRaft calls this closure only when the proposal fails or its outcome is unknown.
 *
 * @param term the term in which it was proposed
 * @param bytes the entry
 * @param events reports a failure
 * @param latency counts the time until it is committed
 * @param sinceNanos when it was proposed
 */
record Proposal(int term, ByteString bytes, QuorumEventQueue events, CommitLatency latency, long sinceNanos)
        implements
            Closure {
    Proposal(int term, ByteString bytes, QuorumEventQueue events, CommitLatency latency) {
        this(term, bytes, events, latency, latency.nowNanos());
    }

    /** Called once when it is committed. */
    void committed() {
        latency.committed(sinceNanos);
    }

    @Override
    public void run(Status status) {
        if (!status.isOk())
            events.publish(to -> to.onProposalFailed(term, String.valueOf(status)));
    }
}
