package io.tidemark.controller.node;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.QuorumKeys;
import io.tidemark.common.disk.BallastDisk;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.Shard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps ballast on the disk of the metadata log where no broker does: on a node that is a controller alone, or with a
 * {@code metadata.log.dir} of its own. Old entries are deleted after each snapshot, by whole segments. So with room for
 * two more segments, the log goes on for good on a disk that others have filled. Scheduled by the controller's shard; a
 * pool looks at the disk.
 */
final class MetadataDisk implements MetricSource {
    /** The ballast, in segments of the metadata log. */
    static final int SEGMENTS = 2;

    /** The ballast is at most this part of the disk. */
    static final int LARGEST_PART = 16;

    /** The disk is full when less than this part of the ballast's size is free beside it. */
    private static final int LEAST_FREE_PART = 4;

    /** The interval at which the disk is looked at, in milliseconds. */
    static final long CHECK_MS = 10_000;

    /** When that is first done: soon after the start. */
    static final long FIRST_CHECK_MS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(MetadataDisk.class);

    /** The disk as it was last looked at. */
    private record Space(long totalBytes, long freeBytes, boolean isFull) {}

    private final BallastDisk disk;
    private final Path directory;
    private final long wantedBytes;
    private final Shard shard;
    private final Executor io;
    private volatile @Nullable Space space;

    /** @param io threads that may block */
    MetadataDisk(BallastDisk disk, NodeConfig config, Shard shard, Executor io) {
        this.disk = disk;
        this.directory = config.metadataLogDir();
        this.wantedBytes = SEGMENTS * (long) config.get(QuorumKeys.METADATA_LOG_SEGMENT_BYTES);
        this.shard = shard;
        this.io = io;
    }

    /** Whether the node's broker does not watch this disk already. */
    static boolean isNeeded(NodeConfig config) {
        return !config.roles().contains(NodeConfig.Role.BROKER)
                || !config.logDirs().contains(config.metadataLogDir());
    }

    /** Looks at the disk soon, and from then on. */
    void begin() {
        shard.schedule(FIRST_CHECK_MS, this::check);
    }

    private void check() {
        try {
            io.execute(this::look);
        } catch (RejectedExecutionException busy) {
            LOG.debug("Skipped the check of the metadata log's disk: {}", busy.getMessage());
        }
        shard.schedule(CHECK_MS, this::check);
    }

    private void look() {
        try {
            long total = disk.totalBytes(directory);
            long ballast = Math.min(wantedBytes, total / LARGEST_PART);
            if (room() >= 2 * ballast)
                disk.load(directory, ballast);
            Space before = space;
            boolean wasFull = before != null && before.isFull();
            long least = wasFull ? 2 * ballast : ballast + ballast / LEAST_FREE_PART;
            Space now = new Space(total, disk.usableBytes(directory), room() < least);
            space = now;
            if (now.isFull() != wasFull)
                report(now);
        } catch (IOException e) {
            LOG.warn("Failed to check the disk of the metadata log, {}: {}", directory, e.toString());
        }
    }

    /** How many bytes can be written, those of the ballast included. */
    private long room() throws IOException {
        Path ballast = directory.resolve(BallastDisk.FILE_NAME);
        return disk.usableBytes(directory) + (disk.exists(ballast) ? disk.size(ballast) : 0);
    }

    private void report(Space now) {
        if (now.isFull())
            LOG.error(
                    "The disk of the metadata log, {}, is full: {} MiB of {} are free. The controller is"
                            + " using its ballast, and will stop when that is exhausted. Free up space, or enlarge the disk",
                    directory, now.freeBytes() >> 20, now.totalBytes() >> 20);
        else
            LOG.info("The disk of the metadata log, {}, has free space again: {} MiB", directory,
                    now.freeBytes() >> 20);
    }

    @Override
    public void addTo(MetricPage page) {
        Space now = space;
        if (now == null)
            return;
        page.gauge("tidemark_disk_free_bytes", "Free space on the disk of a log directory.", "directory")
                .add(now.freeBytes(), directory.toString());
        page.gauge("tidemark_disk_size_bytes", "Size of the disk of a log directory.", "directory")
                .add(now.totalBytes(), directory.toString());
        page.gauge("tidemark_disk_full", "Whether records are refused because the disk is full, or, for the "
                + "metadata log alone, only its ballast is left.", "directory")
                .add(now.isFull() ? 1 : 0, directory.toString());
    }
}
