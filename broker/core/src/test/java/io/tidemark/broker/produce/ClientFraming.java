package io.tidemark.broker.produce;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdOutputStream;
import io.tidemark.replication.record.RecordBatch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import net.jpountz.lz4.LZ4FrameOutputStream;
import net.jpountz.lz4.LZ4FrameOutputStream.BLOCKSIZE;
import net.jpountz.lz4.LZ4FrameOutputStream.FLG.Bits;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.xerial.snappy.Snappy;
import org.xerial.snappy.SnappyOutputStream;

/** The ways in which clients frame compressed records. Kafka's consumer reads all of them. */
enum ClientFraming {
    GZIP(CompressionType.GZIP, true),
    GZIP_WITH_NAME(CompressionType.GZIP, false),
    GZIP_TWO_MEMBERS(CompressionType.GZIP, false),
    SNAPPY(CompressionType.SNAPPY, true),
    SNAPPY_RAW(CompressionType.SNAPPY, true),
    SNAPPY_SMALL_BLOCKS(CompressionType.SNAPPY, true),
    LZ4(CompressionType.LZ4, true),
    LZ4_CONTENT_SIZE_AND_CHECKSUM(CompressionType.LZ4, true),
    LZ4_BLOCKS_OF_1_MIB(CompressionType.LZ4, true),
    LZ4_BLOCKS_OF_4_MIB(CompressionType.LZ4, false),
    LZ4_BLOCK_CHECKSUMS(CompressionType.LZ4, false),
    ZSTD(CompressionType.ZSTD, true),
    ZSTD_CONTENT_SIZE(CompressionType.ZSTD, true),
    ZSTD_CHECKSUM(CompressionType.ZSTD, true),
    ZSTD_LARGE_WINDOW(CompressionType.ZSTD, false),
    ZSTD_TWO_FRAMES(CompressionType.ZSTD, false);

    final CompressionType codec;
    final boolean hasFastPath;

    ClientFraming(CompressionType codec, boolean hasFastPath) {
        this.codec = codec;
        this.hasFastPath = hasFastPath;
    }

    byte[] compress(byte[] plain) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        return switch (this) {
            case GZIP, SNAPPY, LZ4, ZSTD -> asKafka(plain);
            case GZIP_WITH_NAME -> withName(asKafka(plain));
            case GZIP_TWO_MEMBERS, ZSTD_TWO_FRAMES -> concat(asKafka(Arrays.copyOf(plain, plain.length / 2)),
                    asKafka(Arrays.copyOfRange(plain, plain.length / 2, plain.length)));
            case SNAPPY_RAW -> Snappy.compress(plain);
            case SNAPPY_SMALL_BLOCKS -> written(plain, new SnappyOutputStream(out, 1_024), out);
            case LZ4_CONTENT_SIZE_AND_CHECKSUM -> written(plain,
                    new LZ4FrameOutputStream(out, BLOCKSIZE.SIZE_256KB,
                            plain.length, Bits.BLOCK_INDEPENDENCE, Bits.CONTENT_SIZE, Bits.CONTENT_CHECKSUM),
                    out);
            case LZ4_BLOCKS_OF_1_MIB ->
                written(plain, new LZ4FrameOutputStream(out, BLOCKSIZE.SIZE_1MB), out);
            case LZ4_BLOCKS_OF_4_MIB ->
                written(plain, new LZ4FrameOutputStream(out, BLOCKSIZE.SIZE_4MB), out);
            case LZ4_BLOCK_CHECKSUMS -> written(plain,
                    new LZ4FrameOutputStream(out, BLOCKSIZE.SIZE_64KB, Bits.BLOCK_INDEPENDENCE,
                            Bits.BLOCK_CHECKSUM),
                    out);
            case ZSTD_CONTENT_SIZE -> Zstd.compress(plain);
            case ZSTD_CHECKSUM -> written(plain, new ZstdOutputStream(out).setChecksum(true), out);
            case ZSTD_LARGE_WINDOW -> withLargestWindow(asKafka(plain));
        };
    }

    private static byte[] withName(byte[] member) {
        member[3] = 0x08;
        return concat(Arrays.copyOf(member, 10), new byte[] {'n', 0},
                Arrays.copyOfRange(member, 10, member.length));
    }

    /** Declares 128 MiB, the most that consumers accept. */
    private static byte[] withLargestWindow(byte[] frame) {
        frame[5] = (byte) ((27 - 10) << 3);
        return frame;
    }

    private byte[] asKafka(byte[] plain) throws IOException {
        ByteBufferOutputStream out = new ByteBufferOutputStream(plain.length);
        try (OutputStream stream = Compression.of(codec).build().wrapForOutput(out, RecordBatch.MAGIC)) {
            stream.write(plain);
        }
        byte[] bytes = new byte[out.position()];
        out.buffer().get(0, bytes);
        return bytes;
    }

    private static byte[] written(byte[] plain, OutputStream stream, ByteArrayOutputStream out)
            throws IOException {
        try (stream) {
            stream.write(plain);
        }
        return out.toByteArray();
    }

    static byte[] concat(byte[]... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (byte[] part : parts)
            out.writeBytes(part);
        return out.toByteArray();
    }
}
