package io.tidemark.broker.follow;

import io.tidemark.common.port.Clock;
import io.tidemark.replication.fetch.ShardFetchSession;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The fetches in flight on one connection: a plain one, or up to {@link ShardFetchSession#MAX_IN_FLIGHT} pipelined ones.
 * The leader answers a pipelined fetch at the latest when the next arrives, so they are on the wire, spread over the
 * round trip. Their number follows the load:
 *
 * <pre>
 *   response                         fetches that follow it
 *   records that came promptly       one that acknowledges them, and an extra one in the next gap
 *   other records                    one
 *   records from a congested link    one for every second response
 *   no records                       none, unless it was the last in flight
 * </pre>
 *
 * A follower that syncs its logs pipelines on a short path and in a backlog too, with two fetches: one brings more records
 * while the disk syncs, and the other reports the end of the sync. A plain fetch cannot do the first, and would keep the
 * report back until it has returned. So it waits for the commit, for up to the round trip that it would waste.
 *
 * Owned by the shard.
 */
final class FetchPipeline {
    /** Fetches that are closer together would cost more processor time than the wait that they save is worth. */
    private static final long MIN_GAP_NANOS = 4_000_000;

    /** A response of this size shows a backlog, which large fetches copy with less delay for other topics. */
    static final int BACKLOG_BYTES = FetchSizer.MIN_BYTES / 2;

    /** How long a plain fetch waits for a commit on a short path. That is enough for one to the page cache. */
    private static final long MIN_REPORT_WAIT_NANOS = 1_000_000;

    private static final int DEPTH_FOR_SYNCS = 2;
    private static final long PAUSE_MS = 5_000;
    private static final long NANOS_PER_MS = 1_000_000;

    record SentFetch(long number, long sentNanos, boolean isPipelined) {}

    private final RoundTripTime roundTrip;
    private final Clock clock;
    private final Deque<SentFetch> inFlight = new ArrayDeque<>();
    private long nextNumber;
    private long pausedUntilMs = Long.MIN_VALUE;
    private long backlogUntilMs = Long.MIN_VALUE;
    private long syncsUntilMs = Long.MIN_VALUE;
    private long reportDueNanos = Long.MIN_VALUE;
    private int extraFetches;
    private boolean isEnabled;
    private boolean hadRecords;
    /** Whether the response that is being applied has started a commit. */
    private boolean hasCommit;

    /** Whether no fetch replaces the one that was answered last. */
    private boolean isShrinking;

    FetchPipeline(RoundTripTime roundTrip, Clock clock) {
        this.roundTrip = roundTrip;
        this.clock = clock;
    }

    // ---- whether to pipeline

    /** Called when the leader has opened a session on a connection that may pipeline. */
    void enable() {
        isEnabled = true;
    }

    /** Returns to plain fetches for a while. */
    void pause() {
        pausedUntilMs = clock.monotonicMs() + PAUSE_MS;
    }

    /** Called when a response has records that the follower reports only after a commit. */
    void awaitCommit(boolean isSynced) {
        hasCommit = true;
        if (isSynced)
            syncsUntilMs = clock.monotonicMs() + PAUSE_MS;
    }

    /** Returns whether records come from a leader that has not proved to be near. */
    boolean needsRoundTripTime() {
        return isEnabled && hadRecords && (roundTrip.shortestNanos() == 0 || gapsPerRoundTrip() > 1);
    }

    /** Returns how many fetches may be in flight; with 1 they are plain. */
    int maxDepth() {
        if (!isEnabled || clock.monotonicMs() < pausedUntilMs)
            return 1;
        if (isSpread())
            return gapsPerRoundTrip();
        return isSyncing() ? DEPTH_FOR_SYNCS : 1;
    }

    private boolean isSyncing() {
        return clock.monotonicMs() < syncsUntilMs;
    }

    /** Returns whether small fetches are spread over a long round trip. */
    boolean isSpread() {
        return gapsPerRoundTrip() > 1 && clock.monotonicMs() >= backlogUntilMs;
    }

    private int gapsPerRoundTrip() {
        return Math.clamp(roundTrip.shortestNanos() / MIN_GAP_NANOS, 1, ShardFetchSession.MAX_IN_FLIGHT);
    }

    private long gapNanos() {
        return roundTrip.shortestNanos() / gapsPerRoundTrip();
    }

    // ---- requests

    int size() {
        return inFlight.size();
    }

    long nextNumber() {
        return nextNumber;
    }

    /** Returns whether a fetch may be sent. A plain one is always alone. */
    boolean hasRoom(int depth) {
        return inFlight.isEmpty() || (inFlight.getLast().isPipelined() && size() < depth && !isShrinking);
    }

    /** Returns whether a fetch without a new position should still wait for one. */
    boolean awaitsReport() {
        return inFlight.isEmpty() && clock.monotonicNanos() < reportDueNanos;
    }

    /** Returns the rest of the wait for a new position. */
    long msUntilReport() {
        return msUntil(reportDueNanos);
    }

    /** An extra fetch never takes the last place from one that reports the end of a sync. */
    boolean wantsExtra() {
        return extraFetches > 0 && !inFlight.isEmpty() && (!isSyncing() || size() + 1 < gapsPerRoundTrip());
    }

    /** Returns the rest of the gap after the last fetch; {@link #wantsExtra} must be true. */
    long msUntilExtra() {
        return msUntil(inFlight.getLast().sentNanos() + gapNanos());
    }

    private long msUntil(long dueNanos) {
        return Math.max(0, Math.ceilDiv(dueNanos - clock.monotonicNanos(), NANOS_PER_MS));
    }

    /** Returns whether an extra fetch is due, which the caller then sends. */
    boolean takeExtra() {
        boolean isDue = wantsExtra() && msUntilExtra() == 0;
        if (isDue)
            extraFetches--;
        return isDue;
    }

    void sent(boolean isPipelined) {
        inFlight.add(new SentFetch(nextNumber++, clock.monotonicNanos(), isPipelined));
    }

    // ---- responses

    /** Removes and returns the oldest fetch. */
    SentFetch answered() {
        return inFlight.remove();
    }

    /** Adapts the number of fetches to the response that was {@link #answered} last. */
    void received(SentFetch fetch, int recordBytes) {
        if (recordBytes >= BACKLOG_BYTES)
            backlogUntilMs = clock.monotonicMs() + PAUSE_MS;
        hadRecords = recordBytes > 0;
        reportDueNanos = hasCommit && maxDepth() == 1
                ? clock.monotonicNanos() + Math.max(MIN_REPORT_WAIT_NANOS, roundTrip.shortestNanos())
                : Long.MIN_VALUE;
        hasCommit = false;
        boolean isCongested = isCongested();
        isShrinking = isCongested && !isShrinking;
        if (isCongested || !fetch.isPipelined() || !isSpread())
            extraFetches = 0;
        else if (hadRecords && isPrompt(fetch, recordBytes))
            extraFetches = Math.min(extraFetches + 1, gapsPerRoundTrip());
    }

    /** A response that waited for records left when the next fetch arrived, so only that one's age shows a queue. */
    private boolean isCongested() {
        return !inFlight.isEmpty() && ageNanos(inFlight.getFirst()) > targetNanos();
    }

    /** A small response that takes longer has waited for its records, so there are enough fetches. */
    private boolean isPrompt(SentFetch fetch, int recordBytes) {
        return ageNanos(fetch) < (recordBytes >= FetchSettings.HIGH_THROUGHPUT_BYTES ? targetNanos()
                : roundTrip.recentNanos() + gapNanos());
    }

    private long targetNanos() {
        return FetchSizer.targetNanos(roundTrip.shortestNanos());
    }

    private long ageNanos(SentFetch fetch) {
        return clock.monotonicNanos() - fetch.sentNanos();
    }

    /** Called when the connection has closed. The next one may reach another release. */
    void reset() {
        inFlight.clear();
        extraFetches = 0;
        reportDueNanos = Long.MIN_VALUE;
        isEnabled = false;
        isShrinking = false;
    }
}
