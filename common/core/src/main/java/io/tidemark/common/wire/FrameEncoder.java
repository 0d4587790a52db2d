package io.tidemark.common.wire;

import io.netty.buffer.ByteBuf;
import java.util.function.IntFunction;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageSizeAccumulator;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/** Writes length, header and body, with all but the records in one buffer of the right size. Stateless. */
final class FrameEncoder {
    private FrameEncoder() {}

    static OutgoingFrame encode(Message header, short headerVersion, Message body, short version,
            IntFunction<ByteBuf> buffers) {
        ObjectSerializationCache cache = new ObjectSerializationCache();
        MessageSizeAccumulator size = new MessageSizeAccumulator();
        header.addSize(size, cache, headerVersion);
        body.addSize(size, cache, version);
        ByteBuf head = buffers.apply(Framer.PREFIX_BYTES + headSize(body, size));
        ByteBufWritable out = new ByteBufWritable(head);
        try {
            out.writeInt(size.totalSize());
            header.write(out, cache, headerVersion);
            body.write(out, cache, version);
            return checked(out, size.totalSize());
        } catch (RuntimeException e) {
            out.discard();
            throw e;
        }
    }

    /**
     * Completes the frame of a {@link PlainFormat plain} message, or releases {@code head} and throws.
     *
     * @param head has room for the length, and then the fields of a flexible header
     */
    static <M extends Message> OutgoingFrame encodePlain(ByteBuf head, PlainFormat<M> format, M body,
            short version) {
        int lengthIndex = head.readerIndex();
        ByteBufWritable out = new ByteBufWritable(head);
        try {
            out.writeNoTags();
            format.write(body, version, out);
            head.setInt(lengthIndex, Math.toIntExact(out.sizeInBytes() - Framer.PREFIX_BYTES));
            return out.finish();
        } catch (RuntimeException e) {
            out.discard();
            throw e;
        }
    }

    /** Kafka counts records and some byte fields as zero-copy; here only records are. */
    private static int headSize(Message body, MessageSizeAccumulator size) {
        return hasRecords(body) ? size.sizeExcludingZeroCopy() : size.totalSize();
    }

    private static boolean hasRecords(Message body) {
        return body instanceof FetchResponseData || body instanceof ProduceRequestData
                || body instanceof ShareFetchResponseData || body instanceof FetchSnapshotResponseData;
    }

    /** The announced length must be the sum of the parts, or the peer could not find the next frame. */
    private static OutgoingFrame checked(ByteBufWritable out, int announced) {
        long written = out.sizeInBytes() - Framer.PREFIX_BYTES;
        if (written != announced || announced <= 0) {
            throw new IllegalStateException(
                    "a frame of " + written + " bytes was announced as " + announced);
        }
        return out.finish();
    }
}
