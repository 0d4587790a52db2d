package io.tidemark.replication.metadata;

import io.tidemark.common.task.Outcome;
import java.util.function.Consumer;

/** Sends a leader's ISR proposals to the controllers (Kafka's AlterPartition). */
public interface IsrProposer {
    /**
     * Sends a proposal and calls {@code outcome} once, on the calling shard, after this call has returned. A missing
     * response is reported as {@link Outcome.Unknown} within a bounded time. A proposal of the current ISR increases
     * the partition epoch like any other; a leader uses this to invalidate an earlier proposal whose outcome it does
     * not know.
     */
    void propose(IsrProposal proposal, Consumer<Outcome<CommittedIsr>> outcome);
}
