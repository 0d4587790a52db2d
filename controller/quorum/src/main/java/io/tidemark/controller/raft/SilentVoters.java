package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.Replicator.ReplicatorStateListener;
import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.common.config.Voter;
import io.tidemark.common.port.Clock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs which voters the active controller cannot reach: once when a voter has not responded for {@link #SILENT_MS},
 * and once when it responds again. JRaft would log it every other second. Called on any thread.
 */
final class SilentVoters implements ReplicatorStateListener {
    /** Long enough for a lost heartbeat or a busy machine; in milliseconds. */
    static final int SILENT_MS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(SilentVoters.class);

    private final Clock clock;
    private final UnaryOperator<Voter> addresses;
    private final Map<PeerId, Silence> silences = new ConcurrentHashMap<>();

    private record Silence(long sinceNanos, boolean logged) {}

    /** @param addresses returns the address of the voter with a name */
    SilentVoters(Clock clock, UnaryOperator<Voter> addresses) {
        this.addresses = addresses;
        this.clock = clock;
    }

    @Override
    public void onCreated(PeerId peer) {}

    /** Called when a request to a voter has failed; JRaft makes four attempts per second. */
    @Override
    public void onError(PeerId peer, Status status) {
        long nowNanos = clock.monotonicNanos();
        silences.compute(peer, (_, previous) -> {
            Silence silence = previous == null ? new Silence(nowNanos, false) : previous;
            if (silence.logged || msBetween(silence.sinceNanos, nowNanos) < SILENT_MS)
                return silence;
            LOG.warn("{} is not responding", name(peer));
            return new Silence(silence.sinceNanos, true);
        });
    }

    void onResponse(PeerId peer) {
        Silence ended = silences.remove(peer);
        if (ended != null && ended.logged)
            LOG.info("{} is responding again after {} ms", name(peer),
                    msBetween(ended.sinceNanos, clock.monotonicNanos()));
    }

    /** Called when this node is no longer the leader, or the voter was removed. */
    @Override
    public void onDestroyed(PeerId peer) {
        silences.remove(peer);
    }

    private static long msBetween(long fromNanos, long toNanos) {
        return TimeUnit.NANOSECONDS.toMillis(toNanos - fromNanos);
    }

    private String name(PeerId peer) {
        Voter voter = addresses.apply(RaftSettings.voter(peer));
        return "Controller " + voter.nodeId() + " at " + voter.host() + ":" + voter.port();
    }
}
