package io.tidemark.broker.replica;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The logs that wait for an I/O thread to delete them, from all shards. Each has a task of its own. A task that
 * finds many others waiting takes them along, so that they share their syncs. Holds at most one entry for each replica.
 * Lock-free, and safe on any thread.
 *
 * @param <T> describes a log
 */
final class BatchingQueue<T> {
    /** How many logs one task takes if more are waiting: none of them is done before their shared work is. */
    static final int BATCH_SIZE = 2_000;

    private record Waiting<T>(T log, Runnable work, AtomicBoolean isTaken) {}

    private final int minBatchSize;
    private final Consumer<List<T>> sharedWork;
    private final Queue<Waiting<T>> waiting = new ConcurrentLinkedQueue<>();

    /**
     * @param minBatchSize while fewer logs wait, each task takes only its own
     * @param sharedWork runs before the work of each log, if a task has taken several
     */
    BatchingQueue(int minBatchSize, Consumer<List<T>> sharedWork) {
        this.minBatchSize = minBatchSize;
        this.sharedWork = sharedWork;
    }

    /**
     * Adds a log.
     *
     * @param work runs once, on an I/O thread, with or without shared work before it
     * @return the task that the caller must run on an I/O thread
     */
    Runnable add(T log, Runnable work) {
        Waiting<T> added = new Waiting<>(log, work, new AtomicBoolean());
        waiting.add(added);
        return () -> run(take(added));
    }

    private void run(List<Waiting<T>> batch) {
        if (batch.size() > 1)
            sharedWork.accept(batch.stream().map(Waiting::log).toList());
        batch.forEach(each -> each.work.run());
    }

    private List<Waiting<T>> take(Waiting<T> own) {
        if (own.isTaken.getAndSet(true))
            return List.of();
        int size = batchSize(waiting.size());
        waiting.remove(own);
        List<Waiting<T>> batch = new ArrayList<>(List.of(own));
        while (batch.size() < size) {
            Waiting<T> next = waiting.poll();
            if (next == null)
                break;
            if (!next.isTaken.getAndSet(true))
                batch.add(next);
        }
        return Collections.unmodifiableList(batch);
    }

    /** Leaves no rest that is too small for a batch of its own. */
    private int batchSize(int count) {
        if (count < minBatchSize)
            return 1;
        return count - BATCH_SIZE < minBatchSize ? count : BATCH_SIZE;
    }
}
