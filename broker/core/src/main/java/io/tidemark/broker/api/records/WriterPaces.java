package io.tidemark.broker.api.records;

import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.write.DirectoryWrites;
import io.tidemark.replication.flow.ConnectionPace;
import org.jspecify.annotations.Nullable;

/** Keeps the {@link ConnectionPace} of each client that has written to a slow disk, with its connection. */
final class WriterPaces {
    private static final AttributeKey<ConnectionPace> KEY = AttributeKey.valueOf(WriterPaces.class, "pace");

    private WriterPaces() {}

    /** Called on the connection's shard. */
    static @Nullable ConnectionPace find(ClientConnection connection) {
        return connection.attribute(KEY).get();
    }

    /** Counts an append, unless the disk keeps up or the connection's shard takes no task. Safe on any thread. */
    static void count(ClientConnection connection, Clock clock, DirectoryWrites disk, int bytes) {
        if (disk.bytesPerMs() == Double.POSITIVE_INFINITY)
            return;
        connection.shard().dispatch(() -> {
            Attribute<ConnectionPace> attribute = connection.attribute(KEY);
            if (attribute.get() == null)
                attribute.set(ConnectionPace.ofClient(connection.shard(), clock));
            attribute.get().appended(disk, bytes);
        }, () -> {});
    }
}
