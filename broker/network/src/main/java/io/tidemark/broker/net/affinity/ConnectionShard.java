package io.tidemark.broker.net.affinity;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.util.AttributeKey;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.EventLoopShard;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The shard of one connection, which runs on one of the node's shards at a time: its host. Tasks wait in a queue of the
 * connection, and the host only gets a call to run the next one. A former host passes such calls on, so the tasks keep
 * their order during a move. The hosts' queues bound that queue. Safe on any thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed step closes the channel, which is handled.
public final class ConnectionShard implements Shard {

    private static final AttributeKey<ConnectionShard> OF_CHANNEL = AttributeKey.valueOf(
            ConnectionShard.class,
            "shard");

    /** The connection, which has some state in its host. */
    public interface MoveListener {

        /** Called on the old host. Reading is stopped afterwards, and no task runs until {@link #onArrived}. */
        void onLeaving();

        /** Called on the new host, or on the old one if the channel has closed. Netty does not report that close. */
        void onArrived();
    }

    /** A timer that can still be cancelled while a former host passes it on. */
    private final class FollowingTimer implements Timer {

        private final Runnable task;
        private final Timer onHost;
        private volatile boolean isCancelled;

        FollowingTimer(long delayMs, Runnable task) {
            this.task = task;
            onHost = host.schedule(delayMs, () -> dispatch(this::fire, () -> {}));
        }

        private void fire() {
            if (!isCancelled)
                task.run();
        }

        @Override
        public void cancel() {
            isCancelled = true;
            onHost.cancel();
        }
    }

    private final Channel channel;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Runnable runNext = this::runNext;
    private volatile Shard host;
    /** The host, or null during a move. */
    private volatile @Nullable Shard owner;

    /** @param host the shard with which the channel is registered */
    public ConnectionShard(Channel channel, Shard host) {
        this.channel = channel;
        this.host = host;
        owner = host;
        channel.attr(OF_CHANNEL).set(this);
    }

    /** Closes a channel from any thread. {@link Channel#close} could reach an event loop that it is leaving. */
    public static void close(Channel channel) {
        ConnectionShard shard = channel.attr(OF_CHANNEL).get();
        if (shard == null)
            channel.close();
        else
            shard.dispatch(channel::close, channel::close);
    }

    public Shard host() {
        return host;
    }

    @Override
    public boolean inShard() {
        Shard current = owner;
        return current != null && current.inShard();
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        try {
            host.execute(runNext);
        } catch (RejectedExecutionException full) {
            if (tasks.remove(task))
                throw full;
        }
    }

    private void runNext() {
        if (!inShard()) {
            host.execute(runNext);
            return;
        }
        Runnable next = tasks.poll();
        if (next != null)
            next.run();
    }

    @Override
    public Timer schedule(long delayMs, Runnable task) {
        return new FollowingTimer(delayMs, task);
    }

    public boolean isMoving() {
        return owner == null;
    }

    /**
     * Moves soon, unless the socket has yet to take flushed bytes: Netty would continue that write on the old event
     * loop.
     */
    public void tryMoveTo(EventLoopShard target, MoveListener listener) {
        execute(() -> leaveFor(target, listener));
    }

    private void leaveFor(EventLoopShard target, MoveListener listener) {
        ChannelOutboundBuffer flushed = channel.unsafe().outboundBuffer();
        if (target.equals(host) || !channel.isActive() || flushed == null || !flushed.isEmpty())
            return;
        listener.onLeaving();
        owner = null;
        channel.config().setAutoRead(false);
        // In a further task, so that those which Netty has queued for the channel run before it leaves.
        channel.deregister().addListener(_ -> host.execute(() -> registerWith(target, listener)));
    }

    private void registerWith(EventLoopShard target, MoveListener listener) {
        if (!channel.isOpen()) {
            arrive(listener);
            return;
        }
        host = target;
        target.eventLoop().register(channel.newPromise().addListener(_ -> arrive(listener)));
    }

    private void arrive(MoveListener listener) {
        owner = host;
        listener.onArrived();
    }

    @Override
    public String toString() {
        return host.toString();
    }
}
