package io.tidemark.replication.tier;

import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.tier.SegmentIndex.Chunk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * The batches of a chunk in memory, each of which was checked.
 *
 * @param bytes whole batches, from position 0 to the limit
 */
record DownloadedBatches(ByteBuffer bytes) {
    /**
     * Downloads a chunk, without the batches from the segment's end offset on. Blocks.
     *
     * @param memory has room for the chunk, and holds the result
     */
    static DownloadedBatches read(ObjectStore store, String folder, RemoteSegment segment, Chunk chunk,
            ByteBuffer memory) throws IOException {
        String name = folder + segment.name() + ObjectNames.LOG;
        ByteBuffer bytes = memory.slice(0, chunk.size());
        store.read(name, chunk.position(), bytes);
        bytes.flip();
        RecordBatch batch = new RecordBatch();
        long next = 0;
        int end = 0;
        for (int position = 0; position < chunk.size(); position += batch.sizeInBytes()) {
            // The checksum of a batch does not cover its base offset.
            if (!isWhole(batch, bytes, position) || !batch.isIntact() || batch.baseOffset() < next
                    || (batch.nextOffset() > chunk.endOffset() && !batch.isEmptied()))
                throw new DamagedObjectException(
                        "the object " + name + " has a damaged batch at byte "
                                + (chunk.position() + position));
            next = batch.nextOffset();
            if (batch.baseOffset() < segment.endOffset())
                end += batch.sizeInBytes();
        }
        return new DownloadedBatches(bytes.limit(end));
    }

    private static boolean isWhole(RecordBatch batch, ByteBuffer bytes, int position) {
        int left = bytes.limit() - position;
        if (left < RecordBatch.HEADER_BYTES)
            return false;
        int size = batch.wrap(bytes, position).sizeInBytes();
        return size >= RecordBatch.HEADER_BYTES && size <= left && batch.magic() == RecordBatch.MAGIC;
    }

    /** Passes each batch to {@code sink}; it is valid until that returns. */
    void forEach(Consumer<RecordBatch> sink) {
        RecordBatch batch = new RecordBatch();
        for (int position = 0; position < bytes.limit(); position += batch.sizeInBytes())
            sink.accept(batch.wrap(bytes, position));
    }
}
