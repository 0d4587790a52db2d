package io.tidemark.sim;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.ForwardingDisk;
import io.tidemark.common.port.ForwardingDiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A disk whose {@link DiskFile#writeBack} has a rate. Each call returns at once, and the
 * next task of the {@link #threads} waits for the time that it would have taken. Owned by the scheduler's thread.
 */
public final class RatedDisk extends ForwardingDisk {
    private final SimulatedShard device;
    private final Clock clock;
    private final long bytesPerSecond;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private long busyUntilNanos;
    private long dirtyBytes;

    public RatedDisk(Disk disk, long bytesPerSecond, SimulatedProcess process, Clock clock) {
        super(disk);
        this.bytesPerSecond = bytesPerSecond;
        this.clock = clock;
        device = process.shard(process + " disk");
    }

    /** Returns the threads that write back. Their tasks run one at a time, in their order. */
    public Executor threads() {
        return task -> {
            waiting.add(task);
            if (waiting.size() == 1)
                runNextWhenIdle();
        };
    }

    private void runNextWhenIdle() {
        device.scheduleNanos(Math.max(0, busyUntilNanos - clock.monotonicNanos()), () -> {
            waiting.element().run();
            waiting.remove();
            if (!waiting.isEmpty())
                runNextWhenIdle();
        });
    }

    /** Returns the bytes of segments that were written and not written back. Neither a force nor a deletion reduces them. */
    public long dirtyBytes() {
        return dirtyBytes;
    }

    @Override
    public DiskFile open(Path file, Mode mode) throws IOException {
        DiskFile open = disk.open(file, mode);
        return file.toString().endsWith(".log") ? new RatedFile(open) : open;
    }

    /** All writes pass through the page cache, since only that has a rate. */
    @Override
    public @Nullable DiskFile openDirect(Path file) {
        return null;
    }

    private final class RatedFile extends ForwardingDiskFile {
        RatedFile(DiskFile file) {
            super(file);
        }

        @Override
        public void append(ByteBuffer[] buffers, int from, int count) throws IOException {
            for (int i = from; i < from + count; i++)
                dirtyBytes += buffers[i].remaining();
            file.append(buffers, from, count);
        }

        @Override
        public void append(ByteBuffer buffer) throws IOException {
            dirtyBytes += buffer.remaining();
            file.append(buffer);
        }

        @Override
        public void overwrite(ByteBuffer source, long position) throws IOException {
            dirtyBytes += source.remaining();
            file.overwrite(source, position);
        }

        @Override
        public void writeBack(long position, long length) throws IOException {
            file.writeBack(position, length);
            dirtyBytes -= length;
            busyUntilNanos = Math.max(busyUntilNanos, clock.monotonicNanos())
                    + length * TimeUnit.SECONDS.toNanos(1) / bytesPerSecond;
        }
    }
}
