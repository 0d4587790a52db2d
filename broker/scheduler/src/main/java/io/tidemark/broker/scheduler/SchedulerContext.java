package io.tidemark.broker.scheduler;

import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import java.util.concurrent.CompletableFuture;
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
    /** A node that has started with a wrong clock must not use it before it has compared it with those of the others. */
    boolean isTimeKnown() {
        return clock.isAgreed() || images.get().brokers().byId().size() == 1;
    }

    /**
     * What the lanes of one kind share. The kinds share nothing, so that a target which does not respond holds up only
     * retries.
     *
     * @param maxRounds how many rounds may run at once, which bounds their memory
     * @param freeRounds how many more may begin; after {@link #drain}, minus the number of those that run
     */
    public record LaneResources(Peers peers, int maxRounds, AtomicInteger freeRounds, BacklogPace pace,
            CompletableFuture<Void> drained) {
        public LaneResources(Peers peers, int maxRounds) {
            this(peers, maxRounds, new AtomicInteger(maxRounds), new BacklogPace(),
                    new CompletableFuture<>());
        }

        boolean tryBeginRound() {
            return freeRounds.getAndUpdate(free -> free > 0 ? free - 1 : free) > 0;
        }

        void endRound() {
            if (freeRounds.incrementAndGet() == 0)
                drained.complete(null);
        }

        CompletableFuture<Void> drain() {
            if (freeRounds.addAndGet(-maxRounds) == 0)
                drained.complete(null);
            return drained;
        }
    }
}
