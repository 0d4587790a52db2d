package io.tidemark.replication.cold;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.pages.ReadPriority;
import io.tidemark.replication.pages.ReadThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes a shard's loads to the threads of one log directory, and evicts what backfills have read. Owned by the shard. */
final class DirectoryLoads {
    /** At least so many ranges stay cached after a backfill has passed them, for readers that follow it. */
    static final int MIN_KEPT_RANGES = 32;

    /** The usual size of a range, which is one chunk of a segment. */
    static final int RANGE_BYTES = 1 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(DirectoryLoads.class);

    private record PassedRange(Path file, long position, long bytes) {}

    private final Shard shard;
    private final Disk disk;
    private final ReadThreads threads;
    private final long keptRanges;
    private final LoadLane live = new LoadLane();
    private final LoadLane backfill = new LoadLane();
    private final Queue<PassedRange> passed = new ArrayDeque<>();

    DirectoryLoads(Shard shard, Disk disk, ReadThreads threads, long keptBytes) {
        keptRanges = Math.max(MIN_KEPT_RANGES, keptBytes / RANGE_BYTES);
        this.shard = shard;
        this.disk = disk;
        this.threads = threads;
    }

    ReadThreads threads() {
        return threads;
    }

    boolean isIdle() {
        return live.isEmpty() && backfill.isEmpty();
    }

    int loadsOf(ColdReader reader) {
        return lane(reader.priority()).loadsOf(reader.id());
    }

    void add(ColdReader reader, Object key, Supplier<PageLoad> load) {
        lane(reader.priority()).add(reader.id(), key, load, reader.onLoaded());
        startLoads();
    }

    private LoadLane lane(ReadPriority priority) {
        return priority == ReadPriority.LIVE ? live : backfill;
    }

    /** Backfills leave most of the disk to live readers while any wait, but never stop. */
    private void startLoads() {
        startLoads(ReadPriority.LIVE, ReadThreads.THREADS);
        startLoads(ReadPriority.BACKFILL, live.isEmpty() ? ReadThreads.THREADS : 1);
    }

    private void startLoads(ReadPriority priority, int maxRunning) {
        LoadLane lane = lane(priority);
        for (LoadLane.QueuedLoad next = lane.take(maxRunning); next != null; next = lane.take(maxRunning))
            start(priority, next);
    }

    private void start(ReadPriority priority, LoadLane.QueuedLoad queued) {
        List<PassedRange> evicted = new ArrayList<>();
        while (priority == ReadPriority.BACKFILL && passed.size() > keptRanges) evicted.add(passed.remove());
        threads.run(priority, buffer -> {
            evicted.forEach(this::evict);
            queued.load().run(buffer);
        }, shard, () -> {
            queued.load().complete();
            lane(priority).finish(queued).forEach(Runnable::run);
            startLoads();
        });
    }

    /** Notes a range that a later load evicts to make room. Each has had a load of its own, which bounds their number. */
    void passed(Path file, long position, long bytes) {
        passed.add(new PassedRange(file, position, bytes));
    }

    /** Blocks. It opens the file by its name, so that a passed range does not keep a deleted segment on the disk. */
    private void evict(PassedRange range) {
        try (DiskFile file = disk.open(range.file, Disk.Mode.READ)) {
            // A system that reports no page as cached has had all of them loaded, also those that other readers need.
            if (file.cachedBytes(range.position, 1) > 0
                    || file.cachedBytes(range.position + range.bytes - 1, 1) > 0)
                file.evict(range.position, range.bytes);
        } catch (IOException e) {
            LOG.debug("Failed to evict pages of {}: {}", range.file, e.toString());
        }
    }
}
