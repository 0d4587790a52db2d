package io.tidemark.broker.latency;

import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.status.SlowDisk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The meters of a log directory, or of the metadata log. Safe on any thread. */
final class DirectoryMeters {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double MS_PER_SECOND = 1e3;

    private final Path directory;
    private final boolean isMetadataLog;
    private final Map<MeteredOperation, OperationMeter> meters = new EnumMap<>(MeteredOperation.class);

    DirectoryMeters(Path directory, boolean isMetadataLog, Clock clock) {
        this.directory = directory;
        this.isMetadataLog = isMetadataLog;
        for (MeteredOperation each : MeteredOperation.values())
            meters.put(each, new OperationMeter(clock, LatencyLimits.of(each, isMetadataLog)));
    }

    boolean contains(Path path) {
        return path.startsWith(directory);
    }

    OperationMeter of(MeteredOperation operation) {
        return Objects.requireNonNull(meters.get(operation));
    }

    /** Describes the operation that has hung longest, or else the slowest one. */
    Optional<SlowDisk> report(int nodeId) {
        List<SlowDisk.Builder> found = new ArrayList<>();
        meters.forEach((operation, meter) -> {
            meter.stalledMs().ifPresent(ms -> found.add(describe(operation, ms).setStalled(true)));
            meter.slowMs().ifPresent(ms -> found.add(describe(operation, ms)));
        });
        return found.stream().map(each -> each.setNodeId(nodeId).build())
                .max(Comparator.comparing(SlowDisk::getStalled).thenComparingLong(SlowDisk::getDurationMs));
    }

    private SlowDisk.Builder describe(MeteredOperation operation, long durationMs) {
        return SlowDisk.newBuilder().setDirectory(directory.toString()).setMetadataLog(isMetadataLog)
                .setOperation(SlowDisk.Operation.valueOf(operation.name())).setDurationMs(durationMs);
    }

    void addTo(MetricPage page) {
        String name = directory.toString();
        meters.forEach((operation, meter) -> {
            page.counter("tidemark_disk_operations_total", "Completed disk operations.", "directory",
                    "operation")
                    .add(meter.count(), name, operation.label());
            page.counter("tidemark_disk_operation_seconds_total",
                    "The time that completed disk operations took.",
                    "directory", "operation")
                    .add(meter.totalNanos() / NANOS_PER_SECOND, name, operation.label());
            page.gauge("tidemark_disk_pending_seconds",
                    "The age of the oldest disk operation that has not returned.",
                    "directory", "operation").add(meter.pendingMs() / MS_PER_SECOND, name, operation.label());
        });
        page.gauge("tidemark_disk_stalled", "1 while a disk operation hangs.", "directory")
                .add(meters.values().stream().anyMatch(each -> each.stalledMs().isPresent()) ? 1 : 0, name);
        page.gauge("tidemark_disk_slow", "1 while disk operations repeatedly take too long.", "directory")
                .add(meters.values().stream().anyMatch(each -> each.slowMs().isPresent()) ? 1 : 0, name);
    }
}
