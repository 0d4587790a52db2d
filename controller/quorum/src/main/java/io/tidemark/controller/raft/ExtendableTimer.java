package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.util.timer.Timeout;
import com.alipay.sofa.jraft.util.timer.Timer;
import com.alipay.sofa.jraft.util.timer.TimerTask;
import io.tidemark.common.port.Clock;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A timer for JRaft whose timeouts can be extended when they expire, and which records how late they are. Safe on any
 * thread.
 */
final class ExtendableTimer implements Timer {
    /** Determines the delays, in milliseconds. */
    interface DelayPolicy {
        /**
         * Returns the initial delay.
         *
         * @param jraftMs JRaft's delay
         */
        long initialDelayMs(long jraftMs);

        /**
         * Called when the timer expires: returns by how much to extend it, or 0 to run the task.
         *
         * @param lateMs how late the timer has expired
         */
        long extensionMs(long lateMs);
    }

    private final Timer delayTimer;
    private final Timer taskTimer;
    private final Clock clock;
    private final LongConsumer lag;
    private final DelayPolicy delayPolicy;
    private volatile @Nullable PendingTimeout latest;

    /**
     * Creates a timer on top of two others.
     *
     * @param delayTimer measures the delays
     * @param taskTimer runs JRaft's tasks, which may block
     * @param lag receives how late each delay has ended, in milliseconds
     */
    ExtendableTimer(Timer delayTimer, Timer taskTimer, Clock clock, LongConsumer lag,
            DelayPolicy delayPolicy) {
        this.delayTimer = delayTimer;
        this.taskTimer = taskTimer;
        this.clock = clock;
        this.lag = lag;
        this.delayPolicy = delayPolicy;
    }

    @Override
    public Timeout newTimeout(TimerTask task, long jraftDelay, TimeUnit unit) {
        PendingTimeout pending = new PendingTimeout(task);
        latest = pending;
        pending.schedule(delayPolicy.initialDelayMs(unit.toMillis(jraftDelay)));
        return pending;
    }

    /** Runs the latest task after another delay, if it is still pending; without a delay it runs at once. */
    void expireAfter(long ms) {
        PendingTimeout pending = latest;
        if (pending == null)
            return;
        if (ms > 0)
            pending.reschedule(ms);
        else
            pending.expire();
    }

    /** For how long the latest task has been due without the timer expiring, in milliseconds; 0 if it has not. */
    long overdueMs() {
        PendingTimeout pending = latest;
        return pending == null || pending.state.get() != State.WAITING ? 0 : Math.max(0, pending.lateMs());
    }

    @Override
    public Set<Timeout> stop() {
        return Set.of();
    }

    private enum State {
        WAITING,
        EXPIRED,
        CANCELLED
    }

    private final class PendingTimeout implements Timeout, TimerTask {
        private final TimerTask task;
        private final AtomicReference<State> state = new AtomicReference<>(State.WAITING);
        private volatile long dueNanos;
        private volatile @Nullable Timeout delayTimeout;

        PendingTimeout(TimerTask task) {
            this.task = task;
        }

        private void schedule(long ms) {
            dueNanos = clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(ms);
            delayTimeout = delayTimer.newTimeout(this, ms, TimeUnit.MILLISECONDS);
            if (state.get() != State.WAITING)
                cancelDelay();
        }

        private void reschedule(long ms) {
            cancelDelay();
            schedule(ms);
        }

        private void cancelDelay() {
            Timeout last = delayTimeout;
            if (last != null)
                last.cancel();
        }

        private long lateMs() {
            return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - dueNanos);
        }

        /** Called when the delay has passed. */
        @Override
        public void run(Timeout expired) {
            if (state.get() != State.WAITING)
                return;
            long lateMs = lateMs();
            lag.accept(lateMs);
            long moreMs = delayPolicy.extensionMs(lateMs);
            if (moreMs > 0)
                schedule(moreMs);
            else
                expire();
        }

        void expire() {
            if (finish(State.EXPIRED))
                taskTimer.newTimeout(_ -> task.run(this), 0, TimeUnit.MILLISECONDS);
        }

        @Override
        public boolean cancel() {
            return finish(State.CANCELLED);
        }

        /** Only the first call has an effect. */
        private boolean finish(State newState) {
            if (!state.compareAndSet(State.WAITING, newState))
                return false;
            cancelDelay();
            return true;
        }

        @Override
        public Timer timer() {
            return ExtendableTimer.this;
        }

        @Override
        public TimerTask task() {
            return task;
        }

        @Override
        public boolean isExpired() {
            return state.get() == State.EXPIRED;
        }

        @Override
        public boolean isCancelled() {
            return state.get() == State.CANCELLED;
        }
    }
}
