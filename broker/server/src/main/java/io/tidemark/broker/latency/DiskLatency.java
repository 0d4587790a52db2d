package io.tidemark.broker.latency;

import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.status.SlowDisks;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The latency of a node's disks, by directory. It never waits for a disk or a shard. Safe on any thread. */
public final class DiskLatency implements MetricSource {
    private final Clock clock;
    private final List<DirectoryMeters> directories = new CopyOnWriteArrayList<>();

    /** Takes the operations outside of all directories, and is not reported. */
    private final DirectoryMeters elsewhere;

    public DiskLatency(Clock clock) {
        this.clock = clock;
        elsewhere = new DirectoryMeters(Path.of(""), false, clock);
    }

    /** Returns a disk whose operations are measured here. */
    public Disk metered(Disk disk) {
        return new MeteredDisk(disk, this);
    }

    /** Adds a directory; to be called before its files are opened. */
    public void addLogDirectory(Path directory) {
        directories.addLast(new DirectoryMeters(directory, false, clock));
    }

    /** Adds the metadata log, which is measured by itself even if it lies in a log directory. */
    public void addMetadataLog(Path directory) {
        directories.addFirst(new DirectoryMeters(directory, true, clock));
    }

    /** Returns the directories that are slow or stalled now. */
    public SlowDisks report(int nodeId) {
        return SlowDisks.newBuilder()
                .addAllDisks(directories.stream().flatMap(each -> each.report(nodeId).stream()).toList())
                .build();
    }

    DirectoryMeters metersOf(Path path) {
        for (DirectoryMeters each : directories) {
            if (each.contains(path))
                return each;
        }
        return elsewhere;
    }

    @Override
    public void addTo(MetricPage page) {
        directories.forEach(each -> each.addTo(page));
    }
}
