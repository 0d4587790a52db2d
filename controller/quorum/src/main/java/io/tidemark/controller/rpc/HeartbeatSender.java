package io.tidemark.controller.rpc;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.tidemark.controller.call.SignOfLife;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Sends heartbeats to a leader's followers, more often than JRaft does. One of JRaft's own heartbeats wakes up nine
 * threads, including its response; one of these wakes up a single thread on each side. A follower is sent heartbeats
 * only for some time after its last response to JRaft, so that a leader whose JRaft hangs falls silent. Has no timer
 * while this node is not the leader. Safe on any thread; sends on the event loop.
 */
final class HeartbeatSender {
    private record FollowerState(long term, long lastResponseNanos) {}

    private final EventLoop eventLoop;
    private final RaftNodeOptions.HeartbeatSettings heartbeatSettings;
    private final Map<PeerConnection, FollowerState> followers = new ConcurrentHashMap<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();

    HeartbeatSender(EventLoop eventLoop, RaftNodeOptions.HeartbeatSettings heartbeatSettings) {
        this.eventLoop = eventLoop;
        this.heartbeatSettings = heartbeatSettings;
    }

    /** Called when a follower has responded to JRaft in a term. */
    void onAnswer(PeerConnection follower, long term) {
        followers.put(follower, new FollowerState(term, eventLoop.ticker().nanoTime()));
        schedule();
    }

    private void schedule() {
        if (!scheduled.compareAndSet(false, true))
            return;
        try {
            ScheduledFuture<?> _ = eventLoop.schedule(this::send, heartbeatSettings.intervalMs(),
                    TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException ended) {
            followers.clear();
        }
    }

    private void send() {
        boolean leads = heartbeatSettings.isLeader().getAsBoolean();
        long now = eventLoop.ticker().nanoTime();
        int leaseMs = heartbeatSettings.leaseMs().getAsInt();
        followers.values().removeIf(each -> !leads || msSinceResponse(each, now) > leaseMs);
        followers.forEach((connection, follower) -> {
            // A follower that has just received JRaft's own heartbeat does not need this one.
            if (msSinceResponse(follower, now) >= heartbeatSettings.intervalMs() / 2)
                connection.sendOneWay(SignOfLife.newBuilder().setTerm(follower.term).build());
        });
        scheduled.set(false);
        if (!followers.isEmpty())
            schedule();
    }

    private static long msSinceResponse(FollowerState follower, long now) {
        return TimeUnit.NANOSECONDS.toMillis(now - follower.lastResponseNanos);
    }
}
