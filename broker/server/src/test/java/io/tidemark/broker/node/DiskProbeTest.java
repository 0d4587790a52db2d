package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DiskProbeTest {
    private static final Path FIRST = Path.of("/first");
    private static final Path SECOND = Path.of("/second");

    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final SimulatedClock clock = new SimulatedClock();
    private final Queue<Runnable> thread = new ArrayDeque<>();
    private DiskProbe probe;

    @BeforeEach
    void open() throws Exception {
        probe = new DiskProbe(disk, EmptyLogStores.open(disk, clock, FIRST, SECOND).directories(), clock,
                thread::add, _ -> {});
    }

    @Test
    void aProbeProvesTheDisksOnlyForTheTimeAtWhichItBegan() throws IOException {
        long begunMs = clock.monotonicMs();
        probe.start();
        clock.advanceMs(5_000);
        assertThat(probe.lastBegunMs()).isEmpty();
        thread.remove().run();
        assertThat(probe.lastBegunMs()).hasValue(begunMs);
        assertThat(disk.names(SECOND)).doesNotContain(DiskProbe.FILE_NAME);
    }

    @Test
    void probesDoNotPileUpOnAHungDisk() {
        probe.start();
        clock.advanceMs(5_000);
        probe.start();
        assertThat(thread).hasSize(1);
    }

    @Test
    void probesKeepTheirInterval() {
        probe.start();
        thread.remove().run();
        clock.advanceMs(DiskProbe.MIN_INTERVAL_MS - 1);
        probe.start();
        assertThat(thread).isEmpty();
        clock.advanceMs(1);
        probe.start();
        assertThat(thread).hasSize(1);
    }

    @Test
    void aFailedProbeProvesNothing() {
        disk.faults().failUnder(SECOND);
        probe.start();
        thread.remove().run();
        assertThat(probe.lastBegunMs()).isEmpty();

        disk.faults().heal();
        clock.advanceMs(DiskProbe.MIN_INTERVAL_MS);
        probe.start();
        thread.remove().run();
        assertThat(probe.lastBegunMs()).hasValue(clock.monotonicMs());
    }
}
