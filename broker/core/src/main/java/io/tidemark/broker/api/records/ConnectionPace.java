package io.tidemark.broker.api.records;

import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.port.write.DirectoryWrites;
import io.tidemark.replication.replica.DiskShare;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps all writes of a connection to one {@link DiskShare} of a slow disk. The partitions cannot do that: a writer that takes
 * turns among hundreds of them finds each one without a debt. Owned by the connection's shard.
 */
final class ConnectionPace {
    /** What a connection may owe without waiting. A writer of a single partition waits there first. */
    static final int BURST_BYTES = 2 << 20;

    /** A greater debt is forgiven. */
    static final int MAX_OWED_BYTES = 8 << 20;

    /** The longest wait of a request, since only its partitions can tell the client of a new leader. */
    static final long MAX_WAIT_MS = 5_000;

    private static final AttributeKey<ConnectionPace> KEY = AttributeKey.valueOf(ConnectionPace.class,
            "state");

    private final Shard shard;
    private final Clock clock;
    private DirectoryWrites disk = DirectoryWrites.UNLIMITED;
    private double owedBytes;
    private long paidMs;

    ConnectionPace(Shard shard, Clock clock) {
        this.shard = shard;
        this.clock = clock;
    }

    /** Returns null unless the connection has written to a slow disk. */
    static @Nullable ConnectionPace find(ClientConnection connection) {
        return connection.attribute(KEY).get();
    }

    /** Counts an append of a connection if the disk is slow. Safe on any thread. */
    static void count(ClientConnection connection, Clock clock, DirectoryWrites disk, int bytes) {
        if (disk.bytesPerMs() == Double.POSITIVE_INFINITY)
            return;
        connection.shard().dispatch(() -> {
            Attribute<ConnectionPace> attribute = connection.attribute(KEY);
            if (attribute.get() == null)
                attribute.set(new ConnectionPace(connection.shard(), clock));
            attribute.get().appended(disk, bytes);
        }, () -> {});
    }

    void appended(DirectoryWrites to, int bytes) {
        disk = to;
        pay();
        owedBytes = Math.min(owedBytes + bytes, MAX_OWED_BYTES);
    }

    /** Returns whether the next request is to wait. On a stalled disk it waits in its partitions, which may move. */
    boolean isAhead() {
        pay();
        return owedBytes > BURST_BYTES && !disk.isStalled();
    }

    /** Passes the duration of the wait to {@code next} when the next request may proceed. */
    void await(LongConsumer next) {
        awaitSince(clock.monotonicMs(), next);
    }

    private void awaitSince(long startMs, LongConsumer next) {
        long delayMs = (long) ((owedBytes - BURST_BYTES) / disk.bytesPerMs());
        shard.schedule(Math.clamp(delayMs, 1, DiskShare.MAX_DELAY_MS), () -> {
            long waitedMs = clock.monotonicMs() - startMs;
            if (waitedMs < MAX_WAIT_MS && isAhead())
                awaitSince(startMs, next);
            else
                next.accept(waitedMs);
        });
    }

    private void pay() {
        double bytesPerMs = disk.bytesPerMs();
        long nowMs = clock.monotonicMs();
        owedBytes = bytesPerMs == Double.POSITIVE_INFINITY ? 0
                : Math.max(0, owedBytes - bytesPerMs * (nowMs - paidMs));
        paidMs = nowMs;
    }
}
