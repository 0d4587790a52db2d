package io.tidemark.broker.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.fetch.ShardFetchSession;
import io.tidemark.sim.SimulatedClock;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;

class FetchPipelineTest {
    private static final int PIECE_BYTES = FetchPipeline.BACKLOG_BYTES - 1;

    private final SimulatedClock clock = new SimulatedClock();
    private final RoundTripTime roundTrip = new RoundTripTime(clock);
    private final FetchPipeline pipeline = new FetchPipeline(roundTrip, clock);
    private final Deque<Long> arrivalsMs = new ArrayDeque<>();

    @Test
    void fetchesInFlightGrowToTheirBoundAndEndWithTheRecords() {
        connect(200);
        assertThat(run(200, 0, PIECE_BYTES)).isEqualTo(ShardFetchSession.MAX_IN_FLIGHT);
        run(200, 0, 0);
        assertThat(pipeline.size()).isOne();
    }

    @Test
    void backlogIsCopiedWithPlainFetchesUntilItEnds() {
        connect(30);
        assertThat(run(30, 1, FetchPipeline.BACKLOG_BYTES)).isOne();
        assertThat(run(30, 1, PIECE_BYTES)).isEqualTo(ShardFetchSession.MAX_IN_FLIGHT);
    }

    @Test
    void slowLinkHasOneFetchInFlight() {
        connect(30);
        assertThat(run(30, 1, PIECE_BYTES)).isGreaterThan(4);
        run(30, 250, PIECE_BYTES);
        assertThat(run(30, 250, PIECE_BYTES)).isOne();
    }

    @Test
    void nearLeaderDoesNotBecomeDistantByBeingBusy() {
        connect(2);
        for (int i = 0; i < 10; i++)
            probe(50);
        assertThat(pipeline.maxDepth()).isOne();
    }

    @Test
    void eachConnectionMustBeEnabled() {
        connect(30);
        pipeline.reset();
        assertThat(pipeline.maxDepth()).isOne();
    }

    @Test
    void plainFetchIsAlone() {
        connect(30);
        pipeline.sent(false);
        assertThat(pipeline.hasRoom(pipeline.maxDepth())).isFalse();
    }

    @Test
    void onlyAFollowerThatDoesNotSyncWaitsAMomentForItsCommit() {
        connect(0);
        receiveRecords(false);
        assertThat(pipeline.maxDepth()).isOne();
        assertThat(pipeline.awaitsReport()).isTrue();
        clock.advanceMs(1);
        assertThat(pipeline.awaitsReport()).isFalse();

        receiveRecords(true);
        assertThat(pipeline.maxDepth()).isEqualTo(2);
        assertThat(pipeline.awaitsReport()).isFalse();
    }

    @Test
    void distantFollowerThatCatchesUpAwaitsItsSyncForOneRoundTrip() {
        probe(140);
        receiveRecords(true);
        assertThat(pipeline.maxDepth()).isOne();
        assertThat(pipeline.msUntilReport()).isEqualTo(140);
        clock.advanceMs(139);
        assertThat(pipeline.awaitsReport()).isTrue();
        clock.advanceMs(1);
        assertThat(pipeline.awaitsReport()).isFalse();
    }

    private void receiveRecords(boolean isSynced) {
        pipeline.sent(false);
        FetchPipeline.SentFetch fetch = pipeline.answered();
        pipeline.awaitCommit(isSynced);
        pipeline.received(fetch, PIECE_BYTES);
    }

    private void connect(int roundTripMs) {
        pipeline.enable();
        probe(roundTripMs);
    }

    private void probe(int ms) {
        Runnable answered = roundTrip.startProbe();
        clock.advanceMs(ms);
        answered.run();
    }

    /** Fetches responses of one size for ten seconds, and returns the most fetches that were in flight. */
    private int run(int roundTripMs, int transferMs, int bytes) {
        int most = 0;
        boolean mustReport = false;
        for (int ms = 0; ms < 10_000; ms++) {
            clock.advanceMs(1);
            while (!arrivalsMs.isEmpty() && arrivalsMs.getFirst() <= clock.monotonicMs()) {
                arrivalsMs.remove();
                pipeline.received(pipeline.answered(), bytes);
                mustReport = bytes > 0;
            }
            if (pipeline.hasRoom(pipeline.maxDepth())
                    && (pipeline.size() == 0 || mustReport || pipeline.takeExtra())) {
                long earliestMs = clock.monotonicMs() + roundTripMs;
                long linkFreeMs = arrivalsMs.isEmpty() ? earliestMs : arrivalsMs.getLast();
                arrivalsMs.add(Math.max(earliestMs, linkFreeMs) + transferMs);
                pipeline.sent(true);
                mustReport = false;
            }
            most = Math.max(most, pipeline.size());
        }
        return most;
    }
}
