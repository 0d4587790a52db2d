package io.tidemark.replication.directory;

import io.tidemark.replication.log.PartitionLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Syncs the log start offsets of a log directory to disk, so that deleted records stay deleted. One write of the
 * checkpoint covers all logs of the directory, and the next write covers the requests that arrive while it runs. Each
 * log has at most one pending request. Thread-safe.
 */
public final class LogStartOffsetCheckpointer {
    private final LogDirectory directory;
    private final Queue<Runnable> pending = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean running = new AtomicBoolean();

    LogStartOffsetCheckpointer(LogDirectory directory) {
        this.directory = directory;
    }

    /**
     * Writes the log start offsets as they are now, or later. Does not block.
     *
     * @param io the executor that writes them
     * @param whenTried called on any thread; {@link PartitionLog#durableLogStartOffset} shows whether the write
     *     succeeded, or the disk is full or offline, or {@code io} has rejected the write
     */
    public void checkpoint(Executor io, Runnable whenTried) {
        pending.add(whenTried);
        begin(io);
    }

    private void begin(Executor io) {
        while (!pending.isEmpty() && running.compareAndSet(false, true)) {
            try {
                io.execute(() -> run(io));
                return;
            } catch (RejectedExecutionException busy) {
                end(takeAll());
            }
        }
    }

    private void run(Executor io) {
        List<Runnable> served = takeAll();
        try {
            directory.checkpointLogStarts();
        } catch (IOException e) {
            // The directory is offline now, which its logs report.
        }
        end(served);
        begin(io);
    }

    private List<Runnable> takeAll() {
        List<Runnable> taken = new ArrayList<>();
        for (Runnable next = pending.poll(); next != null; next = pending.poll()) taken.add(next);
        return taken;
    }

    private void end(List<Runnable> served) {
        running.set(false);
        served.forEach(Runnable::run);
    }
}
