package io.tidemark.broker.net.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The shard of the connections has 16 MiB for large writes; another shard owns the lane of oversized frames. */
class FrameMemoryTest {
    private static final int MIB = 1 << 20;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedProcess process = scheduler.process("broker");
    private final SimulatedShard shard = process.shard("shard");
    private final FrameMemory memory = new FrameMemory(64 * MIB, List.of(process.shard("first"), shard),
            List.of());
    private final List<String> granted = new ArrayList<>();

    private FrameReservation request(String user, int bytes, boolean isWrite) {
        return shard.call(() -> memory.reserve(shard, shard, user, bytes, isWrite, () -> granted.add(user)));
    }

    private List<FrameReservation> write(String user, int frames, int bytes) {
        List<FrameReservation> all = Stream.generate(() -> request(user, bytes, true)).limit(frames).toList();
        scheduler.runForMs(1, 10_000);
        return all;
    }

    private void release(List<FrameReservation> reservations) {
        shard.run(() -> reservations.forEach(FrameReservation::release));
        scheduler.runForMs(1, 10_000);
    }

    @Test
    void oneUserLeavesAQuarterOfALaneToOthers() {
        write("etl", 100, MIB);
        assertThat(memory.usedBytes()).isEqualTo(12 * MIB);
        assertThat(write("shop", 2, MIB)).allMatch(FrameReservation::isGranted);
    }

    @Test
    void standbyHasASmallPartOfItsOwn() {
        FrameMemory withStandby = new FrameMemory(64 * MIB, List.of(process.shard("stuck")), List.of(shard));
        for (int i = 0; i < 100; i++) {
            String user = "user " + i;
            shard.run(() -> withStandby.reserve(shard, shard, user, MIB, true, () -> {}));
        }
        scheduler.runForMs(1, 10_000);
        assertThat(withStandby.usedBytes()).isEqualTo(2 * MIB);
    }

    @Test
    void fullLaneDelaysNeitherSmallWritesNorOtherRequests() {
        for (int i = 0; i < 100; i++)
            write("user " + i, 1, MIB);
        assertThat(memory.usedBytes()).isEqualTo(16 * MIB);
        assertThat(request("user 1", FrameMemory.MAX_SMALL_BYTES, true).isGranted()).isTrue();
        assertThat(request("user 1", MIB, false).isGranted()).isTrue();
    }

    @Test
    void usersTakeTurnsHoweverManyConnectionsTheyHave() {
        for (int i = 0; i < 5; i++)
            assertThat(request("etl", MIB, true).isGranted()).as("in the first turn").isEqualTo(i == 0);
        write("shop", 2, MIB);
        assertThat(granted).containsExactly("etl", "shop", "etl", "shop", "etl", "etl");
    }

    @Test
    void framesThatAreLargerThanTheirLaneAreGrantedOneAtATime() {
        List<FrameReservation> frames = write("etl", 2, 100 * MIB);
        assertThat(frames).extracting(FrameReservation::isGranted).containsExactly(true, false);
        release(frames.subList(0, 1));
        assertThat(frames.getLast().isGranted()).isTrue();
    }

    @Test
    void releasedReservationsLeaveNothingBehindWhetherGrantedOrNot() {
        release(write("etl", 100, MIB));
        granted.clear();
        release(List.of(request("etl", 100 * MIB, true)));
        assertThat(memory.usedBytes()).isZero();
        assertThat(granted).isEmpty();
    }

    private void demote(List<FrameReservation> frames, int keptBytes) {
        shard.run(() -> frames.forEach(each -> each.demote(keptBytes)));
        scheduler.runForMs(1, 10_000);
    }

    @Test
    void slowFrameThatExceedsItsLaneLeavesOthersAQuarter() {
        List<FrameReservation> slow = write("etl", 1, 100 * MIB);
        List<FrameReservation> others = write("etl", 2, 4 * MIB);
        assertThat(others).noneMatch(FrameReservation::isGranted);
        demote(slow, MIB);
        assertThat(slow).allMatch(FrameReservation::isGranted);
        assertThat(others).extracting(FrameReservation::isGranted).containsExactly(true, false);
    }

    @Test
    void slowFramesBeyondTheirShareAreSuspendedUpToAQuarterOfTheLane() {
        List<FrameReservation> first = write("etl", 12, MIB);
        demote(first, MIB / 2);
        assertThat(first).allMatch(FrameReservation::isGranted);
        List<FrameReservation> later = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            later.addAll(write("etl", 1, MIB));
            assertThat(later.getLast().isGranted()).isTrue();
            demote(List.of(later.getLast()), MIB / 2);
        }
        assertThat(later).filteredOn(FrameReservation::isGranted).containsExactly(later.getLast());
        assertThat(memory.usedBytes()).isEqualTo(17 * MIB);

        release(List.of(later.removeFirst()));
        release(first);
        assertThat(later).allMatch(FrameReservation::isGranted);
        release(later);
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void stalledFramesAreInTheWayOnlyIfTheyAreManyAndOthersWait() {
        List<FrameReservation> frames = write("etl", 13, MIB);
        frames.getFirst().setStalled(true);
        assertThat(frames.getFirst().isInTheWay()).isFalse();
        frames.subList(1, 6).forEach(each -> each.setStalled(true));
        assertThat(frames).filteredOn(FrameReservation::isInTheWay).hasSize(6);
        release(frames.subList(12, 13));
        assertThat(frames).noneMatch(FrameReservation::isInTheWay);
    }
}
