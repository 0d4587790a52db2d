package io.tidemark.broker.produce;

import io.tidemark.replication.record.CompressionHeaderCheck;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.xerial.snappy.Snappy;

/** Decompresses a raw snappy block, or snappy-java's stream of blocks, each after its size as a big-endian int32. */
final class SnappyDecompressor implements FrameDecompressor {
    @Override
    public boolean decompress(ByteBuffer in, ByteBuffer out) throws IOException {
        if (CompressionHeaderCheck.snappyLength(in) > out.remaining())
            return false;
        if (!CompressionHeaderCheck.isSnappyStream(in)) {
            decompressBlock(in, out);
            return true;
        }
        int end = in.limit();
        in.position(in.position() + CompressionHeaderCheck.SNAPPY_STREAM_HEADER_BYTES);
        while (in.hasRemaining()) {
            int size = in.getInt();
            decompressBlock(in.limit(in.position() + size), out);
            in.position(in.limit()).limit(end);
        }
        return true;
    }

    private static void decompressBlock(ByteBuffer block, ByteBuffer out) throws IOException {
        int length = Snappy.uncompress(block, out);
        out.limit(out.capacity()).position(out.position() + length);
    }
}
