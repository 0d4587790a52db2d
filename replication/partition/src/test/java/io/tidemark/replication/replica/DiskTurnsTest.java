package io.tidemark.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.disk.DirectoryWrites;
import io.tidemark.sim.SimulatedClock;
import org.junit.jupiter.api.Test;

class DiskTurnsTest implements DirectoryWrites {
    private final SimulatedClock clock = new SimulatedClock();
    private final DiskTurns turns = new DiskTurns(clock);
    private double bytesPerMs = 1_000;

    @Override
    public double bytesPerMs() {
        return bytesPerMs;
    }

    @Test
    void writersThatHaveLeftAreForgottenOnceTheirDebtsArePaid() {
        for (int writer = 0; writer < 100_000; writer++) {
            turns.charge(this, writer, 10_000);
            clock.advanceMs(1);
            assertThat(turns.size()).isLessThan(1_100);
        }
    }

    @Test
    void diskThatKeepsUpAgainEndsAllDebts() {
        turns.charge(this, "flood", 1 << 30);
        assertThat(turns.delayMs(this, "flood")).isEqualTo(DiskTurns.MAX_DELAY_MS);
        bytesPerMs = Double.POSITIVE_INFINITY;
        turns.charge(this, "flood", 1 << 30);
        assertThat(turns.delayMs(this, "flood")).isZero();
        assertThat(turns.size()).isZero();
    }

    @Test
    void debtOnOneDiskDelaysNoWriteToAnother() {
        turns.charge(this, "flood", 1 << 30);
        assertThat(turns.delayMs(new DiskTurnsTest(), "flood")).isZero();
    }
}
