package io.tidemark.broker.replica;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * The writes that wait for the end of a {@link ReplicaMigration}, in the order of their arrival. The broker's memory for
 * requests bounds their number. Lock-free.
 */
final class DeferredWrites {
    private sealed interface Chain {}

    private enum NoWrites implements Chain {
        OPEN, RELEASED
    }

    private record LaterWrite(Consumer<ShardReplicas> write, Chain earlier) implements Chain {}

    private final AtomicReference<Chain> newest = new AtomicReference<>(NoWrites.OPEN);

    /** Returns false if the writes have been released, and the caller must send this one to the replica's shard. */
    boolean add(Consumer<ShardReplicas> write) {
        return newest.updateAndGet(chain -> chain == NoWrites.RELEASED ? chain
                : new LaterWrite(write, chain)) != NoWrites.RELEASED;
    }

    /** Runs all writes. Those that arrive meanwhile still wait for their turn. Called once, on the replica's shard. */
    void releaseOn(ShardReplicas owner) {
        while (!newest.compareAndSet(NoWrites.OPEN, NoWrites.RELEASED))
            takeAll().forEach(write -> write.accept(owner));
    }

    /** As {@link #releaseOn}, if earlier writes may still be on their way: each runs behind what the shard has queued. */
    void releaseBehindQueueOf(ShardReplicas owner) {
        if (newest.compareAndSet(NoWrites.OPEN, NoWrites.RELEASED))
            return;
        Deque<Consumer<ShardReplicas>> writes = takeAll();
        owner.shard().execute(() -> {
            writes.forEach(write -> write.accept(owner));
            releaseBehindQueueOf(owner);
        });
    }

    private Deque<Consumer<ShardReplicas>> takeAll() {
        Deque<Consumer<ShardReplicas>> writes = new ArrayDeque<>();
        for (Chain chain = newest.getAndSet(NoWrites.OPEN); chain instanceof LaterWrite each; chain = each
                .earlier())
            writes.addFirst(each.write());
        return writes;
    }

    boolean isReleased() {
        return newest.get() == NoWrites.RELEASED;
    }
}
