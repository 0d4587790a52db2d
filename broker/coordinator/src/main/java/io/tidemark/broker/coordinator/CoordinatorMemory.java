package io.tidemark.broker.coordinator;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;

/**
 * Charges the states of this broker's coordinators of one kind to their budgets, together with a reserve for failover.
 *
 * <p>A broker must load every partition that it becomes the leader of, and it may become the leader of each that it has
 * a replica of. Keys are spread by their hash, so the partitions that it follows are assumed to be as large as those
 * that it leads. The reserve shrinks as the broker takes partitions over, so a failover leaves the charge as it was. A
 * broker that leads fewer partitions than its share has a poor sample, so the charge is at most the replication factor
 * times the state.
 *
 * <p>Lock-free and thread-safe.
 *
 * @param <S> the state in the log
 */
final class CoordinatorMemory<S> {
    private final List<Charge> charges;
    private final IntUnaryOperator replicasOn;
    private final AtomicInteger ledPartitions = new AtomicInteger();
    private volatile int hostedPartitions;
    private volatile int replicationFactor = 1;

    /** @param replicasOn returns how many partitions of the coordinators' topic have a replica on a broker */
    CoordinatorMemory(List<StateSize<S>> sizes, IntUnaryOperator replicasOn) {
        charges = sizes.stream().map(Charge::new).toList();
        this.replicasOn = replicasOn;
    }

    /** Opens the account of a partition that this broker has begun to lead. */
    Account open(int brokerId, int replicas) {
        hostedPartitions = replicasOn.applyAsInt(brokerId);
        replicationFactor = replicas;
        ledPartitions.incrementAndGet();
        charges.forEach(Charge::settle);
        return new Account();
    }

    private long withReserve(long bytes) {
        int led = Math.max(1, ledPartitions.get());
        return bytes * Math.clamp(hostedPartitions, led, led * replicationFactor) / led;
    }

    /** The state of one coordinator. Owned by its shard. */
    final class Account {
        private final long[] counted = new long[charges.size()];

        /** Counts a state instead of the one before. */
        void count(S state) {
            for (int i = 0; i < counted.length; i++)
                set(i, charges.get(i).size.bytes().applyAsLong(state));
        }

        /** Returns all that was counted. */
        void clear() {
            for (int i = 0; i < counted.length; i++)
                set(i, 0);
        }

        /** Called once, when this broker does not lead the partition any more. */
        void close() {
            clear();
            ledPartitions.decrementAndGet();
            charges.forEach(Charge::settle);
        }

        private void set(int index, long bytes) {
            if (bytes != counted[index])
                charges.get(index).add(bytes - counted[index]);
            counted[index] = bytes;
        }
    }

    /** What all coordinators take from one budget. */
    private final class Charge {
        private final StateSize<S> size;
        private final AtomicLong heldBytes = new AtomicLong();
        private final AtomicLong chargedBytes = new AtomicLong();

        Charge(StateSize<S> size) {
            this.size = size;
        }

        void add(long bytes) {
            heldBytes.addAndGet(bytes);
            settle();
        }

        /** Repeats only if another shard has changed an input meanwhile, whose result this one may have replaced. */
        void settle() {
            long due;
            do {
                due = withReserve(heldBytes.get());
                size.budget().add(due - chargedBytes.getAndSet(due));
            } while (due != withReserve(heldBytes.get()));
        }
    }
}
