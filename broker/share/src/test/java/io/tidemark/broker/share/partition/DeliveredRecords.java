package io.tidemark.broker.share.partition;

import io.tidemark.replication.record.LogRegion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.utils.Utils;

/** Reads a delivery of {@link ModelBatch}es with the code of Kafka's consumer. */
final class DeliveredRecords {
    private DeliveredRecords() {}

    /** Returns the keys by offset of all records in the intact batches, and releases these. */
    static Map<Long, String> keys(TakenRecords taken) {
        Map<Long, String> keys = new LinkedHashMap<>();
        for (MutableRecordBatch batch : MemoryRecords.readableRecords(read(taken)).batches()) {
            if (!batch.isValid())
                continue;
            batch.forEach(each -> {
                if (each.timestamp() != each.offset()
                        || Long.parseLong(Utils.utf8(each.value())) != each.offset())
                    throw new AssertionError("record " + each.offset() + " has the content of another one");
                keys.put(each.offset(), each.hasKey() ? Utils.utf8(each.key()) : ModelBatch.NO_KEY);
            });
        }
        return keys;
    }

    private static ByteBuffer read(TakenRecords taken) {
        LogRegion region = Objects.requireNonNull(taken.region());
        ByteBuffer bytes = ByteBuffer.allocate(region.bytes());
        try {
            region.read(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        taken.release();
        return bytes.flip();
    }
}
