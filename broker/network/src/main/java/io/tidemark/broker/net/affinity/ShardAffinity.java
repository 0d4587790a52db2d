package io.tidemark.broker.net.affinity;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.EventLoopShard;
import io.tidemark.common.task.Backoff;
import org.jspecify.annotations.Nullable;

/**
 * Finds the shard that gets more than two thirds of a connection's requests, by a running majority vote, and decides
 * when the connection moves there. Owned by the connection's shard.
 */
public final class ShardAffinity {

    /** The lead that a shard needs, and the number of votes between two decisions. */
    static final int DECIDING_VOTES = 16;
    /** The shortest time between two moves. */
    static final long MIN_STAY_MS = 1_000;
    /**
     * The same after a retreat: the overloaded shard may look idle only because the connection has left. It doubles with
     * each retreat.
     */
    static final int FIRST_RETREAT_MS = 7_500;
    static final int MAX_RETREAT_MS = 60_000;
    private static final int MAX_LEAD = 2 * DECIDING_VOTES;

    private final EventLoopShard firstHost;
    private final MovePolicy policy;
    private final Clock clock;
    private EventLoopShard host;
    private Shard favourite;
    private int lead;
    private int votes;
    private int retreats;
    private long stayUntilMs = Long.MIN_VALUE;

    public ShardAffinity(EventLoopShard firstHost, MovePolicy policy, Clock clock) {
        this.firstHost = firstHost;
        this.policy = policy;
        this.clock = clock;
        host = firstHost;
        favourite = firstHost;
    }

    /** Counts a shard that has a part in a request, and returns where the connection should move now, if anywhere. */
    public @Nullable EventLoopShard vote(Shard used, boolean isBroker) {
        if (lead == 0)
            favourite = used;
        lead = Math.clamp(used.equals(favourite) ? lead + 1L : lead - 2L, 0, MAX_LEAD);
        return ++votes % DECIDING_VOTES == 0 ? decide(isBroker) : null;
    }

    private @Nullable EventLoopShard decide(boolean isBroker) {
        long nowMs = clock.monotonicMs();
        if (nowMs < stayUntilMs)
            return null;
        if (policy.isOverloaded(host, firstHost))
            return firstHost;
        if (lead < DECIDING_VOTES || !(favourite instanceof EventLoopShard target) || target.equals(host))
            return null;
        boolean isAdmitted = isBroker ? !policy.isOverloaded(target, host)
                : policy.tryAdmit(host, target, nowMs);
        return isAdmitted ? target : null;
    }

    /** Ignores the votes until {@link #onMoved}, for a connection that has yet to reach its first host. */
    public void stayUntilMoved() {
        stayUntilMs = Long.MAX_VALUE;
    }

    public void onMoved(EventLoopShard newHost) {
        stayUntilMs = clock.monotonicMs() + (policy.isOverloaded(host, newHost)
                ? Backoff.doubledMs(FIRST_RETREAT_MS, MAX_RETREAT_MS, retreats++) : MIN_STAY_MS);
        host = newHost;
    }
}
