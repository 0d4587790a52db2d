package io.tidemark.common.system;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.FastThreadLocalThread;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The shards of a node, on threads {@code shard-0}, {@code shard-1} and so on: epoll where the system has
 * it, else NIO. Safe on any thread; {@link #close} must not be called from a shard.
 */
public final class ShardGroup {
    /** The length of a shard's queue; further tasks are refused. */
    public static final int MAX_WAITING_TASKS = 1 << 20;

    /** How long a loop runs tasks before it polls its connections again. */
    private static final long TASK_QUANTUM_MS = 1;

    /**
     * Names each loop's thread by the loop's index; Netty's own group would number them in the order of their start.
     */
    private static final class NamedLoops extends MultiThreadIoEventLoopGroup {
        NamedLoops(String name, int shards, IoHandlerFactory factory) {
            super(shards, (Executor) null, factory, name, new AtomicInteger());
        }

        /** Called by the super constructor, hence the counter among the arguments. */
        @Override
        protected IoEventLoop newChild(Executor unused, IoHandlerFactory factory, Object... args) {
            String name = args[0] + "-" + ((AtomicInteger) args[1]).getAndIncrement();
            ThreadFactory threads = task -> new FastThreadLocalThread(task, name);
            return new SingleThreadIoEventLoop(this, threads, factory, MAX_WAITING_TASKS,
                    RejectedExecutionHandlers.reject(), TASK_QUANTUM_MS);
        }
    }

    private final NamedLoops loops;
    private final List<EventLoopShard> shards;

    private ShardGroup(NamedLoops loops, List<EventLoopShard> shards) {
        this.loops = loops;
        this.shards = shards;
    }

    /**
     * Creates {@code shards} shards, at least one; a thread starts with its shard's first task.
     *
     * @param faults receives the exceptions that escape from tasks
     */
    public static ShardGroup start(int shards, FaultHandler faults) {
        return start("shard", shards, faults);
    }

    /**
     * As {@link #start(int, FaultHandler)}, on threads {@code name-0}, {@code name-1} and so on.
     *
     * @param faults receives the exceptions that escape from tasks
     */
    public static ShardGroup start(String name, int shards, FaultHandler faults) {
        if (shards < 1)
            throw new IllegalArgumentException(shards + " shards");
        NamedLoops loops = new NamedLoops(name, shards,
                Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
        List<EventLoopShard> named = new ArrayList<>(shards);
        for (EventExecutor loop : loops)
            named.add(new EventLoopShard(name + "-" + named.size(), (IoEventLoop) loop, faults));
        return new ShardGroup(loops, List.copyOf(named));
    }

    /** Has the shards measure their {@linkplain EventLoopShard#utilization utilization}, if there are several to compare. */
    public void measureUtilization(Clock clock) {
        if (size() > 1)
            shards.forEach(each -> each.execute(() -> each.measureUtilization(clock)));
    }

    public int size() {
        return shards.size();
    }

    /** All shards, in the order of their indexes. */
    public List<EventLoopShard> all() {
        return shards;
    }

    /** The shard with this index, from 0 to {@link #size} - 1. */
    public EventLoopShard shard(int index) {
        return shards.get(index);
    }

    /** The shard that runs on {@code loop}, one of {@link #eventLoops}. */
    @SuppressWarnings("ReferenceEquality")
    public EventLoopShard shardOf(EventLoop loop) {
        for (EventLoopShard shard : shards) {
            if (shard.eventLoop() == loop)
                return shard;
        }
        throw new IllegalArgumentException(loop + " is not a shard of this group");
    }

    /** All event loops, for accepting connections. */
    public EventLoopGroup eventLoops() {
        return loops;
    }

    /**
     * Refuses new tasks, runs the queued ones, drops the timers and ends the threads.
     *
     * @return whether all threads ended within {@code timeoutMs}; a thread that hangs is not interrupted
     */
    public boolean close(long timeoutMs) throws InterruptedException {
        return closeTogether(List.of(this), timeoutMs);
    }

    /** As {@link #close}, for groups whose shards give each other tasks. */
    public static boolean closeTogether(List<ShardGroup> groups, long timeoutMs) throws InterruptedException {
        List<Future<?>> ends = new ArrayList<>();
        for (ShardGroup each : groups)
            ends.add(each.loops.shutdownGracefully(0, timeoutMs, TimeUnit.MILLISECONDS));
        boolean haveEnded = true;
        for (Future<?> each : ends)
            haveEnded &= each.await(timeoutMs);
        return haveEnded;
    }
}
