package io.tidemark.broker.net;

import io.tidemark.broker.net.NetCounters.CloseReason;
import io.tidemark.broker.net.frame.FrameReceiver;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Closes a connection that is idle, or whose frame takes too long to arrive. Checks periodically, so that a request
 * does not set a timer. Owned by the connection's shard.
 */
final class ConnectionTimeouts {
    private final ClientConnection connection;
    private final Clock clock;
    private final NetLimits limits;
    private final FrameReceiver receiver;
    private final ConnectionMemory memory;
    private long lastActiveNanos;
    private Shard.Timer timer = () -> {};

    ConnectionTimeouts(ClientConnection connection, ListenerContext context, FrameReceiver receiver,
            ConnectionMemory memory) {
        this.connection = connection;
        this.receiver = receiver;
        this.memory = memory;
        clock = context.clock();
        limits = context.limits();
        lastActiveNanos = clock.monotonicNanos();
    }

    /** @param isWaiting whether the client waits for the broker, and so is not idle */
    void start(BooleanSupplier isWaiting) {
        timer = connection.shard().schedule(limits.checkMs(), () -> check(isWaiting));
    }

    /** Restarts the idle time; returns the current time. */
    long markActive() {
        lastActiveNanos = clock.monotonicNanos();
        return lastActiveNanos;
    }

    private void check(BooleanSupplier isWaiting) {
        long nowNanos = clock.monotonicNanos();
        long frameMs = memory.partialAgeMs(nowNanos);
        long idleMs = TimeUnit.NANOSECONDS.toMillis(nowNanos - lastActiveNanos);
        if (frameMs > limits.maxFrameMs())
            connection.close(CloseReason.SLOW_FRAME,
                    receiver.partialBytes() + " bytes of a frame in " + frameMs + " ms");
        else if (limits.maxIdleMs() > 0 && idleMs > limits.maxIdleMs() && !isWaiting.getAsBoolean())
            connection.close(CloseReason.IDLE, idleMs + " ms");
        else
            start(isWaiting);
    }

    void cancel() {
        timer.cancel();
    }
}
