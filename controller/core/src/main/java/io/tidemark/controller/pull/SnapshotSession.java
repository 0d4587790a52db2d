package io.tidemark.controller.pull;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ImageWriter;
import io.tidemark.common.metadata.record.RecordCodec;
import io.tidemark.controller.call.SnapshotChunk;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * Sends one image to one node, in chunks that are encoded on request. The last chunk is kept, so that it can be sent
 * again if the response was lost. Confined to the controller's shard.
 */
final class SnapshotSession {
    /** The maximum size of a chunk. */
    static final int MAX_CHUNK_BYTES = 1 << 20;

    /** The minimum size limit that a request can set. */
    static final int MIN_CHUNK_BYTES = 1 << 12;

    /** The maximum number of records in a chunk, so that encoding one takes a few milliseconds at most. */
    static final int MAX_CHUNK_RECORDS = 2_000;

    /** The size of the encoder's buffer, smaller than the usual rest of a chunk. */
    private static final int ENCODER_BUFFER_BYTES = 1 << 12;

    private final long endOffset;
    private final ImageWriter records;

    /** Encoded bytes that did not fit into the last chunk: the end of its last record. */
    private ByteString remainder = ByteString.EMPTY;
    private @Nullable SnapshotChunk last;
    private long nextPosition;
    private long usedAtNanos;

    SnapshotSession(ClusterImage image, long nowNanos) {
        endOffset = image.endOffset();
        records = new ImageWriter(image);
        usedAtNanos = nowNanos;
    }

    long endOffset() {
        return endOffset;
    }

    long usedAtNanos() {
        return usedAtNanos;
    }

    /** Returns the chunk at a position, if it is the next one or the last one again; null otherwise. */
    @Nullable
    SnapshotChunk chunkAt(long position, int maxBytes, long nowNanos) {
        usedAtNanos = nowNanos;
        SnapshotChunk previous = last;
        if (previous != null && previous.getPosition() == position)
            return previous;
        if (position != nextPosition || (previous != null && previous.getLast()))
            return null;
        SnapshotChunk chunk = next(Math.clamp(maxBytes, MIN_CHUNK_BYTES, MAX_CHUNK_BYTES));
        last = chunk;
        nextPosition += chunk.getBytes().size();
        return chunk;
    }

    private SnapshotChunk next(int maxBytes) {
        ByteString written = remainder.concat(write(maxBytes - remainder.size()));
        ByteString bytes = written.substring(0, Math.min(maxBytes, written.size()));
        remainder = written.substring(bytes.size());
        return SnapshotChunk.newBuilder()
                .setEndOffset(endOffset)
                .setPosition(nextPosition)
                .setBytes(bytes)
                .setLast(remainder.isEmpty() && !records.hasNext())
                .build();
    }

    /**
     * Encodes records until the number of bytes or the maximum number of records is reached; the last record may
     * exceed the bytes.
     */
    private ByteString write(int bytes) {
        ByteString.Output out = ByteString.newOutput();
        CodedOutputStream coded = CodedOutputStream.newInstance(out, ENCODER_BUFFER_BYTES);
        try {
            for (int each = 0; each < MAX_CHUNK_RECORDS && records.hasNext()
                    && coded.getTotalBytesWritten() < bytes; each++)
                RecordCodec.writeDelimited(records.next(), coded);
            coded.flush();
        } catch (IOException e) {
            throw new UncheckedIOException("memory cannot fail like this", e);
        }
        return out.toByteString();
    }
}
