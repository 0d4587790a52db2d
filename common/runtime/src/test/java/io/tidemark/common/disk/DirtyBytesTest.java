package io.tidemark.common.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.DirtyLimits;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirtyBytesTest {
    private static final long SHARE = 100;
    private static final long RESERVE = 40;

    private final AtomicLong all = new AtomicLong();
    private final Queue<Runnable> reads = new ArrayDeque<>();
    private DirtyLimits system = limits(1_000, 1_000, 1_000);
    private long nowMs;

    private DirtyBytes directoryWith(long bytes) {
        DirtyBytes directory = new DirtyBytes(SHARE, all, () -> system, reads::add, new Clock() {
            @Override
            public long monotonicNanos() {
                return TimeUnit.MILLISECONDS.toNanos(nowMs);
            }

            @Override
            public long wallMs() {
                return nowMs;
            }
        });
        directory.add(bytes);
        return directory;
    }

    private static DirtyLimits limits(long machineRoom, long process, long device) {
        return new DirtyLimits(machineRoom, process, device, DirtyLimits.UNKNOWN.unwrittenBytes());
    }

    private long currentRoomOf(DirtyBytes directory) {
        nowMs += DirtyBytes.REFRESH_MS;
        directory.roomBytes();
        reads.remove().run();
        return directory.roomBytes();
    }

    @ParameterizedTest
    @CsvSource({"200, 1000, 1000, 200", "1000, 300, 1000, 220", "1000, 1000, 150, 70", "-50, 1000, 1000, 20",
        "0, 0, 0, 20"})
    void lowestLimitOfTheSystemAppliesButNeverTakesTheShare(long machineRoom, long process, long device,
            long room) {
        system = limits(machineRoom, process, device);
        assertThat(currentRoomOf(directoryWith(80))).isEqualTo(room);
    }

    @Test
    void directoriesBorrowFromTheSameRoom() {
        system = limits(200, 1_000, 1_000);
        DirtyBytes first = directoryWith(80);
        DirtyBytes second = directoryWith(60);
        assertThat(currentRoomOf(first)).isEqualTo(200);
        assertThat(currentRoomOf(second)).isEqualTo(200);

        first.add(200);
        assertThat(first.roomBytes()).isZero();
        assertThat(second.roomBytes()).isEqualTo(40);
    }

    @Test
    void writersGetHalfOfTheDiskWhileADirectoryReturnsWhatItHasBorrowed() {
        DirtyBytes directory = directoryWith(500);
        assertThat(currentRoomOf(directory)).isEqualTo(500);
        system = limits(-400, 1_000, 1_000);
        assertThat(currentRoomOf(directory)).isEqualTo(RESERVE);

        directory.add(RESERVE);
        assertThat(currentRoomOf(directory)).isZero();
        while (directory.get() > SHARE + 10) {
            directory.remove(20);
            assertThat(currentRoomOf(directory)).isEqualTo(10);
            directory.add(10);
        }
    }

    @Test
    void shareOfAnotherDirectoryDoesNotStopTheWritersOfABorrower() {
        system = limits(1_000, 300, 1_000);
        DirtyBytes borrower = directoryWith(250);
        currentRoomOf(borrower);
        directoryWith(SHARE);
        assertThat(currentRoomOf(borrower)).isEqualTo(RESERVE);
    }

    @Test
    void whatTheKernelWritesOnItsOwnMakesRoomOnce() {
        DirtyBytes directory = directoryWith(300);
        system = new DirtyLimits(1_000, 300, 1_000, 300);
        assertThat(currentRoomOf(directory)).isZero();
        assertThat(directory.msSinceSystemProgress()).isEqualTo(Long.MAX_VALUE);

        system = new DirtyLimits(1_000, 300, 1_000, 250);
        assertThat(currentRoomOf(directory)).isEqualTo(50);
        assertThat(currentRoomOf(directory)).isEqualTo(50);
        assertThat(directory.msSinceSystemProgress()).isEqualTo(DirtyBytes.REFRESH_MS);

        directory.remove(30);
        assertThat(directory.get()).isEqualTo(250);
        directory.remove(270);
        assertThat(directory.get()).isZero();
        assertThat(all).hasValue(0);
    }

    @Test
    void limitsAreReadOnlyUnderPressureAndOnceInAnInterval() {
        DirtyBytes directory = directoryWith(SHARE / 2);
        assertThat(directory.roomBytes()).isEqualTo(SHARE / 2);
        assertThat(reads).isEmpty();

        directory.add(1);
        directory.roomBytes();
        directory.roomBytes();
        reads.remove().run();
        nowMs += DirtyBytes.REFRESH_MS - 1;
        directory.roomBytes();
        assertThat(reads).isEmpty();
    }
}
