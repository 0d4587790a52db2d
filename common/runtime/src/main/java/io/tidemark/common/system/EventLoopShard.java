package io.tidemark.common.system;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Shard;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A shard that is a Netty event loop, so that a connection and the state that its requests use can share a thread. */
public final class EventLoopShard implements Shard {

    /** The time over which {@link #utilization} is measured. */
    public static final long UTILIZATION_PERIOD_MS = 1_000;
    /** Passes exceptions to the fault handler: Netty would log those of a task, and drop those of a scheduled task. */
    private record GuardedTask(Runnable task, EventLoopShard shard, boolean isHandover) implements Runnable {
        @Override
        public void run() {
            try {
                if (isHandover)
                    shard.handovers.setOpaque(shard.handovers.getPlain() + 1);
                task.run();
                shard.completedTasks.setOpaque(shard.completedTasks.getPlain() + 1);
            } catch (Throwable escaped) {
                // Of shards that stop together, one may have ended already.
                if (escaped instanceof RejectedExecutionException && shard.eventLoop.isShuttingDown())
                    return;
                throw shard.faults.handleFault("A task of " + shard + " threw", escaped);
            }
        }
    }

    private record LoopTimer(Future<?> scheduled) implements Timer {
        @Override
        public void cancel() {
            scheduled.cancel(false);
        }
    }

    /** Each lookup of the bean makes streams and maps, and the first one loads many classes. */
    private static final class Threads {
        static final ThreadMXBean BEAN = ManagementFactory.getThreadMXBean();
    }

    private final String name;
    private final EventLoop eventLoop;
    private final FaultHandler faults;
    private final AtomicLong completedTasks = new AtomicLong();
    private final AtomicLong handovers = new AtomicLong();
    private volatile double utilization;

    /**
     * The tasks that the shard has submitted to itself, which are most. The loop gets the same call to run the next one
     * for each of them, so none needs a guard of its own, and the loop's queue bounds this one.
     */
    private final Deque<Runnable> ownTasks = new ArrayDeque<>();
    private final GuardedTask runOwnTask = new GuardedTask(() -> ownTasks.remove().run(), this, false);

    /**
     * The loop's thread, cached by its first call of {@link #inShard}; a racy read returns it or null. Saves three
     * calls through Netty.
     */
    private @Nullable Thread thread;

    EventLoopShard(String name, EventLoop eventLoop, FaultHandler faults) {
        this.name = name;
        this.eventLoop = eventLoop;
        this.faults = faults;
    }

    /** The event loop, for registering connections. */
    public EventLoop eventLoop() {
        return eventLoop;
    }

    /** Returns the CPU time of a thread, or -1 if it is unknown. */
    public static long cpuNanos(Thread thread) {
        return Threads.BEAN.isThreadCpuTimeSupported() ? Threads.BEAN.getThreadCpuTime(thread.threadId())
                : -1;
    }

    /** Returns how many tasks and timers have run. Safe on any thread. */
    public long completedTasks() {
        return completedTasks.getOpaque();
    }

    /** Returns how many of its tasks have come from other threads. Safe on any thread. */
    public long handovers() {
        return handovers.getOpaque();
    }

    /** Returns the part of a core that it has used in the last period; 0 unless it is measured. Safe on any thread. */
    public double utilization() {
        return utilization;
    }

    /** Measures {@link #utilization} from now on. On the shard. */
    void measureUtilization(Clock clock) {
        long startNanos = clock.monotonicNanos();
        long startCpuNanos = cpuNanos(Thread.currentThread());
        schedule(UTILIZATION_PERIOD_MS, () -> {
            double usedNanos = (double) (cpuNanos(Thread.currentThread()) - startCpuNanos);
            utilization = usedNanos / Math.max(1, clock.monotonicNanos() - startNanos);
            measureUtilization(clock);
        });
    }

    @Override
    public void execute(Runnable task) {
        boolean isOwn = inShard();
        try {
            eventLoop.execute(isOwn ? runOwnTask : guard(task));
        } catch (RejectedExecutionException e) {
            throw rejection(e);
        }
        if (isOwn)
            ownTasks.add(task);
    }

    @Override
    public Timer schedule(long delayMs, Runnable task) {
        try {
            return new LoopTimer(eventLoop.schedule(guard(task), Math.max(0, delayMs),
                    TimeUnit.MILLISECONDS));
        } catch (RejectedExecutionException e) {
            throw rejection(e);
        }
    }

    private GuardedTask guard(Runnable task) {
        return new GuardedTask(task, this, !inShard());
    }

    private RejectedExecutionException rejection(RejectedExecutionException cause) {
        return eventLoop.isShutdown() ? new ShardClosedException(this, cause) : cause;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public boolean inShard() {
        Thread current = Thread.currentThread();
        if (current == thread)
            return true;
        if (!eventLoop.inEventLoop(current))
            return false;
        thread = current;
        return true;
    }

    @Override
    public String toString() {
        return name;
    }
}
