package io.tidemark.common.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.Random;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageUtil;

/** Converts frames to bytes, and bytes to every kind of buffer. */
final class Frames {
    private Frames() {}

    /** The bytes that kafka-clients sends after the length prefix. */
    static byte[] byKafka(MessageVersion of, Message header, ApiMessage body) {
        ByteBuffer head = MessageUtil.toByteBufferAccessor(header, of.headerVersion()).buffer();
        ByteBuffer rest = MessageUtil.toByteBufferAccessor(body, of.version()).buffer();
        byte[] bytes = new byte[head.remaining() + rest.remaining()];
        head.get(bytes, 0, head.remaining());
        int headLength = bytes.length - rest.remaining();
        rest.get(bytes, headLength, rest.remaining());
        return bytes;
    }

    /**
     * Concatenates all parts of a frame, prefix included, and releases the frame. Its regions must be
     * {@link FakeRegion}s.
     */
    static byte[] joined(OutgoingFrame frame) {
        ByteBuf all = Unpooled.buffer();
        for (SendPart part : frame.parts()) {
            switch (part) {
                case SendPart.Bytes bytes -> all.writeBytes(bytes.buffer().duplicate());
                case SendPart.Records records -> all.writeBytes(((FakeRegion) records.region()).bytes());
            }
        }
        frame.release();
        byte[] bytes = new byte[all.readableBytes()];
        all.readBytes(bytes);
        return bytes;
    }

    static ByteBuf heap(ByteBufAllocator allocator, byte[] bytes) {
        // Does not begin at index 0, like a frame in a read buffer.
        return allocator.heapBuffer(bytes.length + 7).writeZero(7).skipBytes(7).writeBytes(bytes);
    }

    static ByteBuf direct(ByteBufAllocator allocator, byte[] bytes) {
        return allocator.directBuffer(bytes.length + 3).writeZero(3).skipBytes(3).writeBytes(bytes);
    }

    /** A composite buffer whose components are split at random positions. */
    static ByteBuf composite(ByteBufAllocator allocator, byte[] bytes, Random random) {
        CompositeByteBuf composite = allocator.compositeBuffer(8);
        int from = 0;
        for (int i = 0; i < 4; i++) {
            int to = i == 3 ? bytes.length : from + random.nextInt(bytes.length - from + 1);
            composite.addComponent(true,
                    allocator.directBuffer(to - from + 1).writeBytes(bytes, from, to - from));
            from = to;
        }
        return composite;
    }
}
