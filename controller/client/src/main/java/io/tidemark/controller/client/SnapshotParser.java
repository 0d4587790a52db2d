package io.tidemark.controller.client;

import com.google.protobuf.ByteString;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ImageReader;
import io.tidemark.common.metadata.image.MalformedSnapshot;
import io.tidemark.common.metadata.record.MalformedRecord;
import io.tidemark.common.metadata.record.RecordCodec;
import java.nio.ByteBuffer;

/**
 * Builds an image from the chunks of a snapshot, whose boundaries may be anywhere in a record. Used by one thread at a
 * time: each chunk is parsed by a task that happens after the previous one.
 */
final class SnapshotParser {
    private static final int VARINT_BITS = 7;
    private static final int MAX_VARINT_BYTES = 4;

    private final ImageReader reader = new ImageReader();

    /** The beginning of a record that continues in the next chunk. */
    private byte[] partialRecord = {};

    /**
     * Reads the records that end in this chunk.
     *
     * @throws MalformedRecord if it contains bytes that are not a record
     * @throws MalformedSnapshot if a record is not valid at its position
     */
    void parse(ByteString chunk) throws MalformedRecord, MalformedSnapshot {
        byte[] bytes = new byte[partialRecord.length + chunk.size()];
        System.arraycopy(partialRecord, 0, bytes, 0, partialRecord.length);
        chunk.copyTo(bytes, partialRecord.length);
        ByteBuffer in = ByteBuffer.wrap(bytes);
        while (nextRecordIsWhole(in))
            readRecord(in);
        partialRecord = new byte[in.remaining()];
        in.get(partialRecord);
    }

    /**
     * Returns the image, after the last chunk.
     *
     * @param endOffset the end offset that the image must have
     */
    ClusterImage finish(long endOffset) throws MalformedSnapshot {
        if (partialRecord.length > 0)
            throw new MalformedSnapshot("a snapshot ends within a record", null);
        ClusterImage image = reader.finish();
        if (image.endOffset() != endOffset)
            throw new MalformedSnapshot("the snapshot that was to end at %d ends at %d".formatted(endOffset,
                    image.endOffset()), null);
        return image;
    }

    /**
     * Whether the buffer contains the whole next record. If so, its position and limit enclose the record; otherwise
     * the position is unchanged.
     */
    private static boolean nextRecordIsWhole(ByteBuffer in) throws MalformedRecord {
        int start = in.position();
        int length = 0;
        for (int each = 0; in.hasRemaining(); each++) {
            if (each == MAX_VARINT_BYTES)
                throw new MalformedRecord("a record whose length takes more than four bytes", null);
            byte next = in.get();
            length |= (next & 0x7f) << (each * VARINT_BITS);
            if (next >= 0) {
                if (length > RecordCodec.MAX_RECORD_BYTES)
                    throw new MalformedRecord("a record of " + length + " bytes", null);
                boolean whole = in.remaining() >= length;
                in.position(whole ? in.position() : start);
                if (whole)
                    in.limit(in.position() + length);
                return whole;
            }
        }
        in.position(start);
        return false;
    }

    /** Reads the record up to the limit, and moves the position behind it. */
    private void readRecord(ByteBuffer in) throws MalformedRecord, MalformedSnapshot {
        reader.accept(RecordCodec.readRecord(in));
        in.position(in.limit());
        in.limit(in.capacity());
    }
}
