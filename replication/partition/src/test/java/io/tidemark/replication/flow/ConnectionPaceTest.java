package io.tidemark.replication.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.write.DirectoryWrites;
import io.tidemark.replication.replica.DiskShare;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionPaceTest implements DirectoryWrites {
    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("shard");
    private final List<Long> waitsMs = new ArrayList<>();
    private ConnectionPace pace = ConnectionPace.ofClient(shard, scheduler.clock());
    private double bytesPerMs = 1_000;
    private long stalledMs;

    @Override
    public double bytesPerMs() {
        return bytesPerMs;
    }

    @Override
    public long stalledMs() {
        return stalledMs;
    }

    @Test
    void waitsUntilWhatExceedsTheBurstIsPaid() {
        pace.appended(this, ConnectionPace.BURST_BYTES);
        assertThat(pace.isAhead()).isFalse();

        pace.appended(this, 2_000_000);
        awaitFor(10_000);
        assertThat(waitsMs).containsExactly(2_000L);
    }

    @Test
    void aRequestWaitsForALimitedTimeAndTheNextOneWaitsAgain() {
        bytesPerMs = 0;
        pace.appended(this, ConnectionPace.MAX_OWED_BYTES);
        awaitFor(10_000);
        assertThat(waitsMs).containsExactly(ConnectionPace.MAX_WAIT_MS);
        assertThat(pace.isAhead()).isTrue();
    }

    @Test
    void theDebtIsLimited() {
        pace.appended(this, Integer.MAX_VALUE);
        scheduler.runForMs((ConnectionPace.MAX_OWED_BYTES - ConnectionPace.BURST_BYTES) / 1_000 + 1, 1);
        assertThat(pace.isAhead()).isFalse();
    }

    @Test
    void aStallEndsTheWait() {
        pace.appended(this, ConnectionPace.MAX_OWED_BYTES);
        awaitFor(1_010);
        stalledMs = STALLED_AFTER_MS;
        scheduler.runForMs(100, 100);
        assertThat(waitsMs).containsExactly(1_050L);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 8})
    void waitingFetchersDivideTheirRates(int fetchers) {
        ConnectionPace.Group group = new ConnectionPace.Group();
        for (int i = 0; i < fetchers; i++) {
            ConnectionPace each = ConnectionPace.ofFetcher(shard, scheduler.clock(), group);
            each.appended(this, ConnectionPace.BURST_BYTES + 2_000_000);
            shard.execute(() -> each.await(waitsMs::add));
        }
        scheduler.runForMs(10_000, 10_000);

        long expectedMs = 2_000L * fetchers / ConnectionPace.RATES_OF_FETCHERS;
        assertThat(waitsMs).hasSize(fetchers).allSatisfy(
                each -> assertThat(each).isBetween(expectedMs - DiskShare.MAX_DELAY_MS, expectedMs));
    }

    @Test
    void aFetcherWaitsForAStalledDiskUnlessItHasAnotherOne() {
        pace = ConnectionPace.ofFetcher(shard, scheduler.clock(), new ConnectionPace.Group());
        pace.appended(this, ConnectionPace.MAX_OWED_BYTES);
        stalledMs = STALLED_AFTER_MS;
        assertThat(pace.isAhead()).isTrue();

        pace.appended(UNLIMITED, 1);
        assertThat(pace.isAhead()).isFalse();
    }

    private void awaitFor(long ms) {
        shard.execute(() -> pace.await(waitsMs::add));
        scheduler.runForMs(ms, 1_000);
    }
}
