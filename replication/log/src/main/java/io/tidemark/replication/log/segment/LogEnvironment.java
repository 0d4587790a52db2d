package io.tidemark.replication.log.segment;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Randomness;
import io.tidemark.replication.cold.ColdReads;
import io.tidemark.replication.journal.TailDisk;
import io.tidemark.replication.producer.ProducerBudget;
import io.tidemark.replication.record.BatchScanner;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * What all logs of one owner (a shard, or a thread that opens logs) share: the ports, the limit on open files,
 * scratch memory, and for a shard the node's budget of producer states. Owned by one thread, like the logs.
 */
public final class LogEnvironment {
    /** The default for the maximal number of segments of one owner with open files. */
    public static final int DEFAULT_MAX_OPEN_SEGMENTS = 4096;

    /**
     * The size of the scratch buffer in bytes: a block of an index, or some batch headers of a log. With 6 KiB one read
     * usually covers the distance between two index entries, 4 KiB by default, if batches are small.
     */
    public static final int SCRATCH_BYTES = 6144;

    private final Disk disk;
    private final Clock clock;
    private final Randomness randomness;
    private final FaultHandler faultHandler;
    private final OpenFiles openFiles;
    private final @Nullable ProducerBudget producerBudget;
    private final IntFunction<ByteBuffer> allocator;
    private final ByteBuffer scratch;
    private @Nullable ByteBuffer window;
    private ColdReads coldReads = ColdReads.BLOCKING;

    /** Creates the environment of an owner without a budget. */
    public LogEnvironment(Disk disk, Clock clock, Randomness randomness, FaultHandler faultHandler,
            int maxOpenSegments) {
        this(disk, clock, randomness, faultHandler, maxOpenSegments, null);
    }

    public LogEnvironment(Disk disk, Clock clock, Randomness randomness, FaultHandler faultHandler,
            int maxOpenSegments, @Nullable ProducerBudget producerBudget) {
        this(disk, clock, randomness, faultHandler, maxOpenSegments, producerBudget,
                ByteBuffer::allocateDirect);
    }

    private LogEnvironment(Disk disk, Clock clock, Randomness randomness, FaultHandler faultHandler,
            int maxOpenSegments, @Nullable ProducerBudget producerBudget, IntFunction<ByteBuffer> allocator) {
        this.allocator = allocator;
        this.scratch = allocator.apply(SCRATCH_BYTES);
        this.producerBudget = producerBudget;
        this.disk = disk;
        this.clock = clock;
        this.randomness = randomness;
        this.faultHandler = faultHandler;
        this.openFiles = new OpenFiles(maxOpenSegments);
    }

    /**
     * Returns an environment for one task on other threads. Its buffers are in the heap: direct ones would pile up
     * after their tasks until the old generation is collected.
     */
    public LogEnvironment forTask(int maxOpenSegments) {
        return new LogEnvironment(disk, clock, randomness, faultHandler, maxOpenSegments, null,
                ByteBuffer::allocate);
    }

    /** Makes this the environment of a shard, which must not wait for reads. Called before it has any log. */
    public LogEnvironment with(ColdReads ofShard) {
        coldReads = ofShard;
        return this;
    }

    /** Whether the calling thread's appends stay in memory until they are committed, as those of a broker's shards do. */
    public boolean hasTails() {
        return disk instanceof TailDisk tails && tails.isOnShard();
    }

    public ColdReads coldReads() {
        return coldReads;
    }

    public Disk disk() {
        return disk;
    }

    public Clock clock() {
        return clock;
    }

    public Randomness randomness() {
        return randomness;
    }

    public FaultHandler faultHandler() {
        return faultHandler;
    }

    public @Nullable ProducerBudget producerBudget() {
        return producerBudget;
    }

    OpenFiles openFiles() {
        return openFiles;
    }

    /** The number of segments with open files. */
    public int openSegments() {
        return openFiles.count();
    }

    /**
     * Closes the files of up to {@code limit} segments that were not used for {@code idleMs}.
     *
     * @return whether more may be left
     */
    public boolean closeIdleSegments(long idleMs, int limit) {
        return openFiles.closeIdle(clock.monotonicNanos(), TimeUnit.MILLISECONDS.toNanos(idleMs), limit);
    }

    /** Returns the shared scratch buffer, cleared; the next call returns the same memory. */
    ByteBuffer scratch() {
        return scratch.clear();
    }

    /** Returns a larger buffer for reading whole batches, allocated on first use; otherwise as {@link #scratch}. */
    public ByteBuffer window() {
        ByteBuffer known = window;
        if (known == null) {
            known = allocator.apply(BatchScanner.WHOLE_WINDOW_BYTES);
            window = known;
        }
        return known.clear();
    }
}
