package io.tidemark.broker.replica;

import io.tidemark.replication.directory.LogStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The logs that wait for an I/O thread to open or create them, from all shards. Each has a task of its own. A task that
 * finds many waiting takes them along, so that they share their syncs. Holds at most one entry for each replica. Lock-free,
 * and safe on any thread.
 */
final class LogOpeningQueue {
    /** How many logs one task takes if more are waiting: none of them serves before all are synced. */
    static final int BATCH_SIZE = 2_000;

    /** A log that waits. */
    private static final class Waiting {
        final LogStore.NewLog log;
        final Runnable open;
        final AtomicBoolean isTaken = new AtomicBoolean();

        Waiting(LogStore.NewLog log, Runnable open) {
            this.log = log;
            this.open = open;
        }
    }

    private final LogStore store;
    private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();

    LogOpeningQueue(LogStore store) {
        this.store = store;
    }

    /**
     * Adds a log.
     *
     * @param open gets the log from the store; runs once, on an I/O thread
     * @return the task that the caller must run on an I/O thread
     */
    Runnable add(LogStore.NewLog log, Runnable open) {
        Waiting added = new Waiting(log, open);
        waiting.add(added);
        return () -> open(take(added));
    }

    private void open(List<Waiting> batch) {
        store.createInBulk(batch.stream().map(each -> each.log).toList());
        batch.forEach(each -> each.open.run());
    }

    private List<Waiting> take(Waiting own) {
        if (own.isTaken.getAndSet(true))
            return List.of();
        int size = batchSize(waiting.size());
        waiting.remove(own);
        List<Waiting> batch = new ArrayList<>(List.of(own));
        while (batch.size() < size) {
            Waiting next = waiting.poll();
            if (next == null)
                break;
            if (!next.isTaken.getAndSet(true))
                batch.add(next);
        }
        return batch;
    }

    /** Leaves no rest that is too small for a batch of its own. */
    private int batchSize(int count) {
        if (count < store.minBulkSize())
            return 1;
        return count - BATCH_SIZE < store.minBulkSize() ? count : BATCH_SIZE;
    }
}
