package io.tidemark.broker.net.frame;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.tidemark.common.wire.WireLimits;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class FrameReceiverTest {
    private final FrameReceiver receiver = new FrameReceiver(UnpooledByteBufAllocator.DEFAULT,
            WireLimits.REQUESTS);

    @AfterEach
    void release() {
        receiver.release();
    }

    @Test
    void firstBufferGrowsWithLargeFrames() {
        assertThat(firstBufferBytes()).isEqualTo(FrameReceiver.FIRST_BUFFER_BYTES);
        for (int i = 0; i < 3; i++) receive(33 << 10);
        assertThat(firstBufferBytes()).isEqualTo(64 << 10);
        for (int i = 0; i < 9; i++) receive(1 << 20);
        assertThat(firstBufferBytes()).isEqualTo(FrameReceiver.MAX_FIRST_BUFFER_BYTES);
    }

    @Test
    void firstBufferShrinksWithSmallFrames() {
        for (int i = 0; i < 9; i++) receive(1 << 20);
        for (int i = 0; i < 9; i++) receive(100);
        assertThat(firstBufferBytes()).isEqualTo(FrameReceiver.FIRST_BUFFER_BYTES);
    }

    /** Five pipelined requests of 30 KiB each take one turn of the event loop, and one write of their records. */
    @Test
    void oneReadTakesSeveralPipelinedFrames() {
        for (int i = 0; i < 9; i++)
            receivePipelined(5, 30 << 10);
        assertThat(firstBufferBytes()).isEqualTo(FrameReceiver.MAX_FIRST_BUFFER_BYTES);
    }

    /** A decrypted buffer can hold more complete frames than the largest first buffer has space for. */
    @Test
    @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void manyFramesFromTlsAreReceivedAtOnce() {
        int bytes = (8 << 10) - Integer.BYTES;
        ByteBuf decrypted = UnpooledByteBufAllocator.DEFAULT.buffer();
        for (int i = 0; i < 40; i++)
            decrypted.writeInt(bytes).writeZero(bytes);
        receiver.received(decrypted);
        int taken = 0;
        for (ByteBuf frame = receiver.nextFrame(); frame != null; frame = receiver.nextFrame()) {
            frame.release();
            taken++;
        }
        assertThat(taken).isEqualTo(40);
    }

    @Test
    void announcedLengthOfRequestAllocatesLittle() {
        assertThat(secondBufferBytes(receiver, 1 << 20)).isEqualTo(64 << 10);
    }

    @Test
    void responseGetsItsSizeInOneStep() {
        FrameReceiver responses = FrameReceiver.ofResponses(UnpooledByteBufAllocator.DEFAULT);
        assertThat(secondBufferBytes(responses, 1 << 20)).isEqualTo(Integer.BYTES + (1 << 20));
    }

    @Test
    void announcedLengthOfResponseAllocatesUpToLimit() {
        FrameReceiver responses = FrameReceiver.ofResponses(UnpooledByteBufAllocator.DEFAULT);
        assertThat(secondBufferBytes(responses, 64 << 20)).isEqualTo(FrameReceiver.RESPONSE_UPFRONT_BYTES);
    }

    /** Fills the first buffer with the beginning of a frame, and returns the size of the next one. */
    private static int secondBufferBytes(FrameReceiver target, int announcedBytes) {
        ByteBuf first = target.nextBuffer().writeInt(announcedBytes);
        target.received(first.writeZero(first.writableBytes()));
        ByteBuf second = target.nextBuffer();
        try {
            return second.capacity();
        } finally {
            second.release();
            target.release();
        }
    }

    /** Receives frames that are all available in the socket, as many bytes per read as the buffer has space for. */
    private void receivePipelined(int frames, int bytes) {
        ByteBuf waiting = UnpooledByteBufAllocator.DEFAULT.buffer();
        for (int i = 0; i < frames; i++)
            waiting.writeInt(bytes).writeZero(bytes);
        int taken = 0;
        while (waiting.isReadable()) {
            ByteBuf buffer = receiver.nextBuffer();
            buffer.writeBytes(waiting, Math.min(waiting.readableBytes(), buffer.writableBytes()));
            receiver.received(buffer);
            for (ByteBuf frame = receiver.nextFrame(); frame != null; frame = receiver.nextFrame()) {
                assertThat(frame.readableBytes()).isEqualTo(bytes);
                frame.release();
                taken++;
            }
        }
        waiting.release();
        assertThat(taken).isEqualTo(frames);
    }

    /** Returns the size of the first buffer. */
    private int firstBufferBytes() {
        ByteBuf next = receiver.nextBuffer();
        try {
            return next.writableBytes();
        } finally {
            next.release();
            receiver.release();
        }
    }

    /** Receives one frame, in as many reads as it has buffers. */
    private void receive(int bytes) {
        int left = bytes;
        boolean isFirst = true;
        while (left > 0) {
            ByteBuf buffer = receiver.nextBuffer();
            if (isFirst)
                buffer.writeInt(bytes);
            isFirst = false;
            int now = Math.min(left, buffer.writableBytes());
            buffer.writeZero(now);
            left -= now;
            receiver.received(buffer);
        }
        ByteBuf frame = Objects.requireNonNull(receiver.nextFrame());
        assertThat(frame.readableBytes()).isEqualTo(bytes);
        frame.release();
    }
}
