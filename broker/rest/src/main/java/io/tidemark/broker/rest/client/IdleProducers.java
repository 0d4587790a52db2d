package io.tidemark.broker.rest.client;

import io.tidemark.broker.peer.ProducerSession;
import io.tidemark.common.port.Randomness;
import io.tidemark.replication.producer.DerivedProducerIds;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.apache.kafka.common.TopicIdPartition;

/**
 * The producers of the writes without an idempotency key. A write has one to itself in each of its partitions, so that it
 * waits for no other write, and fails with no other. Each costs the replicas a state, so it is used again afterwards: a
 * partition has as many as it has had concurrent writes. Owned by the event loop.
 */
public final class IdleProducers {
    /** A producer takes about a twentieth of this. */
    private static final int HEAP_BYTES_PER_PRODUCER = 12 << 10;

    private final Randomness random;
    private final long maxIdle;
    /** The partition that was written to last is the last one. None has an empty stack. */
    private final SequencedMap<TopicIdPartition, Deque<ProducerSession>> idle = new LinkedHashMap<>();
    private int count;

    IdleProducers(Randomness random, long heapBytes) {
        this.random = random;
        maxIdle = heapBytes / HEAP_BYTES_PER_PRODUCER;
    }

    public ProducerSession take(TopicIdPartition partition) {
        Deque<ProducerSession> stack = idle.get(partition);
        if (stack == null)
            return create();
        if (stack.size() == 1)
            idle.remove(partition);
        count--;
        return stack.pop();
    }

    /** Returns a producer that no partition knows. Its id is random, so a write needs no controller. */
    public ProducerSession create() {
        return new ProducerSession(null, DerivedProducerIds.ofGateway(random.nextLong()), (short) 0);
    }

    /** Keeps a producer whose last batch has a known outcome. */
    public void giveBack(TopicIdPartition partition, ProducerSession producer) {
        Deque<ProducerSession> stack = idle.computeIfAbsent(partition, _ -> new ArrayDeque<>(1));
        stack.push(producer);
        idle.putLast(partition, stack);
        count++;
        if (count > maxIdle)
            count -= idle.pollFirstEntry().getValue().size();
    }
}
