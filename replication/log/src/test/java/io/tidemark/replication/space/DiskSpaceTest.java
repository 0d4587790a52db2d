package io.tidemark.replication.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.disk.BallastDisk;
import io.tidemark.common.port.Disk;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DiskSpaceTest {
    private static final Path DATA = Path.of("/data");
    private static final long MIB = 1L << 20;

    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final DiskSpace space = new DiskSpace(disk, DATA);

    @BeforeEach
    void createDirectory() throws IOException {
        disk.createDirectories(DATA);
        space.reserve(800);
    }

    private Room roomWith(long freeBytes) throws IOException {
        disk.faults().limitBytes(DATA, freeBytes);
        return space.look(0).room();
    }

    @Test
    void theReserveSuitsSmallDisksAndLargeOnes() {
        assertThat(DiskSpace.reserveOf(64 * MIB)).isEqualTo(16 * MIB);
        assertThat(DiskSpace.reserveOf(1024 * MIB)).isEqualTo(128 * MIB);
        assertThat(DiskSpace.reserveOf(10_240 * MIB)).isEqualTo(512 * MIB);
        assertThat(DiskSpace.reserveOf(10_240_000 * MIB)).isEqualTo(1024 * MIB);
    }

    @Test
    void theReserveIsUsedUpInSteps() throws IOException {
        assertThat(space.room()).as("before the first look").isEqualTo(Room.FOR_ALL);
        assertThat(roomWith(800)).isEqualTo(Room.FOR_ALL);
        assertThat(roomWith(799)).isEqualTo(Room.FOR_ACCEPTED);
        assertThat(roomWith(399)).isEqualTo(Room.FOR_COORDINATORS);
        assertThat(roomWith(199)).isEqualTo(Room.FOR_METADATA);
        assertThat(space.room()).isEqualTo(Room.FOR_METADATA);
    }

    @Test
    void aLittleMoreSpaceDoesNotCount() throws IOException {
        roomWith(799);
        assertThat(roomWith(899)).isEqualTo(Room.FOR_ACCEPTED);
        assertThat(roomWith(900)).isEqualTo(Room.FOR_ALL);
        roomWith(0);
        assertThat(roomWith(499)).isEqualTo(Room.FOR_COORDINATORS);
        assertThat(roomWith(5_000)).isEqualTo(Room.FOR_ALL);
    }

    private boolean isAmpleWith(long freeBytes, long nowMs) throws IOException {
        disk.faults().limitBytes(DATA, freeBytes);
        space.look(nowMs);
        return space.isAmple();
    }

    @Test
    void aDiskThatWasFullHasAmpleRoomOnceItLasts() throws IOException {
        assertThat(isAmpleWith(1_600, 0)).as("it was never full").isTrue();
        assertThat(isAmpleWith(801, 1)).isTrue();
        assertThat(isAmpleWith(799, 2)).isFalse();
        assertThat(isAmpleWith(1_600, 3)).isFalse();
        assertThat(isAmpleWith(1_599, 4)).isFalse();
        assertThat(isAmpleWith(1_600, 5)).isFalse();
        assertThat(isAmpleWith(1_600, DiskSpace.AMPLE_AFTER_MS + 4)).isFalse();
        assertThat(isAmpleWith(1_600, DiskSpace.AMPLE_AFTER_MS + 5)).isTrue();
    }

    @Test
    void aDiskThatIsNearlyFullAtTheStartHasNoAmpleRoom() throws IOException {
        assertThat(isAmpleWith(1_599, 0)).isFalse();
    }

    @Test
    void withoutAReserveADiskIsNeverFull() throws IOException {
        space.reserve(0);
        assertThat(roomWith(0)).isEqualTo(Room.FOR_ALL);
    }

    @Test
    void aDiskThatIsNearlyFullIsLookedAtMoreOften() throws IOException {
        SimulatedScheduler scheduler = new SimulatedScheduler(1);
        SimulatedShard shard = scheduler.shard("shard");
        int[] full = {0};
        SpaceWatch watch = new SpaceWatch(List.of(space), shard, Runnable::run, scheduler.clock(),
                () -> full[0]++);
        shard.run(watch::begin);
        scheduler.runForMs(500, 1_000);
        disk.faults().limitBytes(DATA, 700);
        assertThat(space.room()).as("there was much room").isEqualTo(Room.FOR_ALL);
        scheduler.runForMs(500, 1_000);
        assertThat(space.room()).isEqualTo(Room.FOR_ACCEPTED);

        disk.faults().limitBytes(DATA, 5_000);
        scheduler.runForMs(SpaceWatch.SHORTEST_MS, 1_000);
        assertThat(space.room()).as("there was little room").isEqualTo(Room.FOR_ALL);
        assertThat(full[0]).isEqualTo(1);
    }

    @Test
    void recordsAreRefusedAsSoonAsAWriteNeedsTheBallast() throws IOException {
        SimulatedScheduler scheduler = new SimulatedScheduler(1);
        SpaceWatch watch = new SpaceWatch(List.of(space), scheduler.shard("shard"), Runnable::run,
                scheduler.clock(), () -> {});
        BallastDisk ballasted = new BallastDisk(disk);
        ballasted.load(DATA, 100);
        ballasted.onRelease(watch::lookNow);
        disk.faults().limitBytes(DATA, 100);

        try (var file = ballasted.open(DATA.resolve("file"), Disk.Mode.APPEND)) {
            file.append(ByteBuffer.allocate(10));
        }

        assertThat(space.room()).isEqualTo(Room.FOR_METADATA);
    }

    @Test
    void filesUseUpTheSpace() throws IOException {
        disk.faults().limitBytes(DATA, 1_000);
        try (var file = disk.open(DATA.resolve("file"), Disk.Mode.APPEND)) {
            file.append(ByteBuffer.allocate(300));
        }
        assertThat(space.look(0))
                .isEqualTo(new DiskStatus(1_000, 700, 800, Room.FOR_ACCEPTED, DiskStatus.NEVER));
    }
}
