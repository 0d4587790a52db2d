package io.tidemark.broker.node;

import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.config.key.LogKeys;
import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.OsDisk;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.journal.DirectoryWriter;
import io.tidemark.replication.journal.WriterCounts;
import io.tidemark.replication.space.DiskSpace;
import io.tidemark.replication.space.DiskStatus;
import io.tidemark.replication.space.Room;
import io.tidemark.replication.space.SpaceWatch;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the disks of the log directories: their free space, so that the node refuses records before a disk is full,
 * and their writes, for the metrics.
 */
final class DiskService implements BrokerService {
    /** How long {@link #close} waits for a disk that does not respond, in milliseconds. */
    private static final int CLOSE_MS = 100;

    /** The interval at which missing ballast is created, in milliseconds. */
    private static final long BALLAST_MS = 10_000;

    /** When it is first created: soon after the node serves, in milliseconds. */
    private static final long FIRST_BALLAST_MS = 1_000;
    private static final String DIRECTORY = "directory";
    private static final String TARGET = "target";
    private static final String JOURNAL = "journal";
    private static final String SEGMENT = "segment";
    private static final double NANOS_PER_SECOND = 1e9;

    private static final Logger LOG = LoggerFactory.getLogger(DiskService.class);

    private final List<LogDirectory> directories;
    private final NodeContext context;

    /** A thread of its own: under load, others may wait for the disk longer than it takes to fill it. */
    private final BoundedPool pool;
    private final SpaceWatch watch;

    DiskService(NodeContext context, ReplicaHost host) {
        this.context = context;
        directories = context.store().directories();
        pool = new BoundedPool("disk-space", 1, 2, context.environment().faults());
        List<DiskSpace> disks = directories.stream().map(LogDirectory::space).toList();
        disks.forEach(each -> each.reserve(context.config().get(LogKeys.LOG_DIR_RESERVE_BYTES)));
        watch = new SpaceWatch(disks, context.metadataShard(), pool, context.environment().clock(),
                host::applyRetention);
    }

    @Override
    public void begin() {
        // Fast writers would use up the space of the ballast before the next regular look.
        context.environment().disk().onRelease(watch::lookNow);
        context.metadataShard().execute(watch::begin);
        context.metadataShard().schedule(FIRST_BALLAST_MS, this::loadBallast);
    }

    private void loadBallast() {
        try {
            pool.execute(() -> directories.forEach(this::loadBallast));
        } catch (RejectedExecutionException busy) {
            LOG.debug("Failed to check the ballast: {}", busy.getMessage());
        }
        context.metadataShard().schedule(BALLAST_MS, this::loadBallast);
    }

    private void loadBallast(LogDirectory directory) {
        long bytes = directory.space().ballastBytes();
        if (bytes == 0 || directory.failure() != null || directory.space().room() != Room.FOR_ALL)
            return;
        try {
            context.environment().disk().load(directory.path(), bytes);
        } catch (IOException e) {
            LOG.warn("Failed to write the ballast of {}: {}", directory.path(), e.toString());
        }
    }

    @Override
    public List<MetricSource> metrics() {
        return List.of(this::addSpace, this::addDirtyBytes, this::addWriters,
                context.environment().clock()::addTo);
    }

    private void addSpace(MetricPage page) {
        MetricFamily free = page.gauge("tidemark_disk_free_bytes",
                "Free space on the disk of a log directory.",
                DIRECTORY);
        MetricFamily total = page.gauge("tidemark_disk_size_bytes", "Size of the disk of a log directory.",
                DIRECTORY);
        MetricFamily reserve = page.gauge("tidemark_disk_reserve_bytes",
                "With less free space than this, records of clients are refused.", DIRECTORY);
        MetricFamily full = page.gauge("tidemark_disk_full",
                "Whether records of clients are refused because the disk is full.", DIRECTORY);
        MetricFamily forecast = page.gauge("tidemark_disk_full_in_seconds",
                "When the disk will be full at the current rate; +Inf if its use is not growing.",
                DIRECTORY);
        for (LogDirectory each : directories) {
            DiskStatus status = each.space().status();
            if (status == null || each.failure() != null)
                continue;
            String directory = each.path().toString();
            free.add((double) status.freeBytes(), directory);
            total.add((double) status.totalBytes(), directory);
            reserve.add((double) status.reserveBytes(), directory);
            full.add(status.isFull() ? 1 : 0, directory);
            forecast.add(status.isFull() ? 0
                    : status.fullInMs() == DiskStatus.NEVER ? Double.POSITIVE_INFINITY
                            : TimeUnit.MILLISECONDS.toSeconds(status.fullInMs()),
                    directory);
        }
    }

    private void addDirtyBytes(MetricPage page) {
        MetricFamily dirty = page.gauge("tidemark_disk_dirty_bytes",
                "Bytes of a log directory that may be only in the page cache.", DIRECTORY);
        MetricFamily limit = page.gauge("tidemark_disk_dirty_limit_bytes",
                "The dirty bytes at which all writers of a log directory wait.", DIRECTORY);
        for (LogDirectory each : directories) {
            dirty.add((double) each.writes().dirtyBytes(), each.path().toString());
            limit.add((double) each.writes().dirtyLimitBytes(), each.path().toString());
        }
    }

    private void addWriters(MetricPage page) {
        MetricFamily syncs = page.counter("tidemark_disk_syncs_total",
                "Syncs of the journal or of a segment that acknowledgements have waited for.", DIRECTORY,
                TARGET);
        MetricFamily seconds = page.counter("tidemark_disk_sync_seconds_total", "The time of those syncs.",
                DIRECTORY, TARGET);
        MetricFamily written = page.counter("tidemark_disk_written_bytes_total",
                "Bytes written to segments, and in addition to the journal.", DIRECTORY, TARGET);
        MetricFamily tailRoom = page.gauge("tidemark_disk_tail_room_bytes",
                "How many more unwritten bytes fit into memory before all writers of a log directory wait.",
                DIRECTORY);
        MetricFamily journalRoom = page.gauge("tidemark_disk_journal_room_bytes",
                "How many more bytes fit into the journal before a checkpoint must have ended.", DIRECTORY);
        page.gauge("tidemark_disk_freeing_bytes", "Bytes of deleted files that are still being freed.")
                .add(OsDisk.INSTANCE.freeingBytes());
        for (LogDirectory each : directories) {
            DirectoryWriter writer = each.writer();
            if (writer == null)
                continue;
            String directory = each.path().toString();
            WriterCounts counts = writer.counts();
            syncs.add(counts.journalSyncs().count(), directory, JOURNAL);
            syncs.add(counts.segmentSyncs().count(), directory, SEGMENT);
            seconds.add(counts.journalSyncs().nanos() / NANOS_PER_SECOND, directory, JOURNAL);
            seconds.add(counts.segmentSyncs().nanos() / NANOS_PER_SECOND, directory, SEGMENT);
            written.add(counts.journalBytes(), directory, JOURNAL);
            written.add(counts.segmentBytes(), directory, SEGMENT);
            tailRoom.add(Math.max(0, writer.tailRoomBytes()), directory);
            journalRoom.add(writer.journalRoomBytes(), directory);
        }
    }

    @Override
    public void close() throws InterruptedException {
        pool.close(CLOSE_MS);
    }
}
