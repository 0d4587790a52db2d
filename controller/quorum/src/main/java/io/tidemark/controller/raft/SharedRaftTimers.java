package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.core.Scheduler;
import com.alipay.sofa.jraft.entity.NodeId;
import com.alipay.sofa.jraft.util.NamedThreadFactory;
import com.alipay.sofa.jraft.util.SPI;
import com.alipay.sofa.jraft.util.Utils;
import com.alipay.sofa.jraft.util.timer.RaftTimerFactory;
import com.alipay.sofa.jraft.util.timer.Timeout;
import com.alipay.sofa.jraft.util.timer.Timer;
import com.alipay.sofa.jraft.util.timer.TimerTask;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs all of JRaft's timers on the same two threads of the JVM. By default JRaft has one thread for each of a node's
 * four timers, each of which wakes up a thousand times a second even when idle. One thread is for elections, which may
 * block it until a peer turns out not to respond; the other one is for heartbeats, which must not wait for that. The
 * threads live as long as the process. Safe on any thread.
 */
@SPI(priority = 10)
public final class SharedRaftTimers implements RaftTimerFactory {
    private static final Logger LOG = LoggerFactory.getLogger(SharedRaftTimers.class);

    /** The prefixes of the timers' names in JRaft, followed by the node's name. */
    private static final String ELECTION = "JRaft-ElectionTimer-";

    private static final String VOTE = "JRaft-VoteTimer-";
    private static final String STEP_DOWN = "JRaft-StepDownTimer-";

    private static final ConcurrentMap<String, ElectionTimers> ELECTIONS = new ConcurrentHashMap<>();

    /** Created when the first timer is requested. */
    private static final class Shared {
        static final Scheduler SCHEDULER = new CoalescingScheduler(thread("raft-pulse-"),
                Utils::monotonicMs);
        static final Timer TIMER = new SharedTimer(thread("raft-timer-"));

        /** A plain executor: JRaft's own pool measures each task, which costs more than most of the tasks. */
        private static ScheduledExecutorService thread(String name) {
            ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1,
                    new NamedThreadFactory(name, true));
            executor.setRemoveOnCancelPolicy(true);
            return executor;
        }
    }

    /** The scheduler that all nodes share. */
    static Scheduler scheduler() {
        return Shared.SCHEDULER;
    }

    /** The timer that all nodes share. */
    static Timer timer() {
        return Shared.TIMER;
    }

    /** A timer on a thread that is also used for other tasks. */
    static Timer timerOn(ScheduledExecutorService thread) {
        return new SharedTimer(thread);
    }

    /** Registers a node's election timers; to be called before the node is started. */
    static void register(NodeId node, ElectionTimers elections) {
        ELECTIONS.put(node.toString(), elections);
    }

    /** Removes the timers of a node that has stopped. */
    static void unregister(NodeId node) {
        ELECTIONS.remove(node.toString());
    }

    @Override
    public Timer getElectionTimer(boolean shared, String name) {
        ElectionTimers known = elections(name, ELECTION);
        return known == null ? Shared.TIMER : known.electionTimer();
    }

    @Override
    public Timer getVoteTimer(boolean shared, String name) {
        ElectionTimers known = elections(name, VOTE);
        return known == null ? Shared.TIMER : known.voteTimer();
    }

    private static @Nullable ElectionTimers elections(String name, String prefix) {
        return name.startsWith(prefix) ? ELECTIONS.get(name.substring(prefix.length())) : null;
    }

    @Override
    public Timer getStepDownTimer(boolean shared, String name) {
        ElectionTimers known = elections(name, STEP_DOWN);
        return known == null ? Shared.TIMER : known.stepDownTimer();
    }

    @Override
    public Timer getSnapshotTimer(boolean shared, String name) {
        return Shared.TIMER;
    }

    @Override
    public Scheduler getRaftScheduler(boolean shared, int workers, String name) {
        return Shared.SCHEDULER;
    }

    @Override
    public Timer createTimer(String name) {
        return Shared.TIMER;
    }

    @Override
    public Scheduler createScheduler(int workers, String name) {
        return Shared.SCHEDULER;
    }

    private record SharedTimer(ScheduledExecutorService scheduler) implements Timer {
        @Override
        public Timeout newTimeout(TimerTask task, long delay, TimeUnit unit) {
            ScheduledTimeout timeout = new ScheduledTimeout(this, task);
            timeout.scheduled = scheduler.schedule(timeout, delay, unit);
            return timeout;
        }

        @Override
        public Set<Timeout> stop() {
            return Set.of();
        }
    }

    /** A scheduled task. */
    private static final class ScheduledTimeout implements Timeout, Runnable {
        private final Timer timer;
        private final TimerTask task;
        private volatile @Nullable ScheduledFuture<?> scheduled;
        private volatile boolean expired;

        ScheduledTimeout(Timer timer, TimerTask task) {
            this.timer = timer;
            this.task = task;
        }

        @Override
        public void run() {
            expired = true;
            try {
                task.run(this);
            } catch (Exception e) {
                LOG.error("Unexpected error in a timer of the raft node", e);
            }
        }

        @Override
        public Timer timer() {
            return timer;
        }

        @Override
        public TimerTask task() {
            return task;
        }

        @Override
        public boolean isExpired() {
            return expired;
        }

        @Override
        public boolean isCancelled() {
            ScheduledFuture<?> future = scheduled;
            return future != null && future.isCancelled();
        }

        @Override
        public boolean cancel() {
            ScheduledFuture<?> future = scheduled;
            return future != null && future.cancel(false);
        }
    }
}
