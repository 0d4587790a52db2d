package io.tidemark.broker.share.order;

import io.tidemark.broker.share.order.DecodedRecords.Entry;
import io.tidemark.replication.record.BatchRewrite;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds uncompressed batches of selected records. Each has the header of the batch that its records come from, as after
 * a compaction, so consumers see the same offsets, timestamps and leader epochs. Used once, on the shard.
 */
public final class CutBatches {
    private record Batch(DecodedRecords source, int headerAt, List<Entry> records) {}

    private final List<Batch> batches = new ArrayList<>();
    private int bytes;

    public boolean isEmpty() {
        return batches.isEmpty();
    }

    /** Returns the size that the batches would have with one more record. */
    public long bytesWith(DecodedRecords source, Entry record) {
        return (long) bytes + record.bytes()
                + (continuesBatch(source, record) ? 0 : RecordBatch.HEADER_BYTES);
    }

    /** Adds a record that {@linkplain Entry#hasContent has its content}, and a higher offset than all before. */
    public void add(DecodedRecords source, Entry record) {
        bytes = Math.toIntExact(bytesWith(source, record));
        if (!continuesBatch(source, record))
            batches.add(new Batch(source, record.headerAt(), new ArrayList<>()));
        batches.getLast().records().add(record);
    }

    private boolean continuesBatch(DecodedRecords source, Entry record) {
        return !batches.isEmpty() && batches.getLast().source() == source
                && batches.getLast().headerAt() == record.headerAt();
    }

    ByteBuffer build() {
        ByteBuffer out = ByteBuffer.allocate(bytes);
        for (Batch batch : batches) {
            int start = out.position();
            byte[] source = batch.source().bytes();
            out.put(source, batch.headerAt(), RecordBatch.HEADER_BYTES);
            for (Entry each : batch.records())
                out.put(source, each.at(), each.bytes());
            BatchRewrite.describeUncompressed(out.slice(start, out.position() - start),
                    batch.records().size());
        }
        return out.flip();
    }
}
