package io.tidemark.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.tidemark.common.port.Clock;
import io.tidemark.common.wire.OutgoingFrame;
import io.tidemark.common.wire.SendPart;
import io.tidemark.replication.pages.CachedPages;
import io.tidemark.replication.pages.ReadPriority;
import io.tidemark.replication.record.LogRegion;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The responses with records that wait for a connection's socket, and those behind them. Records are written in pieces,
 * each after the socket has taken the one before, and only while they are in the page cache; evicted ones are loaded
 * again first. The kernel sends the pieces, except with TLS. There they are read and encrypted, so a client that reads
 * slowly costs one piece of memory, however much it has requested. Owned by the connection's shard.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel, which is handled.
final class WaitingResponses {
    /**
     * The most bytes that are read and encrypted at once, which take the shard less than 100 microseconds. With the
     * headers and tags of their TLS records they fit a pooled buffer of 128 KiB.
     */
    static final int PIECE_BYTES = 127 << 10;

    /** The piece of a client while memory is scarce. Encrypted, it fits {@link NetLimits#FREE_UNSENT_BYTES}. */
    private static final int SMALL_PIECE_BYTES = 7 << 10;
    /** The most bytes of one sendfile, and of one load. */
    private static final int FILE_PIECE_BYTES = 2 << 20;

    /** The most calls of sendfile in one turn of the shard. */
    private static final int FILE_PIECES_PER_TURN = 16;

    /** What a backfill sends in one turn: a replicated write takes several turns, and waits for it in each. */
    private static final int BACKFILL_PIECE_BYTES = 256 << 10;

    /** The heap that a waiting part takes beside its bytes, as Netty counts it. */
    private static final int PART_BYTES = 96;

    private final ClientConnection connection;
    private final Channel channel;
    private final Clock clock;
    private final ClientMemoryLimit unsent;
    private final boolean isEncrypted;
    private final Runnable onReady;
    private final Deque<SendPart> parts = new ArrayDeque<>(0);

    /** The bytes of the first part that have been written; 0 unless it consists of records. */
    private int done;

    /** The bytes of the waiting parts that are in memory. */
    private long bytesInMemory;

    /** Whether a piece of the first part is being loaded, or sent by the kernel. */
    private boolean isBusy;
    private boolean isSmallPieceUnsent;

    /** @param onReady called when {@link #isReady} may have become true */
    WaitingResponses(ClientConnection connection, Channel channel, ListenerContext context,
            Runnable onReady) {
        this.connection = connection;
        this.channel = channel;
        this.clock = context.clock();
        this.unsent = context.unsent();
        this.isEncrypted = context.security().isEncrypted();
        this.onReady = onReady;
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
        return bytesInMemory + (long) PART_BYTES * parts.size();
    }

    /** Returns whether the connection should take no further request for now. */
    boolean isFull() {
        return isEncrypted ? !isEmpty() : bytesInMemory() > channel.config().getWriteBufferHighWaterMark();
    }

    /** Returns whether there is something to write, and the socket has taken what came before. */
    boolean isReady() {
        return !parts.isEmpty() && !isBusy && !isSmallPieceUnsent && channel.isWritable();
    }

    /**
     * Writes as much as one turn of the shard allows.
     *
     * @throws IOException if records cannot be read; the connection must be closed then
     */
    void writePiece() throws IOException {
        if (!isEncrypted)
            sendParts();
        else if (!isEmpty() && unsent.isHalfUsed() && !connection.isBroker())
            sendSmallPieces();
        else if (isReady())
            writeUnlessEmpty(nextPieceToEncrypt(PIECE_BYTES));
    }

    /**
     * Encrypts hardly more than the socket takes. Many consumers do not read while they process their last records, and
     * a few hundred full pieces would get them closed.
     */
    private void sendSmallPieces() throws IOException {
        for (int left = PIECE_BYTES; left > 0 && isReady(); left -= SMALL_PIECE_BYTES) {
            ByteBuf piece = nextPieceToEncrypt(SMALL_PIECE_BYTES);
            if (!piece.isReadable()) {
                piece.release();
                return;
            }
            isSmallPieceUnsent = true;
            channel.writeAndFlush(piece).addListener(written -> {
                if (written.isSuccess()) {
                    isSmallPieceUnsent = false;
                    onReady.run();
                } else {
                    channel.close();
                }
            });
        }
    }

    private void writeUnlessEmpty(ByteBuf piece) {
        if (piece.isReadable())
            channel.write(piece, channel.voidPromise());
        else
            piece.release();
    }

