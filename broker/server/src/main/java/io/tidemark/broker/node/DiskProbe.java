package io.tidemark.broker.node;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.space.Room;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows that a broker's disks take writes, by syncing a small file in each log directory. Started on the shard that applies
 * the metadata; one probe runs at a time.
 */
final class DiskProbe {
    static final String FILE_NAME = ".tidemark_probe";

    /** A stall that no broker can relieve may last for hours, and is probed for all that time. */
    static final long MIN_INTERVAL_MS = 200;

    private static final Logger LOG = LoggerFactory.getLogger(DiskProbe.class);

    private final Disk disk;
    private final List<LogDirectory> directories;
    private final Clock clock;
    private final Executor thread;
    private final LongConsumer onDelay;
    private long nextMs = Long.MIN_VALUE;
    private volatile boolean isRunning;
    private volatile OptionalLong lastBegunMs = OptionalLong.empty();

    /** @param onDelay receives the time that each directory took, on the probe's thread */
    DiskProbe(Disk disk, List<LogDirectory> directories, Clock clock, Executor thread, LongConsumer onDelay) {
        this.disk = disk;
        this.directories = directories;
        this.clock = clock;
        this.thread = thread;
        this.onDelay = onDelay;
    }

    void start() {
        long begunMs = clock.monotonicMs();
        if (isRunning || begunMs < nextMs)
            return;
        isRunning = true;
        nextMs = begunMs + MIN_INTERVAL_MS;
        thread.execute(() -> {
            if (directories.stream().allMatch(this::probe))
                lastBegunMs = OptionalLong.of(begunMs);
            isRunning = false;
        });
    }

    /** Returns when the last successful probe began. */
    OptionalLong lastBegunMs() {
        return lastBegunMs;
    }

    /**
     * Returns false after an error. A directory that is known to be offline or full is skipped: it does not hang, and the
     * controllers learn of it in other ways.
     */
    private boolean probe(LogDirectory directory) {
        if (directory.failure() != null || directory.space().room() != Room.FOR_ALL)
            return true;
        long begunMs = clock.monotonicMs();
        Path path = directory.path().resolve(FILE_NAME);
        try (DiskFile file = disk.open(path, Disk.Mode.APPEND)) {
            file.append(ByteBuffer.allocate(1));
            file.force();
            disk.delete(path);
        } catch (IOException e) {
            LOG.debug("Failed to probe {}: {}", directory.path(), e.toString());
            return false;
        }
        onDelay.accept(clock.monotonicMs() - begunMs);
        return true;
    }
}
