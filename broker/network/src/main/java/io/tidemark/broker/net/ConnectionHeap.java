package io.tidemark.broker.net;

import io.tidemark.broker.net.NetCounters.CloseReason;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.task.LogLimiter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the heap that one connection's decoded requests take, and the responses that wait behind them. That can be
 * many times the size of their frames. Pausing all reads at the limit would let a few long polls block every client. So
 * only connections that hold some of it pause, and if that is not enough, they are closed. Owned by the connection's shard.
 */
final class ConnectionHeap {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionHeap.class);
    private static final LogLimiter<CloseReason> WARNINGS = new LogLimiter<>(SystemClock.INSTANCE, 60_000, 1);

    private final ClientConnection connection;
    private final ListenerContext context;
    private final ClientMemoryLimit.Share share;
    private long bytes;

    ConnectionHeap(ClientConnection connection, ListenerContext context) {
        this.connection = connection;
        this.context = context;
        share = context.memory().decoded().share(connection.identity()::user,
                () -> connection.shard().dispatch(this::evict, () -> {}));
    }

    /** Counts a message until {@link #release}, or closes the connection and returns false if there is no room. */
    boolean take(long messageBytes, boolean isOfFollower) {
        long growth = shared(bytes + messageBytes) - share.bytes();
        if (growth > 0 && !context.memory().hasHeapFor(growth, connection.identity().user(),
                isOfFollower || connection.isBroker())) {
            close();
            return false;
        }
        bytes += messageBytes;
        if (growth > 0) {
            long nowNanos = context.clock().monotonicNanos();
            share.set(shared(bytes), nowNanos);
            context.memory().decoded().closeStalled(connection.shard(), nowNanos);
        }
        return true;
    }

    void release(long messageBytes) {
        bytes -= messageBytes;
        if (share.bytes() > 0)
            share.set(shared(bytes), context.clock().monotonicNanos());
    }

    /** Returns whether the connection may add a request to those that are pending. */
    boolean mayGrow() {
        return share.bytes() == 0 || connection.isBroker() || !context.memory().decoded().isHalfUsed();
    }

    private static long shared(long bytes) {
        return Math.max(0, bytes - NetLimits.FREE_DECODED_BYTES);
    }

    private void evict() {
        if (share.bytes() == 0)
            share.cancelClose();
        else
            close();
    }

    private void close() {
        if (!connection.isClosed() && WARNINGS.admit(CloseReason.NO_MEMORY).isPresent())
            LOG.warn("Closing {}: requests that wait for a response take too much of the heap. Raise -Xmx in"
                    + " TIDEMARK_OPTS if this load is expected", connection);
        connection.close(CloseReason.NO_MEMORY, "its pending requests take " + bytes + " bytes of heap");
    }
}
