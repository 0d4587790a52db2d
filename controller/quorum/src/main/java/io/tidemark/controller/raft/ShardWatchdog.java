package io.tidemark.controller.raft;

import io.tidemark.common.port.Shard;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a leader whose shard hangs give up its leadership. If the network has a thread of its own, raft would send
 * heartbeats forever while no decision is made; if it shares the shard's thread, as in a node, the missing heartbeats
 * end the leadership sooner. A probe is a task of the shard; after several probes in a row that did not run,
 * leadership is transferred. Probes are counted instead of time, so that a pause of the whole process is not mistaken
 * for a hanging shard.
 */
final class ShardWatchdog {
    private static final int PROBE_MS = 1_000;

    /** The interval at which a follower checks whether it has become the leader, in milliseconds. */
    private static final int LEADER_CHECK_MS = 2_000;

    /** The number of probes in a row that may be missed on a machine that is not slow. */
    private static final int MAX_MISSED = 2;

    private static final Logger LOG = LoggerFactory.getLogger(ShardWatchdog.class);

    private final Shard shard;
    private final Executor workers;
    private final Resignation resignation;
    private final QuorumSlowness slowness;
    private final AtomicBoolean completed = new AtomicBoolean(true);
    private int missed;
    private volatile @Nullable ScheduledFuture<?> timer;
    private volatile boolean stopped;

    ShardWatchdog(Shard shard, Executor workers, Resignation resignation, QuorumSlowness slowness) {
        this.shard = shard;
        this.workers = workers;
        this.resignation = resignation;
        this.slowness = slowness;
    }

    void start() {
        boolean leads = resignation.isLeader();
        timer = SharedRaftTimers.scheduler().schedule(leads ? this::probeAndSchedule : this::start,
                leads ? PROBE_MS : LEADER_CHECK_MS, TimeUnit.MILLISECONDS);
        if (stopped)
            stop();
    }

    void stop() {
        stopped = true;
        ScheduledFuture<?> pending = timer;
        if (pending != null)
            pending.cancel(false);
    }

    /** Runs on the timer's thread, one call at a time. */
    private void probeAndSchedule() {
        probe();
        start();
    }

    private void probe() {
        try {
            if (completed.getAndSet(false)) {
                missed = 0;
                shard.execute(() -> completed.set(true));
            } else if (++missed >= MAX_MISSED + slowness.measuredExtensionMs() / PROBE_MS) {
                leave();
                missed = 0;
            }
        } catch (RejectedExecutionException e) {
            LOG.debug("Failed to probe the controller's shard: {}", e.getMessage());
        }
    }

    private void leave() {
        if (!resignation.isLeader())
            return;
        LOG.warn("The controller's shard has been unresponsive for {} ms; transferring leadership",
                PROBE_MS * (missed + 1));
        workers.execute(resignation::resign);
    }
}
