package io.tidemark.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TlsAllocatorTest {
    private final TlsAllocator allocator = new TlsAllocator(UnpooledByteBufAllocator.DEFAULT);

    @Test
    void aReleasedBufferIsReusedEmptyByTheNextConnection() {
        ByteBuf first = allocator.heapBuffer(100).writeLong(1);
        first.release();
        ByteBuf second = new TlsAllocator(UnpooledByteBufAllocator.DEFAULT)
                .heapBuffer(WaitingResponses.PIECE_BYTES);
        assertThat(second.array()).isSameAs(first.array());
        assertThat(second.writerIndex()).isZero();
        second.release();
    }

    @Test
    void buffersThatAreInUseAreNotShared() {
        List<ByteBuf> buffers = IntStream.range(0, 5).mapToObj(i -> allocator.heapBuffer(4).writeInt(i))
                .toList();
        assertThat(buffers).map(ByteBuf::readInt).containsExactly(0, 1, 2, 3, 4);
        buffers.forEach(ByteBuf::release);
    }

    @Test
    void largerAndLimitedBuffersAreNotReused() {
        for (ByteBuf buffer : List.of(allocator.heapBuffer(WaitingResponses.PIECE_BYTES + 1),
                allocator.heapBuffer(8, 8)))
            assertThat(buffer.release()).as("is freed").isTrue();
    }
}
