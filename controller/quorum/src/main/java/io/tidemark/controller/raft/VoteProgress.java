package io.tidemark.controller.raft;

import io.tidemark.common.peer.DelayAllowance;
import io.tidemark.common.port.Clock;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Tracks the steps of an election that wait for a disk: this node writes its term and vote, handles a request for its
 * vote, or awaits the vote of a live peer. While one is under way, the node neither gives up its election nor supports
 * another. That needs no earlier measurement, so it also holds for disks that became slow while the quorum was idle.
 * Afterwards the other voters get the time that these steps took. Safe on any thread.
 */
final class VoteProgress {
    /** The minimum timeout of a request for a vote, in milliseconds; the voter syncs twice before it responds. */
    static final int MIN_RESPONSE_TIMEOUT_MS = 5_000;

    /** The maximum extension of that timeout, in milliseconds. */
    static final int MAX_ALLOWANCE_MS = 60_000;

    /** The longest wait without a step under way, in milliseconds: a slow step may have been a stall that is over. */
    static final int MAX_PATIENCE_MS = 5_000;

    private static final int HALF_LIFE_MS = 30_000;
    private static final long NEVER = Long.MIN_VALUE;

    /** A request for a vote or pre-vote that has no response yet. */
    record SentRequest(String voter, boolean isPreVote, long sentNanos) {}

    private final Clock clock;
    private final int responseTimeoutMs;
    private final DelayAllowance stepTimes;
    private final AtomicInteger localSteps = new AtomicInteger();

    /** Bounded by the number of unanswered calls that the connections allow. */
    private final Set<SentRequest> unanswered = ConcurrentHashMap.newKeySet();

    private volatile long lastStepEndMs = NEVER;

    VoteProgress(Clock clock, RaftSettings.Elections elections) {
        this.clock = clock;
        responseTimeoutMs = Math.max(MIN_RESPONSE_TIMEOUT_MS, elections.voteTimeoutMs());
        stepTimes = new DelayAllowance(clock, MAX_ALLOWANCE_MS, HALF_LIFE_MS);
    }

    /** Begins a step on this node, and returns what ends it. */
    Runnable beginLocalStep() {
        long startNanos = clock.monotonicNanos();
        localSteps.incrementAndGet();
        return () -> {
            endStep(startNanos);
            localSteps.decrementAndGet();
        };
    }

    private void endStep(long startNanos) {
        stepTimes.observe(TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - startNanos));
        lastStepEndMs = clock.monotonicMs();
    }

    SentRequest onSent(String voter, boolean isPreVote) {
        SentRequest request = new SentRequest(voter, isPreVote, clock.monotonicNanos());
        unanswered.add(request);
        return request;
    }

    /**
     * Called when a request has got its response or has failed. A timeout is measured like a response, so the next
     * request gets longer. After a refusal the vote may be split, and no more votes are awaited.
     */
    void onEnded(SentRequest request, boolean isRefused) {
        if (unanswered.contains(request) && isAwaited(request)) {
            endStep(request.sentNanos());
            if (isRefused)
                unanswered.removeIf(each -> !each.isPreVote());
        }
        unanswered.remove(request);
    }

    /** A voter that has not even answered the pre-vote, such as a leader that hangs, is not waited for. */
    private boolean isAwaited(SentRequest request) {
        return unanswered.stream()
                .noneMatch(each -> each.isPreVote() && each.voter().equals(request.voter()));
    }

    /** Called when there is a leader, which may be this node. */
    void onDecided() {
        unanswered.clear();
        lastStepEndMs = NEVER;
    }

    boolean isUnderWay() {
        return localSteps.get() > 0 || unanswered.stream().anyMatch(this::isAwaited);
    }

    /** How much is left of a wait that begins at the end of the last step, in milliseconds. */
    long remainingMs(long waitMs) {
        long endMs = lastStepEndMs;
        return endMs == NEVER ? 0 : Math.max(0, waitMs - (clock.monotonicMs() - endMs));
    }

    /** The time that another voter may need for a step, in milliseconds. */
    int patienceMs() {
        return Math.min(MAX_PATIENCE_MS, stepTimes.allowanceMs());
    }

    /** The timeout of a request for a vote or pre-vote, in milliseconds. */
    long responseTimeoutMs() {
        return (long) responseTimeoutMs + stepTimes.allowanceMs();
    }
}
