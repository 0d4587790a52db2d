package io.tidemark.replication.producer;

import io.tidemark.common.budget.MemoryAccount;
import io.tidemark.common.budget.MemoryBudget;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides whether a leader may add a producer to a partition, by the memory of all producer states of its node.
 *
 * <p>A full budget stops new producers, but not those that are running and reach a further partition: these have a
 * reserve above it. Producer ids are assigned in ascending order, so a producer counts as running if a log of this node
 * has seen its id or a higher one. Where that is wrong, as for the rest of a broker's block of ids, a new producer uses
 * the reserve too, and so do the producers of gateways.
 *
 * <p>{@linkplain DerivedProducerIds Idempotency keys} borrow what producers leave unused, up to a quarter of the budget.
 * They are counted apart, so they never cause the refusal of a producer.
 *
 * <p>Thread-safe. All shards share it, so logs call it only for a producer that they do not have.
 */
public final class ProducerBudget {
    /** The reserve is the budget divided by this. */
    private static final int RESERVE_DIVISOR = 4;

    /** The default of {@code http.idempotency.key.expiration.ms}. */
    private static final int DEFAULT_KEY_EXPIRATION_MS = 600_000;

    /** The size of a producer with one batch, with its part of the index. */
    private static final int NEW_PRODUCER_BYTES = 64;

    private final MemoryBudget budget;
    private final MemoryBudget keys;
    private final int keyExpirationMs;
    private final AtomicLong highestProducerId = new AtomicLong(-1);

    public ProducerBudget(MemoryBudget budget) {
        this(budget, DEFAULT_KEY_EXPIRATION_MS);
    }

    public ProducerBudget(MemoryBudget budget, int keyExpirationMs) {
        this.budget = budget;
        this.keys = new MemoryBudget(budget.limitBytes() / RESERVE_DIVISOR);
        this.keyExpirationMs = keyExpirationMs;
    }

    public int keyExpirationMs() {
        return keyExpirationMs;
    }

    /** Returns an account for the idempotency keys of one log. */
    public MemoryAccount newKeyAccount() {
        return new MemoryAccount(keys);
    }

    /** Returns an account for the states of one log. */
    public MemoryAccount newAccount() {
        return new MemoryAccount(budget);
    }

    /** Returns whether a producer may be added to a partition. Counts a refusal, unless it is that of a key. */
    public boolean admits(long producerId) {
        if (DerivedProducerIds.isKey(producerId))
            return keys.usedBytes() + NEW_PRODUCER_BYTES <= keyLimitBytes();
        boolean isRunning = producerId <= highestProducerId.get() || DerivedProducerIds.isDerived(producerId);
        long reserve = isRunning ? budget.limitBytes() / RESERVE_DIVISOR : 0;
        return budget.admits(NEW_PRODUCER_BYTES - reserve);
    }

    private long keyLimitBytes() {
        return Math.min(keys.limitBytes(), budget.limitBytes() - budget.usedBytes());
    }

    /** Returns whether the keys take more than half of their room, so that expired ones should not wait for long. */
    public boolean hasManyKeys() {
        return keys.usedBytes() > Math.max(0, keyLimitBytes() / 2);
    }

    /** Called when a log has added a producer. */
    public void onAdded(long producerId) {
        if (producerId > highestProducerId.get() && !DerivedProducerIds.isDerived(producerId))
            highestProducerId.accumulateAndGet(producerId, Math::max);
    }

    /** Returns whether new producers are refused. */
    public boolean isFull() {
        return budget.limitBytes() - budget.usedBytes() < NEW_PRODUCER_BYTES;
    }

    /** Returns whether the states take more than twice the budget, which puts the heap at risk. */
    public boolean isFarExceeded() {
        return budget.usedBytes() / 2 > budget.limitBytes();
    }
}
