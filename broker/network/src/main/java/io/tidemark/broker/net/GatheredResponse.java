package io.tidemark.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.tidemark.common.wire.OutgoingFrame;
import io.tidemark.common.wire.SendPart;
import io.tidemark.replication.record.LogRegion;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Copies a response with its records from the page cache into one buffer. For a few batches that costs less than the
 * system calls with which the kernel sends each file region itself.
 */
final class GatheredResponse {
    /** The largest response that is copied; above, sendfile is cheaper. */
    static final int MAX_BYTES = 256 << 10;
    /** The same for the mean of its file regions, each of which costs a call of sendfile. */
    static final int MAX_REGION_BYTES = 64 << 10;
    /** The largest response that is copied if all its records are in the tails of their logs, where sendfile cannot reach. */
    static final int MAX_BUFFERED_BYTES = 1 << 20;

    private GatheredResponse() {}

    /** Returns whether the response is small enough, and contains file regions that are all cached. */
    static boolean shouldCopy(OutgoingFrame frame) {
        if (frame.parts().size() < 2 || frame.sizeInBytes() > MAX_BUFFERED_BYTES)
            return false;
        long regions = 0;
        boolean isBuffered = true;
        for (int i = 0; i < frame.parts().size(); i++) {
            if (frame.parts().get(i) instanceof SendPart.Records records) {
                LogRegion region = ((SegmentRegion) records.region()).region();
                isBuffered &= region.isBuffered();
                if ((!isBuffered && frame.sizeInBytes() > MAX_BYTES) || !region.isCachedFrom(0))
                    return false;
                regions++;
            }
        }
        return regions > 0 && (isBuffered || frame.sizeInBytes() <= regions * MAX_REGION_BYTES);
    }

    /**
     * Copies all parts, and releases them.
     *
     * @return the copy, for the caller to release
     * @throws IOException if a file cannot be read; all buffers are released then
     */
    static ByteBuf copy(OutgoingFrame frame, ByteBufAllocator allocator) throws IOException {
        ByteBuf all = allocator.directBuffer((int) frame.sizeInBytes());
        try {
            for (int i = 0; i < frame.parts().size(); i++)
                append(frame.parts().get(i), all);
            return all;
        } catch (IOException | RuntimeException e) {
            all.release();
            throw new IOException("failed to read records: " + e.getMessage(), e);
        } finally {
            frame.release();
        }
    }

    private static void append(SendPart part, ByteBuf all) throws IOException {
        switch (part) {
            case SendPart.Bytes bytes -> all.writeBytes(bytes.buffer());
            case SendPart.Records records -> {
                int size = records.sizeInBytes();
                if (size == 0)
                    return;
                ByteBuffer room = all.internalNioBuffer(all.writerIndex(), size);
                ((SegmentRegion) records.region()).region().read(room);
                all.writerIndex(all.writerIndex() + size);
            }
        }
    }
}
