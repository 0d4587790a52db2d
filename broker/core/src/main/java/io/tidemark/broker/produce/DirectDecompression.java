package io.tidemark.broker.produce;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.util.concurrent.FastThreadLocal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Map;
import org.apache.kafka.common.record.internal.CompressionType;
import org.jspecify.annotations.Nullable;
import org.xerial.snappy.SnappyError;

/**
 * The fast path of decompression: a thread's {@link FrameDecompressor}s and the buffer that they write to. They are
 * created at their first use, and freed when the thread ends.
 *
 * <p>It refuses no batch. One that is large, unusual or malformed is left to the streams of kafka-clients, so they
 * alone decide what is accepted, and with which error the rest is refused.
 */
final class DirectDecompression {
    /** The size of the buffer. librdkafka's batches have at most 1 MB before compression, unless configured. */
    static final int MAX_BYTES = 2 << 20;

    /** Without leak detection, since a buffer lives as long as its thread. */
    private static final UnpooledByteBufAllocator ALLOCATOR = new UnpooledByteBufAllocator(true, true);

    private static final FastThreadLocal<DirectDecompression> OF_THREAD = new FastThreadLocal<>() {
        @Override
        protected DirectDecompression initialValue() {
            return new DirectDecompression();
        }

        @Override
        protected void onRemoval(DirectDecompression ofThread) {
            ofThread.decompressors.values().forEach(FrameDecompressor::close);
            ofThread.memory.release();
        }
    };

    private final Map<CompressionType, FrameDecompressor> decompressors = new EnumMap<>(
            CompressionType.class);
    private final ByteBuf memory = ALLOCATOR.directBuffer(MAX_BYTES, MAX_BYTES);
    private final ByteBuffer out = memory.nioBuffer(0, MAX_BYTES);

    private DirectDecompression() {}

    /**
     * Returns the decompressed records, which are valid until the thread's next call, or null if they must be read from
     * a stream.
     *
     * @param records have passed {@link io.tidemark.replication.record.CompressionHeaderCheck}; their position, limit
     *        and byte order may be changed
     */
    static @Nullable ByteBuffer decompress(CompressionType codec, ByteBuffer records) {
        return records.isDirect() ? OF_THREAD.get().tryDecompress(codec, records) : null;
    }

    /** Returns the size of the buffers of all threads. */
    static long usedBytes() {
        return ALLOCATOR.metric().usedDirectMemory();
    }

    private @Nullable ByteBuffer tryDecompress(CompressionType codec, ByteBuffer records) {
        try {
            FrameDecompressor decompressor = decompressors.computeIfAbsent(codec,
                    DirectDecompression::create);
            return decompressor.decompress(records, out.clear()) ? out.flip() : null;
        } catch (IOException | RuntimeException | LinkageError | SnappyError e) {
            // The stream reports malformed data, and a native library that cannot be loaded.
            return null;
        }
    }

    private static FrameDecompressor create(CompressionType codec) {
        return switch (codec) {
            case GZIP -> new GzipDecompressor();
            case SNAPPY -> new SnappyDecompressor();
            case LZ4 -> new Lz4Decompressor();
            case ZSTD -> new ZstdDecompressor();
            case NONE -> throw new IllegalArgumentException("the records are not compressed");
        };
    }
}
