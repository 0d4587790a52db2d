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
        while (!newest.compareAndSet(NoWrites.OPEN, NoWrites.RELEASED)) {
            Deque<Consumer<ShardReplicas>> writes = new ArrayDeque<>();
            for (Chain chain = newest.getAndSet(NoWrites.OPEN); chain instanceof LaterWrite each; chain = each
                    .earlier())
                writes.addFirst(each.write());
            writes.forEach(write -> write.accept(owner));
        }
    }

    boolean isReleased() {
        return newest.get() == NoWrites.RELEASED;
    }
}
