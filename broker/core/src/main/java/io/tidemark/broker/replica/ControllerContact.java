package io.tidemark.broker.replica;

import io.tidemark.common.port.Clock;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Tracks when the controllers last received a request of this broker for certain: the time at which it sent the last
 * request that they have answered. During a long silence it also tracks the followers that still fetch, which tell an
 * outage of the controllers from this broker's isolation. Safe on any thread.
 */
public final class ControllerContact {
    /**
     * The time, in milliseconds, that the cluster may need to elect new leaders after a broker's session has expired.
     * A client that is sent away earlier would find no other leader yet and return.
     */
    static final int TAKE_OVER_MS = 150;

    /** The longest session that slow heartbeats lead to, in milliseconds; the controllers extend none further. */
    static final int MAX_SLOW_SESSION_MS = 9_000;

    /** One heartbeat is in flight at a time, so the last answered one was sent up to two round trips ago. */
    private static final int ROUND_TRIPS_PER_SESSION = 3;

    private final Clock clock;
    private final long expiresAfterNanos;
    private final long halfSessionNanos;
    private final IntSupplier congestionMs;

    /** For each registered broker that has fetched during a long silence, when its next fetch is overdue. */
    private final Map<Integer, Long> fetchOverdueNanos = new ConcurrentHashMap<>();

    /** For each registered broker that has fetched since half of the session was over, when it last did. */
    private final Map<Integer, Long> lastFetchNanos = new ConcurrentHashMap<>();

    /** The partitions led here whose clients were sent away since the last response. */
    private final Set<TopicIdPartition> redirected = ConcurrentHashMap.newKeySet();

    private volatile long lastAnsweredNanos;

    /** The earliest time from which a controller may count this broker's session. */
    private volatile long sessionStartNanos;

    private volatile long slowSessionNanos;
    private volatile boolean hasResponse;

    /**
     * Begins without a response.
     *
     * @param sessionMs the session timeout after which the controllers fence a silent broker
     * @param congestionMs how much longer a running node may be silent on the network as it is now
     */
    public ControllerContact(Clock clock, long sessionMs, IntSupplier congestionMs) {
        this.congestionMs = congestionMs;
        this.clock = clock;
        expiresAfterNanos = TimeUnit.MILLISECONDS.toNanos(sessionMs + TAKE_OVER_MS);
        halfSessionNanos = TimeUnit.MILLISECONDS.toNanos(sessionMs) / 2;
    }

    /**
     * Records a response of the controllers.
     *
     * @param sentNanos when the request was sent, by the monotonic clock
     * @param doubtMs for how long another controller than the responding one may have been active
     */
    public void onResponse(long sentNanos, int doubtMs) {
        // A slow response counts only if its heartbeat was late too, which makes the controllers extend the session.
        long roundTripNanos = hasResponse
                ? Math.min(clock.monotonicNanos() - sentNanos, sentNanos - lastAnsweredNanos)
                : 0;
        slowSessionNanos = Math.min(ROUND_TRIPS_PER_SESSION * roundTripNanos,
                TimeUnit.MILLISECONDS.toNanos(MAX_SLOW_SESSION_MS));
        lastAnsweredNanos = sentNanos;
        sessionStartNanos = sentNanos - TimeUnit.MILLISECONDS.toNanos(doubtMs);
        hasResponse = true;
        fetchOverdueNanos.clear();
        lastFetchNanos.clear();
        redirected.clear();
    }

    /** Records the fetch of a follower, which sends the next one once this has waited for {@code maxWaitMs}. */
    void onFollowerFetch(int brokerId, int maxWaitMs) {
        if (!isSessionHalfOver())
            return;
        lastFetchNanos.put(brokerId, clock.monotonicNanos());
        if (isLongSilent())
            fetchOverdueNanos.merge(brokerId,
                    clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(maxWaitMs) + expiresAfterNanos,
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
        long lastNanos = lastFetchNanos.getOrDefault(brokerId, lastAnsweredNanos + halfSessionNanos);
        long allowedNanos = TimeUnit.MILLISECONDS.toNanos(fetchWaitMs) + halfSessionNanos;
        return clock.monotonicNanos() - lastNanos > allowedNanos && isSessionExpired();
    }

    /** Returns the modifiable set of partitions whose clients were sent away; each response empties it. */
    Set<TopicIdPartition> redirected() {
        return redirected;
    }

    /** Returns whether the session expired so long ago that the followers would have learned of a fencing. */
    boolean isLongSilent() {
        return hasResponse && clock.monotonicNanos() - lastAnsweredNanos > 2 * expiresAfterNanos;
    }

    /**
     * Returns whether they have answered a request that was sent at this time or later; true before their first
     * response.
     *
     * @param sinceMs in milliseconds of the monotonic clock
     */
    boolean hasAnsweredSince(long sinceMs) {
        return !hasResponse || TimeUnit.NANOSECONDS.toMillis(lastAnsweredNanos) >= sinceMs;
    }

    /** Returns for how many milliseconds the controllers have not answered; -1 before their first response. */
    long silentMs() {
        return hasResponse ? TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - lastAnsweredNanos) : -1;
    }

    /** Returns whether half of the time is over after which the controllers may fence this broker. */
    boolean isSessionHalfOver() {
        return hasResponse && clock.monotonicNanos() - lastAnsweredNanos > halfSessionNanos;
    }

    /** As {@link #isSessionHalfOver}, but also while a controller responds that may have been replaced. */
    boolean mayLackElections() {
        return hasResponse && clock.monotonicNanos() - sessionStartNanos > halfSessionNanos;
    }

    /** As {@link #mayLackElections}, but false as long as steadily slow heartbeats explain the delay. */
    boolean mayBeCutOff() {
        return mayLackElections() && clock.monotonicNanos() - sessionStartNanos > slowSessionNanos;
    }

    /** As {@link #silentMs}, but 0 as long as steadily slow heartbeats explain the silence. */
    long unexplainedSilenceMs() {
        return hasResponse && clock.monotonicNanos() - lastAnsweredNanos <= slowSessionNanos ? 0 : silentMs();
    }

    /** Returns whether the controllers may have fenced this broker and elected other leaders by now. */
    public boolean isSessionExpired() {
        long silentNanos = clock.monotonicNanos() - lastAnsweredNanos;
        return hasResponse && silentNanos > Math.max(expiresAfterNanos, slowSessionNanos)
                && silentNanos > expiresAfterNanos + TimeUnit.MILLISECONDS.toNanos(congestionMs());
    }

    int congestionMs() {
        return congestionMs.getAsInt();
    }
}
