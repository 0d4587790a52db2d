package io.tidemark.replication.tier;

import static io.tidemark.common.id.OffsetAndEpoch.NO_EPOCH;

import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.cursor.BatchCursor;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.tier.SegmentIndex.Chunk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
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
     * @param logStartOffset the partition's; only there a segment may begin within a batch
     * @param memory has room for the chunk, and holds the result
     */
    static DownloadedBatches read(ObjectStore store, String folder, SegmentPart part, SegmentIndex index,
            long logStartOffset, ByteBuffer memory) throws IOException {
        String name = folder + part.segment().name() + ObjectNames.LOG;
        Chunk chunk = index.chunks().get(part.chunk());
        ByteBuffer bytes = memory.slice(0, chunk.size());
        store.read(name, chunk.position(), bytes);
        if (bytes.flip().limit() < chunk.size())
            throw new DamagedObjectException(
                    "the object " + name + " has fewer than " + part.segment().size() + " bytes");
        int end = sizeBefore(part.segment().endOffset(), bytes, name, chunk);
        DownloadedBatches all = new DownloadedBatches(bytes);
        boolean isSound = index.checksums().isEmpty() ? all.isPlausible(part, index, logStartOffset)
                : index.matches(part.chunk(), all);
        if (!isSound)
            throw new DamagedObjectException("the object " + name + " has a damaged batch header in the "
                    + chunk.size() + " bytes from " + chunk.position());
        return new DownloadedBatches(bytes.limit(end));
    }

    /** Checks that a chunk consists of intact batches, and returns the size of those before an offset. */
    private static int sizeBefore(long endOffset, ByteBuffer bytes, String name, Chunk chunk)
            throws DamagedObjectException {
        BatchCursor batches = BatchCursor.of(bytes);
        int size = 0;
        while (batches.next() && batches.isIntact()) {
            if (batches.batch().baseOffset() < endOffset)
                size += batches.batch().sizeInBytes();
        }
        if (batches.position() < chunk.size())
            throw new DamagedObjectException("the object " + name + " has a damaged batch at byte "
                    + (chunk.position() + batches.position()));
        return size;
    }

    /** For an index without checksums: returns whether offsets and leader epochs fit the index and the manifest. */
    private boolean isPlausible(SegmentPart part, SegmentIndex index, long logStartOffset) {
        RemoteSegment segment = part.segment();
        LeaderEpochs epochs = RemoteLog.leaderEpochsOf(List.of(segment));
        long recordsEnd = part.chunk() == 0 ? 0 : index.chunks().get(part.chunk() - 1).endOffset();
        long next = Math.max(recordsEnd, segment.baseOffset() > logStartOffset ? segment.baseOffset() : 0);
        for (BatchCursor batches = BatchCursor.of(bytes); batches.next();) {
            RecordBatch batch = batches.batch();
            long base = batch.baseOffset();
            int epoch = base < segment.endOffset() ? epochs.epochFor(base) : NO_EPOCH;
            boolean isOfOtherEpoch = epoch != NO_EPOCH && batch.leaderEpoch() != NO_EPOCH
                    && batch.leaderEpoch() != epoch;
            if (base < next || batch.nextOffset() <= segment.baseOffset() || isOfOtherEpoch)
                return false;
            next = batch.nextOffset();
            if (!batch.isEmptied())
                recordsEnd = next;
        }
        return recordsEnd == index.chunks().get(part.chunk()).endOffset();
    }

    /** Passes each batch to {@code sink}; it is valid until that returns. */
    void forEach(Consumer<RecordBatch> sink) {
        for (BatchCursor batches = BatchCursor.of(bytes); batches.next();)
            sink.accept(batches.batch());
    }
}
