package io.tidemark.broker.scheduler;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Notes and due times make schedules larger than their producer has sent them. They repeat, so compression makes up for that. */
final class FittedBatch {
    /** The faster one first. */
    private static final List<Compression> FALLBACKS = List.of(Compression.lz4().build(),
            Compression.gzip().build());

    private FittedBatch() {}

    /** Builds a batch, with another codec if it is too large. The log refuses one that fits with none. */
    static ByteBuffer build(Function<Compression, MemoryRecords> builder, Compression preferred,
            int maxBytes) {
        MemoryRecords batch = builder.apply(preferred);
        for (Compression each : FALLBACKS) {
            if (batch.sizeInBytes() > maxBytes && each.type() != preferred.type())
                batch = builder.apply(each);
        }
        return batch.buffer();
    }
}
