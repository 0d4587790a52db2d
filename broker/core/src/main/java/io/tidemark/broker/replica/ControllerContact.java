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
 * A broker that is cut off or was paused cannot see that it has been replaced. All it knows is when it sent the last
 * heartbeat that a controller has answered, and this class derives the {@link ContactState} from that. During a silence it
 * also tracks the followers' fetches, which tell an outage of the controllers from this broker's isolation. Safe on any
 * thread.
 */
public final class ControllerContact {
    /** How long a broker tries to find out whether it still leads before it answers from what it has. */
    static final int FIND_OUT_MS = 1_000;

    /** What another broker's fetches say about this one while the controllers are silent. */
    enum FollowerSign {
        /** The session has expired, and the next fetch is late by half a session. */
        LOST,
        /** It may still fetch only because it has not learned of a successor yet. */
        OPEN,
        /** It has fetched when it would have known of a successor, and its next fetch is not late. */
        FOLLOWING
    }

    /** The last heartbeat that was answered, and when it was sent. */
    private record Confirmation(long sentNanos, LeaseTerms terms) {}

    /** @param dueNanos when the follower sends its next fetch at the latest */
    private record FetchInSilence(long dueNanos, ContactState state) {}

    private final Clock clock;
    private final Allowance allowance;
    /** The latest fetch of each registered broker, if that arrived more than half a session after the confirmation. */
    private final Map<Integer, FetchInSilence> fetches = new ConcurrentHashMap<>();
    /** The partitions led here whose clients were sent away since the last response. */
    private final Set<TopicIdPartition> redirected = ConcurrentHashMap.newKeySet();
    /** Null before the first response. The broker then counts as {@link ContactState#LEASED}. */
    private volatile @Nullable Confirmation last;
    private volatile long expiryNoticedNanos = Long.MIN_VALUE;

    public ControllerContact(Clock clock, Allowance allowance) {
        this.clock = clock;
        this.allowance = allowance;
    }

    /** Records the response to a heartbeat that was sent at a time of the monotonic clock. */
    public void onResponse(long sentNanos, LeaseTerms terms) {
        Confirmation before = last;
        last = new Confirmation(sentNanos, terms);
        // A slow response counts only if its heartbeat was late too, which the controller has noticed as well.
        if (before != null)
            allowance.onHeartbeat(Math.min(msSince(sentNanos), msSince(before.sentNanos) - msSince(sentNanos))
                    - LeaseTerms.longestIntervalMs(terms.sessionMs()));
        fetches.clear();
        redirected.clear();
    }

    private long msSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - nanos);
    }

    LeaseTerms terms() {
        Confirmation known = last;
        return known == null ? LeaseTerms.NONE : known.terms;
    }

    int allowanceMs() {
        return allowance.ms();
    }

    // ---- the controllers

    ContactState state() {
        Confirmation known = last;
        if (known == null)
            return ContactState.LEASED;
        long silentMs = msSince(known.sentNanos);
        // Requests ask for the state, and the allowance is too costly to compute for each.
        return ContactState.after(silentMs, known.terms, known.terms.covers(silentMs) ? 0 : allowance.ms());
    }

    /**
     * Returns whether no controller can have replaced a leader of this broker without its image showing that.
     *
     * @param metadataOffset the end offset of that image
     * @param delayMs the leader's {@code leader.failover.delay.ms}
     */
    boolean holdsLease(long metadataOffset, int delayMs) {
        Confirmation known = last;
        return known == null || (known.terms.covers(msSince(known.sentNanos) - delayMs)
                && metadataOffset >= known.terms.metadataOffset());
    }

    /** Returns when the last answered heartbeat was sent, by the monotonic clock; without one, the end of time. */
    long confirmedMs() {
        Confirmation known = last;
        return known == null ? Long.MAX_VALUE : TimeUnit.NANOSECONDS.toMillis(known.sentNanos);
    }

    /** Returns for how many milliseconds the controllers have not answered; -1 before their first response. */
    long silentMs() {
        Confirmation known = last;
        return known == null ? -1 : msSince(known.sentNanos);
    }

    /** As {@link #silentMs}, but 0 as long as the session and the allowance cover the silence. */
    long unexplainedSilenceMs() {
        long silentMs = silentMs();
        return silentMs > (long) terms().sessionMs() + allowanceMs() ? silentMs : Math.min(silentMs, 0);
    }

    /**
     * A broker that was paused beyond its session has only now begun to ask the controllers, and their response may be
     * about to arrive. So the time to find out begins with the first call of this method after each expiry.
     */
    void beginToFindOut() {
        Confirmation known = last;
        if (known != null && expiryNoticedNanos < known.sentNanos && state().isAtLeast(ContactState.EXPIRED))
            expiryNoticedNanos = clock.monotonicNanos();
    }

    /** Returns whether the session has expired, and the time that {@link #beginToFindOut} has begun is not over. */
    boolean isFindingOut() {
        return expiryNoticedNanos != Long.MIN_VALUE && msSince(expiryNoticedNanos) < FIND_OUT_MS
                && state().isAtLeast(ContactState.EXPIRED);
    }

    // ---- the followers during a silence

    /** Records the fetch of a follower, which sends the next one once this has waited for {@code maxWaitMs}. */
    void onFollowerFetch(int brokerId, int maxWaitMs) {
        if (silentMs() <= terms().leaseMs())
            return;
        long dueNanos = clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(maxWaitMs);
        fetches.merge(brokerId, new FetchInSilence(dueNanos, state()),
                (earlier, later) -> new FetchInSilence(Math.max(earlier.dueNanos, dueNanos), later.state));
    }

    /** @param fetchWaitMs how long the fetch of an idle follower waits; it counts for one that has sent none in the silence */
    FollowerSign signOf(int brokerId, int fetchWaitMs) {
        if (!state().isAtLeast(ContactState.EXPIRED))
            return FollowerSign.OPEN;
        FetchInSilence fetch = fetches.get(brokerId);
        long halfSessionMs = terms().leaseMs();
        long lateMs = fetch == null ? silentMs() - halfSessionMs - fetchWaitMs : msSince(fetch.dueNanos);
        if (lateMs > halfSessionMs)
            return FollowerSign.LOST;
        return fetch != null && fetch.state == ContactState.LONG_SILENT ? FollowerSign.FOLLOWING
                : FollowerSign.OPEN;
    }

    /** Returns the modifiable set of partitions whose clients were sent away; each response empties it. */
    Set<TopicIdPartition> redirected() {
        return redirected;
    }
}