    private void sendParts() throws IOException {
        int left = PIECE_BYTES;
        while (left > 0 && isReady()) {
            switch (parts.getFirst()) {
                case SendPart.Bytes bytes -> {
                    left -= bytes.sizeInBytes();
                    channel.write(takeFirst(bytes), channel.voidPromise());
                }
                case SendPart.Records records -> left -= send(((SegmentRegion) records.region()).region());
            }
        }
    }

    /** Sends or loads a piece of the first part; returns how much of the turn's {@link #PIECE_BYTES} that has used. */
    private int send(LogRegion records) throws IOException {
        long inFile = records.openFile().bufferedFrom() - records.position() - done;
        if (inFile <= 0)
            return copy(records);
        CachedPages pages = records.file().pages();
        boolean isBackfill = pages != null && pages.isBeforeLoaded(records.position())
                && !connection.isBroker();
        int count = Math.min(isBackfill ? BACKFILL_PIECE_BYTES : FILE_PIECE_BYTES,
                (int) Math.min(inFile, records.bytes() - done));
        if (count == 0) {
            advance(0);
        } else if (!records.isCached(done, count)) {
            load(records);
        } else {
            isBusy = true;
            channel.writeAndFlush(
                    new CachedFileRegion(records.retainedSlice(done, count), clock, this::resume),
                    channel.voidPromise());
        }
        return isBackfill ? count : PIECE_BYTES / FILE_PIECES_PER_TURN;
    }

    /** Sends a piece of records that this process has in its memory. */
    private int copy(LogRegion records) throws IOException {
        int count = Math.min(PIECE_BYTES, records.bytes() - done);
        ByteBuf piece = channel.alloc().directBuffer(count, count);
        read(records, piece);
        writeUnlessEmpty(piece);
        return count;
    }

    /** Gathers the next parts in one buffer. If each had its own, Netty would copy them together for the engine. */
    private ByteBuf nextPieceToEncrypt(int maxBytes) throws IOException {
        if (parts.getFirst() instanceof SendPart.Bytes bytes && bytes.sizeInBytes() > maxBytes)
            return takeFirst(bytes);
        ByteBuf piece = channel.alloc().directBuffer(maxBytes, maxBytes);
        try {
            fill(piece);
            return piece;
        } catch (IOException | RuntimeException e) {
            piece.release();
            throw new IOException("failed to read records: " + e.getMessage(), e);
        }
    }

    private void fill(ByteBuf piece) throws IOException {
        while (piece.isWritable() && isReady()) {
            switch (parts.getFirst()) {
                case SendPart.Bytes bytes -> {
                    if (!piece.isWritable(bytes.sizeInBytes()))
                        return;
                    piece.writeBytes(takeFirst(bytes));
                    bytes.release();
                }
                case SendPart.Records records -> read(((SegmentRegion) records.region()).region(), piece);
            }
        }
    }

    /** Reads as much of the first part as fits into a piece, or loads it. */
    private void read(LogRegion records, ByteBuf piece) throws IOException {
        int count = Math.min(piece.writableBytes(), records.bytes() - done);
        if (count == 0) {
            advance(0);
        } else if (!records.isCached(done, count)) {
            load(records);
        } else {
            records.read(piece.internalNioBuffer(piece.writerIndex(), count), done, count);
            piece.writerIndex(piece.writerIndex() + count);
            advance(count);
        }
    }

    /** Removes the first part, and returns its buffer for the caller to release. */
    private ByteBuf takeFirst(SendPart.Bytes first) {
        parts.removeFirst();
        bytesInMemory -= first.sizeInBytes();
        return first.buffer();
    }

    private void load(LogRegion records) {
        isBusy = true;
        records.load(done, Math.min(FILE_PIECE_BYTES, records.bytes() - done),
                connection.isBroker() ? ReadPriority.LIVE : ReadPriority.BACKFILL, connection.shard(),
                () -> resume(0));
    }

    private void resume(int sentBytes) {
        isBusy = false;
        advance(sentBytes);
        onReady.run();
    }

    /** Removes the first part after its last records. There is none if the connection has closed meanwhile. */
    private void advance(int count) {
        done += count;
        if (!parts.isEmpty() && done == parts.getFirst().sizeInBytes()) {
            parts.removeFirst().release();
            done = 0;
        }
    }

    /** Releases what has not been written, since the connection has closed. */
    void release() {
        parts.forEach(SendPart::release);
        parts.clear();
        bytesInMemory = 0;
    }
}
