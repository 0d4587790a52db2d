package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.util.timer.Timeout;
import com.alipay.sofa.jraft.util.timer.Timer;
import com.alipay.sofa.jraft.util.timer.TimerTask;
import io.tidemark.common.port.Shard;
import io.tidemark.sim.SimulatedShard;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** JRaft's timers on a simulated shard: they expire late when it is paused. */
record SimulatedTimer(SimulatedShard shard) implements Timer {
    @Override
    public Timeout newTimeout(TimerTask task, long delay, TimeUnit unit) {
        SimulatedTimeout timeout = new SimulatedTimeout(this, task);
        timeout.timer = shard.schedule(unit.toMillis(delay), timeout::run);
        return timeout;
    }

    @Override
    public Set<Timeout> stop() {
        return Set.of();
    }

    private static final class SimulatedTimeout implements Timeout {
        private final Timer owner;
        private final TimerTask task;
        private Shard.@Nullable Timer timer;
        private boolean expired;
        private boolean cancelled;

        SimulatedTimeout(Timer owner, TimerTask task) {
            this.owner = owner;
            this.task = task;
        }

        void run() {
            if (cancelled)
                return;
            expired = true;
            try {
                task.run(this);
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public Timer timer() {
            return owner;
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
            return cancelled;
        }

        @Override
        public boolean cancel() {
            if (expired || cancelled)
                return false;
            cancelled = true;
            if (timer != null)
                timer.cancel();
            return true;
        }
    }
}
