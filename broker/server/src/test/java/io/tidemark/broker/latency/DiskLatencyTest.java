package io.tidemark.broker.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiskLatencyTest {
    private static final Path DATA = Path.of("/data");
    private static final Path METADATA = DATA.resolve("__cluster_metadata-0");

    private final SimulatedClock clock = new SimulatedClock();
    private final DiskLatency latency = new DiskLatency(clock);
    private final OperationMeter meter = new OperationMeter(clock, LatencyLimits.SMALL);

    DiskLatencyTest() {
        latency.addLogDirectory(DATA);
        latency.addMetadataLog(METADATA);
    }

    private String page() {
        MetricPage page = new MetricPage();
        latency.addTo(page);
        return page.toString();
    }

    private OperationMeter fsyncs(Path directory) {
        return latency.metersOf(directory).of(MeteredOperation.FSYNC);
    }

    @Test
    void operationsCountForTheirOwnDirectory() throws IOException {
        Disk disk = latency.metered(new SimulatedDisk(1));
        for (Path directory : List.of(DATA, METADATA, Path.of("/data2"))) {
            disk.createDirectories(directory);
            try (DiskFile file = disk.open(directory.resolve("file"), Disk.Mode.APPEND)) {
                file.append(ByteBuffer.allocate(1));
                file.read(ByteBuffer.allocate(1), 0);
                file.writeBack(0, 1);
                file.force();
            }
        }

        for (Path directory : List.of(DATA, METADATA))
            assertThat(MeteredOperation.values())
                    .extracting(each -> latency.metersOf(directory).of(each).count())
                    .containsExactly(1L, 1L, 1L, 2L);
    }

    @Test
    void aHangingFsyncShowsBeforeItReturnsAndSoonerForTheMetadataLog() throws IOException {
        fsyncs(DATA).run(() -> fsyncs(METADATA).run(() -> {
            clock.advanceMs(2_000);
            assertThat(page()).contains(
                    "tidemark_disk_pending_seconds{directory=\"/data\",operation=\"fsync\"} 2\n",
                    "tidemark_disk_stalled{directory=\"/data\"} 0\n",
                    "tidemark_disk_stalled{directory=\"/data/__cluster_metadata-0\"} 1\n");
        }));

        assertThat(page()).doesNotContainPattern("stalled\\{.*} 1")
                .contains(
                        "tidemark_disk_operation_seconds_total{directory=\"/data\",operation=\"fsync\"} 2\n");
    }

    @Test
    void aDiskIsSlowAfterSeveralSlowOperationsUntilItRecovers() throws IOException {
        for (int i = 0; i < OperationMeter.MIN_SLOW_OPERATIONS; i++) {
            assertThat(meter.slowMs()).isEmpty();
            meter.run(() -> clock.advanceMs(300));
            meter.run(() -> clock.advanceMs(1));
        }
        assertThat(meter.slowMs()).hasValue(300);

        clock.advanceMs(OperationMeter.RECOVERY_MS);
        assertThat(meter.slowMs()).isEmpty();
        meter.run(() -> clock.advanceMs(300));
        assertThat(meter.slowMs()).isEmpty();
    }

    @Test
    void aFailedOperationIsNoLongerPending() {
        assertThatThrownBy(() -> meter.run(() -> {
            clock.advanceMs(5);
            throw new IOException("broken");
        })).hasMessage("broken");

        assertThat(meter.pendingMs()).isZero();
    }

    @Test
    void operationsBeyondTheBoundAreCountedAndDoNotHideTheOldest() throws IOException {
        nest(0);

        assertThat(meter.count()).isEqualTo(OperationMeter.MAX_PENDING + 1);
        assertThat(meter.pendingMs()).isZero();
    }

    private void nest(int depth) throws IOException {
        assertThat(meter.pendingMs()).isEqualTo(depth);
        if (depth <= OperationMeter.MAX_PENDING)
            meter.run(() -> {
                clock.advanceMs(1);
                nest(depth + 1);
            });
    }

    @Test
    void noDefaultMethodHidesThatOfTheRealDisk() {
        assertThat(MeteredDisk.class.getMethods()).noneMatch(Method::isDefault);
        assertThat(MeteredDisk.MeteredFile.class.getMethods()).noneMatch(Method::isDefault);
    }
}
