package io.tidemark.replication.pages;

import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.BoundedPool;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * The threads that read one log directory. Each priority has its own, so that a live reader never queues behind a
 * backfill, and a directory that hangs holds no thread of another. Safe on any thread.
 */
public final class ReadThreads {
    /** The number of threads for each priority. */
    public static final int THREADS = 4;

    /**
     * The size of one read, which cloud volumes count as one operation. So backfills keep at most 1 MiB in the device's
     * queue, where fsyncs and live reads wait behind it.
     */
    static final int READ_BYTES = 256 << 10;

    /** Each shard submits {@link #THREADS} tasks at a time, and each connection one. */
    private static final int MAX_WAITING = 1_024;
    private static final int RETRY_MS = 20;

    private final Executor live;
    private final Executor backfill;

    /** The buffers that are not in use; there are never more than threads. */
    private final Queue<ByteBuffer> buffers = new ConcurrentLinkedQueue<>();

    public ReadThreads(Executor live, Executor backfill) {
        this.live = live;
        this.backfill = backfill;
    }

    /** Creates real threads. They exist only while there is work, and change no file, so nobody has to close them. */
    public static ReadThreads named(String name, FaultHandler faults) {
        return new ReadThreads(new BoundedPool(name + "-live", THREADS, MAX_WAITING, faults),
                new BoundedPool(name + "-backfill", THREADS, MAX_WAITING, faults));
    }

    /** Runs blocking work with a buffer to read into, and afterwards {@code then} on the calling shard. */
    public void run(ReadPriority priority, Consumer<ByteBuffer> work, Shard shard, Runnable then) {
        try {
            (priority == ReadPriority.LIVE ? live : backfill).execute(() -> {
                runWithBuffer(work);
                shard.dispatch(then, () -> {}); // a shard rejects tasks only while the node stops
            });
        } catch (RejectedExecutionException full) {
            shard.schedule(RETRY_MS, () -> run(priority, work, shard, then));
        }
    }

    private void runWithBuffer(Consumer<ByteBuffer> work) {
        ByteBuffer free = buffers.poll();
        ByteBuffer buffer = free == null ? ByteBuffer.allocateDirect(READ_BYTES) : free;
        work.accept(buffer);
        buffers.add(buffer);
    }
}
