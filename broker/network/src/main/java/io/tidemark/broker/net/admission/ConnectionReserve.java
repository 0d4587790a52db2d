package io.tidemark.broker.net.admission;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The connections that one listener accepts beyond its limits, so that clients cannot keep brokers and operators out.
 * Each is on probation at first. The oldest of those makes room for a new one, so silent connections cannot occupy the
 * reserve. Safe on any thread.
 */
public final class ConnectionReserve {
    private static final int MAX_ON_PROBATION = 128;
    private static final int PROBATION_MS = 5_000;
    private static final int MIN_OF_BROKERS = 256;
    private static final int HEAP_BYTES_PER_BROKER_CONNECTION = 1 << 20;

    /** A connection on probation. */
    public interface Occupant {
        /** Closes the connection. Called on any thread. */
        void evict();
    }

    private final int maxOnProbation;
    private final long probationMs;
    private final long maxOfBrokers;
    private final Queue<Occupant> onProbation = new ConcurrentLinkedQueue<>();
    private final AtomicInteger ofBrokers = new AtomicInteger();

    public ConnectionReserve(int maxOnProbation, long probationMs, long maxOfBrokers) {
        this.maxOnProbation = maxOnProbation;
        this.probationMs = probationMs;
        this.maxOfBrokers = maxOfBrokers;
    }

    /** Creates the reserve for a listener of a broker with this heap. */
    public static ConnectionReserve forHeap(long heapBytes) {
        return new ConnectionReserve(MAX_ON_PROBATION, PROBATION_MS,
                Math.max(MIN_OF_BROKERS, heapBytes / HEAP_BYTES_PER_BROKER_CONNECTION));
    }

    /** Returns how long a connection may stay on probation. */
    public long probationMs() {
        return probationMs;
    }

    /** Adds a new connection, and evicts the oldest one if there are too many. */
    public void enter(Occupant connection) {
        onProbation.add(connection);
        Occupant oldest = onProbation.size() > maxOnProbation ? onProbation.poll() : null;
        if (oldest != null)
            oldest.evict();
    }

    /** Ends the probation of a broker's connection. Returns false if it was evicted, or brokers have too many. */
    public boolean tryKeep(Occupant connection) {
        return onProbation.remove(connection)
                && ofBrokers.getAndUpdate(count -> count < maxOfBrokers ? count + 1 : count) < maxOfBrokers;
    }

    /** Removes a connection that has closed. */
    public void leave(Occupant connection, boolean wasKept) {
        if (wasKept)
            ofBrokers.decrementAndGet();
        else
            onProbation.remove(connection);
    }
}
