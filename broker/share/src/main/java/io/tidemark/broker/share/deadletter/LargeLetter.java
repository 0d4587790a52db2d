package io.tidemark.broker.share.deadletter;

import io.tidemark.broker.produce.RecordChecks;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/**
 * Makes a batch with the letter of one large record, compressed as its source is. The record passes through in pieces,
 * since it may have 64 MiB or more without compression. Used by one thread, which it blocks.
 */
final class LargeLetter {
    private static final byte MAGIC = 2;
    private static final int NONE = -1;
    private static final ByteBuffer PREFIX = ByteBuffer.wrap(Utils.utf8(PendingLetters.PREFIX));

    private final RecordBatch source;
    private final long offset;
    private final SimpleRecord empty;

    /**
     * @param source the intact batch that has the record
     * @param empty the letter without any of the record's contents
     */
    LargeLetter(ByteBuffer source, long offset, SimpleRecord empty) {
        this.source = new RecordBatch().wrap(source, source.position());
        this.offset = offset;
        this.empty = empty;
    }

    /**
     * Returns null if the batch would have more than {@code maxBytes}. A record begins with its size and has the number of
     * its headers before them, so this reads the source twice.
     */
    @Nullable
    MemoryRecords toBatch(int maxBytes) throws IOException {
        DataOutputStream counted = new DataOutputStream(OutputStream.nullOutputStream());
        int headers;
        try {
            headers = write(counted, 0, () -> false);
        } catch (IOException | RuntimeException malformed) {
            // No consumer can read such a record either.
            return MemoryRecords.withRecords(Compression.NONE, empty);
        }
        return compress(counted.size() - ByteUtils.sizeOfVarint(0) + ByteUtils.sizeOfVarint(headers), headers,
                maxBytes);
    }

    private @Nullable MemoryRecords compress(int size, int headers, int maxBytes) throws IOException {
        CompressionType codec = CompressionType.forId(source.codec());
        ByteBufferOutputStream bytes = new ByteBufferOutputStream(
                Math.min(maxBytes, source.sizeInBytes()) + DeadLetterTopics.HEADERS_BYTES);
        bytes.position(RecordBatch.HEADER_BYTES);
        try (DataOutputStream out = new DataOutputStream(
                new BufferedOutputStream(Compression.of(codec).build().wrapForOutput(bytes, MAGIC)))) {
            ByteUtils.writeVarint(size, out);
            write(out, headers, () -> bytes.position() > maxBytes);
        }
        ByteBuffer batch = bytes.buffer().flip();
        if (batch.limit() > maxBytes)
            return null;
        DefaultRecordBatch.writeHeader(batch, 0, 0, batch.limit(), MAGIC, codec, TimestampType.CREATE_TIME,
                empty.timestamp(), empty.timestamp(), NONE, (short) NONE, NONE, false, false, false, NONE, 1);
        return MemoryRecords.readableRecords(batch.rewind());
    }

    /**
     * Writes the letter without its size, and returns the number of its headers.
     *
     * @param isFull from when on the record's bytes are left out
     */
    private int write(DataOutputStream out, int headers, BooleanSupplier isFull) throws IOException {
        try (RecordInput in = new RecordInput(source)) {
            do {
                in.skipRemaining();
                in.next(RecordChecks.maxUnpackedBytes(source.sizeInBytes()) - in.position());
            } while (in.offset() < offset);
            FieldCopy fields = new FieldCopy(in, out, Channels.newChannel(out), isFull);
            out.write(new byte[3]); // The attributes, and the deltas of the timestamp and the offset.
            fields.copyField(); // The key.
            fields.copyField(); // The value.
            ByteUtils.writeVarint(headers, out);
            int written = empty.headers().length;
            for (long left = in.number(); left > 0; left--)
                written += fields.copyHeader() ? 1 : 0;
            for (Header each : empty.headers()) {
                writeField(Utils.utf8(each.key()), out);
                writeField(each.value(), out);
            }
            return written;
        }
    }

    private static void writeField(byte[] field, DataOutputStream out) throws IOException {
        ByteUtils.writeVarint(field.length, out);
        out.write(field);
    }

    /** @param channel writes to {@code out} */
    private record FieldCopy(RecordInput in, DataOutputStream out, WritableByteChannel channel,
            BooleanSupplier isFull) {
        void copyField() throws IOException {
            int length = Math.toIntExact(in.number());
            if (!isFull.getAsBoolean())
                ByteUtils.writeVarint(length, out);
            copy(length);
        }

        /** Skips a header of an earlier letter, and then returns false. */
        boolean copyHeader() throws IOException {
            int length = Math.toIntExact(in.number());
            ByteBuffer start = Objects.requireNonNull(in.bytes(Math.min(length, PREFIX.remaining())));
            int rest = length - start.remaining();
            if (start.equals(PREFIX) || isFull.getAsBoolean()) {
                in.firstBytes(rest, 0);
                in.firstBytes(in.number(), 0);
                return false;
            }
            ByteUtils.writeVarint(length, out);
            channel.write(start);
            copy(rest);
            copyField();
            return true;
        }

        private void copy(int length) throws IOException {
            for (int left = length; left > 0;) {
                ByteBuffer piece = in.piece(left);
                left -= piece.remaining();
                if (!isFull.getAsBoolean())
                    channel.write(piece);
            }
        }
    }
}
