package io.tidemark.common.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * Receives what the generated messages write. Everything except records is written to one buffer, the head; records
 * become a part of their own, and the head is cut at their position. Byte fields that are not records are copied into
 * the head, since they are small and may lie in a frame that is released before the response is sent. Owned by one
 * thread.
 */
final class ByteBufWritable implements Writable {
    private static final int PARTS_WITH_ONE_REGION = 3;

    private final ByteBuf head;

    /** The pieces of the head up to its reader index, and the records after each; null without records. */
    private @Nullable List<SendPart> parts;

    ByteBufWritable(ByteBuf head) {
        this.head = head;
    }

    @Override
    public void writeByte(byte value) {
        head.writeByte(value);
    }

    @Override
    public void writeShort(short value) {
        head.writeShort(value);
    }

    @Override
    public void writeInt(int value) {
        head.writeInt(value);
    }

    @Override
    public void writeLong(long value) {
        head.writeLong(value);
    }

    @Override
    public void writeDouble(double value) {
        head.writeDouble(value);
    }

    @Override
    public void writeByteArray(byte[] bytes) {
        head.writeBytes(bytes);
    }

    @Override
    public void writeByteBuffer(ByteBuffer bytes) {
        head.writeBytes(bytes.duplicate());
    }

    @Override
    public void writeUnsignedVarint(int value) {
        int rest = value;
        while ((rest & ~0x7f) != 0) {
            head.writeByte((rest & 0x7f) | 0x80);
            rest >>>= 7;
        }
        head.writeByte(rest);
    }

    @Override
    public void writeVarint(int value) {
        writeUnsignedVarint((value << 1) ^ (value >> 31));
    }

    @Override
    public void writeVarlong(long value) {
        long rest = (value << 1) ^ (value >> 63);
        while ((rest & ~0x7fL) != 0) {
            head.writeByte((int) (rest & 0x7f) | 0x80);
            rest >>>= 7;
        }
        head.writeByte((int) rest);
    }

    /** Writes the length of an array, a string or records in a flexible version. */
    void writeCompactLength(int length) {
        writeUnsignedVarint(length + 1);
    }

    void writeCompactString(String text) {
        int bytes = ByteBufUtil.utf8Bytes(text);
        writeCompactLength(bytes);
        ByteBufUtil.reserveAndWriteUtf8(head, text, bytes);
    }

    /** Ends a struct without tagged fields. */
    void writeNoTags() {
        head.writeByte(0);
    }

    @Override
    public void writeRecords(BaseRecords records) {
        // An empty region is a part as well, since it may keep a file open and must be released.
        if (records.sizeInBytes() == 0 && !(records instanceof RecordsRegion)) {
            return;
        }
        SendPart part = part(records);
        if (parts == null) {
            parts = new ArrayList<>(PARTS_WITH_ONE_REGION);
        }
        cutHead(parts);
        parts.add(part);
    }

    private void cutHead(List<SendPart> into) {
        if (head.isReadable()) {
            into.add(new SendPart.Bytes(head.readRetainedSlice(head.readableBytes())));
        }
    }

    private static SendPart part(BaseRecords records) {
        return switch (records) {
            case RecordsRegion region -> new SendPart.Records(region);
            case MemoryRecords inMemory -> new SendPart.Bytes(Unpooled.wrappedBuffer(inMemory.buffer()));
            case UnalignedMemoryRecords inMemory -> new SendPart.Bytes(
                    Unpooled.wrappedBuffer(inMemory.buffer()));
            default -> throw new IllegalArgumentException(
                    "cannot send records of " + records.getClass().getName());
        };
    }

    /** Everything written so far, records included, in bytes. */
    long sizeInBytes() {
        return head.readableBytes() + (parts == null ? 0 : OutgoingFrame.WithRecords.sizeOf(parts));
    }

    /** Returns the frame. Its parts take over the head, which is freed when all of them are released. */
    OutgoingFrame finish() {
        if (parts == null) {
            return new OutgoingFrame.Whole(head);
        }
        cutHead(parts);
        head.release();
        return new OutgoingFrame.WithRecords(parts);
    }

    /** Frees the head instead of finishing the frame. The caller keeps the regions. */
    void discard() {
        if (parts != null) {
            parts.stream().filter(SendPart.Bytes.class::isInstance).forEach(SendPart::release);
        }
        head.release();
    }
}
