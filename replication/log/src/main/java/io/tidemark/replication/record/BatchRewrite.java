package io.tidemark.replication.record;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/**
 * Copies records into a new batch with the same offsets and producer. They pass from the decompressor to the compressor
 * in pieces, so only the result takes memory, within {@link BatchMemory}. Owned by one thread.
 */
public final class BatchRewrite {
    /** Room for longer timestamps, so that a large batch is not copied for a few more bytes. */
    private static final int SPARE_BYTES = 512;

    private final Compression codec;
    private final long deleteHorizonMs;
    private final int maxBytes;
    private final ByteBufferOutputStream result;
    private long baseTimestampMs = RecordBatch.NO_TIMESTAMP;
    private long maxTimestampMs = RecordBatch.NO_TIMESTAMP;
    private int count;

    private BatchRewrite(RecordBatch source, Compression codec, long deleteHorizonMs, int maxBytes) {
        BatchMemory.require(source.sizeInBytes());
        this.codec = codec;
        this.deleteHorizonMs = deleteHorizonMs;
        this.maxBytes = maxBytes;
        result = new ByteBufferOutputStream(source.sizeInBytes() + SPARE_BYTES);
        result.write(source.buffer().slice(source.position(), RecordBatch.HEADER_BYTES));
    }

    /** Returns a batch in a codec, with consecutive offsets; null if it would exceed {@code maxBytes}. */
    public static @Nullable ByteBuffer recompressed(RecordBatch batch, Compression codec, int maxBytes,
            BufferSupplier buffers) throws IOException {
        BatchRewrite rewrite = new BatchRewrite(batch, codec, RecordBatch.NO_TIMESTAMP, maxBytes);
        try (RecordInput in = new RecordInput(batch, buffers); DataOutputStream out = rewrite.compressor()) {
            for (int i = 0; i < batch.recordCount() && rewrite.fits(); i++) {
                in.next(Integer.MAX_VALUE);
                rewrite.copy(in, i, out);
            }
        }
        return rewrite.fits() ? rewrite.finish() : null;
    }

    /**
     * Returns a batch with only the records at some indexes, of which there is at least one.
     *
     * @param deleteHorizonMs negative for none
     */
    public static ByteBuffer retaining(RecordBatch batch, BitSet indexes, long deleteHorizonMs)
            throws IOException {
        Compression codec = Compression.of(CompressionType.forId(batch.codec())).build();
        BatchRewrite rewrite = new BatchRewrite(batch, codec, deleteHorizonMs, Integer.MAX_VALUE);
        try (RecordInput in = new RecordInput(batch); DataOutputStream out = rewrite.compressor()) {
            for (int i = 0; i < indexes.length(); i++) {
                in.next(Integer.MAX_VALUE);
                if (indexes.get(i))
                    rewrite.copy(in, in.offsetDelta(), out);
                else
                    in.skipRemaining();
            }
        }
        return rewrite.finish();
    }

    /** Returns a batch that ends before an offset within its range, with the records below that offset. */
    public static ByteBuffer endingBefore(RecordBatch batch, long endOffset) throws IOException {
        BitSet kept = new BitSet();
        try (RecordInput in = new RecordInput(batch)) {
            for (int i = 0; i < batch.recordCount(); i++) {
                in.next(Integer.MAX_VALUE);
                kept.set(i, batch.baseOffset() + in.offsetDelta() < endOffset);
                in.skipRemaining();
            }
        }
        ByteBuffer bytes = kept.isEmpty() ? emptied(batch) : retaining(batch, kept, batch.deleteHorizonMs());
        new RecordBatch().wrap(bytes, 0).setLastOffset(endOffset - 1);
        return bytes;
    }

    /** Returns a batch without its records. */
    public static ByteBuffer emptied(RecordBatch batch) {
        ByteBuffer header = ByteBuffer.allocate(RecordBatch.HEADER_BYTES).put(0, batch.buffer(),
                batch.position(), RecordBatch.HEADER_BYTES);
        new RecordBatch().wrap(header, 0).describeRecords(0, CompressionType.NONE.id,
                RecordBatch.NO_TIMESTAMP, false, batch.maxTimestamp());
        return header;
    }

    /** Adapts a header that was copied from another batch to some of that one's records, which follow it uncompressed. */
    public static void describeUncompressed(ByteBuffer bytes, int count) {
        RecordBatch batch = new RecordBatch().wrap(bytes, 0);
        batch.describeRecords(count, CompressionType.NONE.id, batch.baseTimestamp(),
                batch.deleteHorizonMs() != RecordBatch.NO_TIMESTAMP, batch.maxTimestamp());
    }

    private DataOutputStream compressor() {
        return new DataOutputStream(codec.wrapForOutput(result, RecordBatch.MAGIC));
    }

    private boolean fits() {
        return result.position() <= maxBytes;
    }

    private void copy(RecordInput in, long offsetDelta, DataOutputStream out) throws IOException {
        long timestampMs = in.timestampMs();
        if (count++ == 0)
            baseTimestampMs = deleteHorizonMs >= 0 ? deleteHorizonMs : timestampMs;
        maxTimestampMs = Math.max(maxTimestampMs, timestampMs);
        long timestampDelta = timestampMs - baseTimestampMs;
        ByteUtils.writeVarint(Math.toIntExact(Byte.BYTES + ByteUtils.sizeOfVarlong(timestampDelta)
                + ByteUtils.sizeOfVarlong(offsetDelta) + in.remaining()), out);
        // No attribute of a record is defined.
        out.writeByte(0);
        ByteUtils.writeVarlong(timestampDelta, out);
        ByteUtils.writeVarlong(offsetDelta, out);
        while (in.remaining() > 0 && fits()) {
            ByteBuffer piece = in.piece(in.remaining());
            out.write(piece.array(), piece.arrayOffset(), piece.limit());
            BatchMemory.require(result.position());
        }
    }

    private ByteBuffer finish() {
        ByteBuffer bytes = result.buffer().flip();
        new RecordBatch().wrap(bytes, 0).describeRecords(count, codec.type().id, baseTimestampMs,
                deleteHorizonMs >= 0, maxTimestampMs);
        return bytes;
    }
}
