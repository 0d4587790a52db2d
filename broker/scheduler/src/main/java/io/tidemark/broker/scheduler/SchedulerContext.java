package io.tidemark.broker.scheduler;

import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * What the schedulers of a broker share. Thread-safe.
 *
 * @param io threads that may block
 * @param createTransactionTopic starts to create {@code __transaction_state}
 * @param transactionTimeoutMs after which a coordinator aborts a round whose leader has gone
 * @param writers of the schedules
 * @param first for the first attempts at schedules
 * @param retries for those that are held
 */
public record SchedulerContext(MetadataCache images, Clock clock, Randomness randomness, Executor io,
        MemoryBudget budget, Runnable createTransactionTopic, int transactionTimeoutMs, WriterRights writers,
        LaneResources first, LaneResources retries) {
    /**
     * What the lanes of one kind share. The kinds share nothing, so that a target which does not respond holds up only
     * retries.
     *
     * @param freeRounds how many more rounds may run at once, which bounds their memory
     */
    public record LaneResources(Peers peers, AtomicInteger freeRounds, BacklogPace pace) {
        public LaneResources(Peers peers, AtomicInteger freeRounds) {
            this(peers, freeRounds, new BacklogPace());
        }

        boolean tryBeginRound() {
            return freeRounds.getAndUpdate(free -> Math.max(0, free - 1)) > 0;
        }

        void endRound() {
            freeRounds.incrementAndGet();
        }
    }
}
