package io.tidemark.broker.replica;

import io.tidemark.common.peer.Allowance;
import io.tidemark.common.port.Clock;
import io.tidemark.controller.call.LeaseTerms;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/**
 * Tracks when the controllers last received a request of this broker for certain: the time at which it sent the last
 * request that they have answered. That gives the broker's lease. During a long silence it also tracks the followers that
 * still fetch, which tell an outage of the controllers from this broker's isolation. Safe on any thread.
 */
public final class ControllerContact {
    /**
     * The time, in milliseconds, that the cluster may need to elect new leaders after a broker's session has expired.
     * A client that is sent away earlier would find no other leader yet and return.
     */
    static final int TAKE_OVER_MS = 150;
    /** How long a broker tries to find out whether it still leads before it answers from what it has. */
    static final int FIND_OUT_MS = 1_000;

    /** The last heartbeat that was answered, and when it was sent. */
    private record Confirmation(long sentNanos, LeaseTerms terms) {}

    private final Clock clock;
    private final long configuredSessionMs;
    private final Allowance allowance;
    /** For each registered broker that has fetched during a long silence, when its next fetch is overdue. */
    private final Map<Integer, Long> fetchOverdueNanos = new ConcurrentHashMap<>();
    /** For each registered broker that has fetched since half of the session was over, when it last did. */
    private final Map<Integer, Long> lastFetchNanos = new ConcurrentHashMap<>();
    /** The partitions led here whose clients were sent away since the last response. */
    private final Set<TopicIdPartition> redirected = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Confirmation last;
    private volatile long expiryNoticedNanos = Long.MIN_VALUE;

    /**
     * Begins without a response.
     *
     * @param sessionMs this node's {@code broker.session.timeout.ms}, which counts if the controllers do not tell theirs
     */
    public ControllerContact(Clock clock, long sessionMs, Allowance allowance) {
        this.clock = clock;
        this.allowance = allowance;
        configuredSessionMs = sessionMs;
    }

    /** Records the response to a heartbeat that was sent at a time of the monotonic clock. */
    public void onResponse(long sentNanos, LeaseTerms terms) {
        Confirmation before = last;
        last = new Confirmation(sentNanos, terms);
        // A slow response counts only if its heartbeat was late too, which the controller has noticed as well.
        if (before != null)
            allowance.onHeartbeat(Math.min(msSince(sentNanos), msSince(before.sentNanos) - msSince(sentNanos))
                    - LeaseTerms.longestIntervalMs((int) sessionMs()));
        fetchOverdueNanos.clear();
        lastFetchNanos.clear();
        redirected.clear();
    }

    private long msSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - nanos);
    }

    LeaseTerms terms() {
        Confirmation known = last;
        return known == null ? LeaseTerms.NONE : known.terms;
    }

    private long sessionMs() {
        int toldMs = terms().sessionMs();
        return toldMs == LeaseTerms.UNKNOWN ? configuredSessionMs : toldMs;
    }

    int allowanceMs() {
        return allowance.ms();
    }

    // ---- the lease

    /**
     * Returns whether no controller can have replaced a leader of this broker without its image showing that. A newly
     * elected controller gives every broker at least half a session.
     *
     * @param metadataOffset the end offset of that image
     * @param delayMs the leader's {@code leader.failover.delay.ms}
     */
    boolean holdsLease(long metadataOffset, int delayMs) {
        Confirmation known = last;
        return known == null || (msSince(known.sentNanos) + known.terms.doubtMs() <= leaseMs() + delayMs
                && metadataOffset >= known.terms.metadataOffset());
    }

    long leaseMs() {
        return sessionMs() / 2;
    }

    /** Returns whether half of the time is over after which any controller may fence this broker. */
    boolean mayLackElections() {
        return !holdsLease(Long.MAX_VALUE, 0);
    }

    /** As {@link #mayLackElections}, but false as long as the allowance explains the delay. */
    boolean mayBeCutOff() {
        return !holdsLease(Long.MAX_VALUE, allowanceMs());
    }

    /** Returns after how long a silence the controllers have elected other leaders. */
    long replacedAfterMs() {
        return sessionMs() + TAKE_OVER_MS + allowanceMs();
    }

    /** Returns whether the controllers may have fenced this broker and elected other leaders by now. */
    public boolean isSessionExpired() {
        long silentMs = silentMs();
        return silentMs > sessionMs() && silentMs > replacedAfterMs();
    }

    /**
     * Returns whether the session has expired, and a response may be just about to arrive. That time counts from the first
     * call, since a broker that was paused has only now begun to ask.
     */
    boolean isFindingOut() {
        Confirmation known = last;
        if (known == null || !isSessionExpired())
            return false;
        if (expiryNoticedNanos < known.sentNanos)
            expiryNoticedNanos = clock.monotonicNanos();
        return msSince(expiryNoticedNanos) < FIND_OUT_MS;
    }

    /**
     * Returns whether they have answered a request that was sent at this time or later; true before their first
     * response.
     *
     * @param sinceMs in milliseconds of the monotonic clock
     */
    boolean hasAnsweredSince(long sinceMs) {
        Confirmation known = last;
        return known == null || TimeUnit.NANOSECONDS.toMillis(known.sentNanos) >= sinceMs;
    }

    /** Returns for how many milliseconds the controllers have not answered; -1 before their first response. */
    long silentMs() {
        Confirmation known = last;
        return known == null ? -1 : msSince(known.sentNanos);
    }

    /** As {@link #silentMs}, but 0 as long as the session and the allowance cover the silence. */
    long unexplainedSilenceMs() {
        long silentMs = silentMs();
        return silentMs > sessionMs() + allowanceMs() ? silentMs : Math.min(silentMs, 0);
    }

    // ---- the followers during a silence

    /** Records the fetch of a follower, which sends the next one once this has waited for {@code maxWaitMs}. */
    void onFollowerFetch(int brokerId, int maxWaitMs) {
        if (silentMs() <= sessionMs() / 2)
            return;
        lastFetchNanos.put(brokerId, clock.monotonicNanos());
        if (isLongSilent())
            fetchOverdueNanos.merge(brokerId,
                    clock.monotonicNanos()
                            + TimeUnit.MILLISECONDS.toNanos(maxWaitMs + sessionMs() + TAKE_OVER_MS),
                    Math::max);
    }

    /** Returns whether a broker has kept fetching from this one during a {@linkplain #isLongSilent long silence}. */
    boolean isStillFollowedBy(int brokerId) {
        Long overdueNanos = fetchOverdueNanos.get(brokerId);
        return overdueNanos != null && clock.monotonicNanos() < overdueNanos;
    }

    /**
     * Returns whether the session has expired, and a follower's next fetch is late by half a session.
     *
     * @param fetchWaitMs how long the fetch of an idle follower waits
     */
    boolean hasLostFollower(int brokerId, int fetchWaitMs) {
        Long fetchedNanos = lastFetchNanos.get(brokerId);
        long absentMs = fetchedNanos == null ? silentMs() - sessionMs() / 2 : msSince(fetchedNanos);
        return absentMs > fetchWaitMs + sessionMs() / 2 && isSessionExpired();
    }

    /** Returns the modifiable set of partitions whose clients were sent away; each response empties it. */
    Set<TopicIdPartition> redirected() {
        return redirected;
    }

    /** Returns whether the session expired so long ago that the followers would have learned of a fencing. */
    boolean isLongSilent() {
        return silentMs() > 2 * (sessionMs() + TAKE_OVER_MS);
    }
}
