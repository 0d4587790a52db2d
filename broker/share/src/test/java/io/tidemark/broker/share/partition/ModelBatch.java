package io.tidemark.broker.share.partition;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.replication.record.BatchRewrite;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;

/**
 * A batch of a {@link ModelSourceLog}. The timestamp and the value of each record are its offset.
 *
 * @param keys one for each offset; {@link #NO_KEY} for a record without one
 * @param isDamaged whether its checksum is wrong
 */
record ModelBatch(long first, List<String> keys, boolean isDeliverable, Compression codec,
        boolean isDamaged) {
    static final String NO_KEY = "";

    long last() {
        return first + keys.size() - 1;
    }

    String key(long offset) {
        return keys.get((int) (offset - first));
    }

    /** Returns the bytes that a replica has whose compaction has removed some offsets. */
    ByteBuffer encode(Set<Long> compacted) {
        if (LongStream.rangeClosed(first, last()).allMatch(compacted::contains))
            return BatchRewrite.emptied(new RecordBatch().wrap(encode(Set.of()), 0));
        MemoryRecordsBuilder builder = MemoryRecords.builder(ByteBuffer.allocate(256), codec,
                TimestampType.CREATE_TIME, first);
        LongStream.rangeClosed(first, last()).filter(offset -> !compacted.contains(offset))
                .forEach(offset -> builder.appendWithOffset(offset, offset,
                        key(offset).equals(NO_KEY) ? null : key(offset).getBytes(UTF_8),
                        Long.toString(offset).getBytes(UTF_8)));
        builder.overrideLastOffset(last());
        ByteBuffer bytes = builder.build().buffer();
        int crcAt = RecordBatch.MAGIC_AT + 1;
        return isDamaged ? bytes.putInt(crcAt, ~bytes.getInt(crcAt)) : bytes;
    }
}
