package io.tidemark.replication.record;

import io.tidemark.common.system.OutOfMemory;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.CompressionType;

/**
 * Loads snappy's native library before a stream needs it. A stream would fail at its first read with an error, which
 * halts the node; kafka-clients turns that into an exception only for zstd. Safe on any thread.
 */
public final class SnappyLibrary {
    private static volatile boolean isLoaded;

    private SnappyLibrary() {}

    /** Throws a {@link KafkaException} if the codec is snappy, and its library cannot be loaded. */
    public static void requireFor(int codec) {
        if (codec != CompressionType.SNAPPY.id || isLoaded)
            return;
        try {
            Class.forName("org.xerial.snappy.Snappy");
            isLoaded = true;
        } catch (ClassNotFoundException | Error e) {
            OutOfMemory.escalate(e);
            throw new KafkaException("snappy's native library cannot be loaded; see java.io.tmpdir", e);
        }
    }
}
