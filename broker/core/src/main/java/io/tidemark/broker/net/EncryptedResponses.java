package io.tidemark.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.tidemark.common.wire.OutgoingFrame;
import io.tidemark.common.wire.SendPart;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The responses that wait for the socket of a connection with TLS. The kernel cannot send their records from the page
 * cache, so they are read and encrypted in pieces, each after the socket has taken the one before. A client that reads
 * slowly thus costs one piece of memory, however much it has requested. Owned by the connection's shard.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel, which is handled.
final class EncryptedResponses {
    /** The most bytes that are read and encrypted at once, which take the shard less than 100 microseconds. */
    static final int PIECE_BYTES = 128 << 10;

    private final Channel channel;
    private final Deque<SendPart> parts = new ArrayDeque<>();

    /** The bytes of the first part that have been read; 0 unless it consists of records. */
    private int done;

    /** The bytes of the waiting parts that are in memory. */
    private long bytesInMemory;

    EncryptedResponses(Channel channel) {
        this.channel = channel;
    }

    void add(OutgoingFrame frame) {
        for (SendPart part : frame.parts()) {
            parts.add(part);
            if (part instanceof SendPart.Bytes bytes)
                bytesInMemory += bytes.sizeInBytes();
        }
    }

    boolean isEmpty() {
        return parts.isEmpty();
    }

    long bytesInMemory() {
        return bytesInMemory;
    }

    /**
     * Writes the next piece, if the socket has taken those before.
     *
     * @throws IOException if records cannot be read; the connection must be closed then
     */
    void writePiece() throws IOException {
        int left = PIECE_BYTES;
        while (left > 0 && !parts.isEmpty() && channel.isWritable()) {
            switch (parts.getFirst()) {
                case SendPart.Bytes bytes -> {
                    left -= bytes.sizeInBytes();
                    bytesInMemory -= bytes.sizeInBytes();
                    parts.removeFirst();
                    channel.write(bytes.buffer(), channel.voidPromise());
                }
                case SendPart.Records records -> left -= write(records, left);
            }
        }
    }

    /** Writes some of the first part's records, and removes the part after its last ones. */
    private int write(SendPart.Records records, int most) throws IOException {
        int count = Math.min(most, records.sizeInBytes() - done);
        if (count > 0)
            channel.write(read((SegmentRegion) records.region(), count), channel.voidPromise());
        done += count;
        if (done == records.sizeInBytes()) {
            parts.removeFirst();
            records.release();
            done = 0;
        }
        return count;
    }

    private ByteBuf read(SegmentRegion records, int count) throws IOException {
        ByteBuf piece = channel.alloc().directBuffer(count, count);
        try {
            ByteBuffer room = piece.internalNioBuffer(0, count);
            records.region().read(room, done, count);
            return piece.writerIndex(count);
        } catch (IOException | RuntimeException e) {
            piece.release();
            throw new IOException("failed to read records: " + e.getMessage(), e);
        }
    }

    /** Releases what has not been written, since the connection has closed. */
    void release() {
        parts.forEach(SendPart::release);
        parts.clear();
        bytesInMemory = 0;
    }
}
