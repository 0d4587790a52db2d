package io.tidemark.broker.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.NodeConfigs;
import io.tidemark.sim.SimulatedClock;
import org.junit.jupiter.api.Test;

class FetchSizerTest {
    private static final int MIB = 1 << 20;

    private final SimulatedClock clock = new SimulatedClock();
    private final RoundTripTime roundTrip = new RoundTripTime(clock);
    private long memoryBytes = Long.MAX_VALUE;

    private FetchSizer sizer(FetchLane lane, String... settings) {
        return new FetchSizer(FetchSettings.of(NodeConfigs.of(settings), 256 * MIB), lane, roundTrip, clock);
    }

    /** Copies a backlog, and returns the last request's settings. */
    private FetchSettings copy(FetchSizer sizer, int roundTripMs, int megabytesPerSecond) {
        for (int i = 0; i < 100; i++) {
            Runnable probe = roundTrip.isProbeDue() ? roundTrip.startProbe() : () -> {};
            int bytes = sizer.next(memoryBytes).maxBytes();
            clock.advanceMs(roundTripMs);
            probe.run();
            clock.advanceNanos(bytes * 1_000L / megabytesPerSecond);
            sizer.received(bytes);
        }
        return sizer.next(memoryBytes);
    }

    @Test
    void fetchesFollowTheRoundTripTimeAndTheRate() {
        FetchSizer sizer = sizer(FetchLane.BULK);
        assertThat(copy(sizer, 0, 300).maxPartitionBytes()).isEqualTo(MIB);
        assertThat(copy(sizer, 30, 300).maxPartitionBytes()).isEqualTo(10 * MIB);
        assertThat(copy(sizer, 30, 50).maxPartitionBytes()).isBetween(3 * MIB, 5 * MIB);
        assertThat(copy(sizer, 30, 2).maxPartitionBytes()).isEqualTo(MIB);
    }

    @Test
    void lightFetchesGrowOnlyOnAFastLink() {
        FetchSizer sizer = sizer(FetchLane.LIGHT);
        assertThat(sizer.next(memoryBytes).maxBytes()).isEqualTo(FetchSizer.MIN_LIGHT_BYTES);
        FetchSettings grown = copy(sizer, 30, 1_000);
        assertThat(grown.maxBytes()).isEqualTo(10 * MIB);
        assertThat(grown.maxPartitionBytes()).isEqualTo(MIB);
        assertThat(copy(sizer, 30, 1).maxBytes()).isEqualTo(FetchSizer.MIN_LIGHT_BYTES);
    }

    @Test
    void followersThatCatchUpFetchTwiceAsMuch() {
        assertThat(copy(sizer(FetchLane.CATCHING_UP), 70, 300).maxBytes()).isEqualTo(20 * MIB);
    }

    @Test
    void fetchesStayWithinTheirMemory() {
        memoryBytes = 3 * MIB;
        assertThat(copy(sizer(FetchLane.BULK), 70, 300).maxBytes()).isEqualTo(3 * MIB);
    }

    @Test
    void pipelinedFetchesTogetherStayWithinTheirMemory() {
        FetchSizer bulk = sizer(FetchLane.BULK);
        copy(bulk, 70, 300);
        assertThat(bulk.maxDepth(3 * MIB)).isEqualTo(3);
        assertThat(bulk.nextSpread(3).maxBytes()).isEqualTo(MIB);
        assertThat(sizer(FetchLane.LIGHT).nextSpread(5).maxBytes()).isEqualTo(2 * MIB);
    }

    @Test
    void sizesThatAnOperatorHasSetAreNotExceeded() {
        FetchSettings grown = copy(sizer(FetchLane.CATCHING_UP, "replica.fetch.max.bytes=1048576",
                "replica.fetch.response.max.bytes=4194304"), 70, 300);
        assertThat(grown.maxPartitionBytes()).isEqualTo(MIB);
        assertThat(grown.maxBytes()).isEqualTo(4 * MIB);
        assertThat(copy(sizer(FetchLane.LIGHT, "replica.fetch.response.max.bytes=0"), 70, 300).maxBytes())
                .isZero();
    }
}
