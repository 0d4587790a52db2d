package io.tidemark.broker.net.frame;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.tidemark.common.system.DirectMemory;
import io.tidemark.common.wire.Framer;
import io.tidemark.common.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * Assembles frames from the bytes of one connection. A large frame is read directly into a buffer of its own, which
 * grows with the received bytes: the length that a client announces does not allocate memory. Owned by the
 * connection's shard.
 *
 * <pre>
 *   {@link #nextBuffer} -> the socket writes into it -> {@link #received} -> {@link #nextFrame} until null
 * </pre>
 */
public final class FrameReceiver {
    /** The initial size of the first buffer, which has room for many small frames. */
    public static final int FIRST_BUFFER_BYTES = 8 << 10;

    /** The largest first buffer, on a connection that sends much. */
    static final int MAX_FIRST_BUFFER_BYTES = 128 << 10;

    /** Covers the largest response to a follower, with the default of {@code replica.fetch.response.max.bytes}. */
    static final int RESPONSE_UPFRONT_BYTES = 24 << 20;

    /** The result of {@link #nextApiKey} before the key has arrived. */
    public static final int NO_API_KEY = Integer.MIN_VALUE;

    private static final int REQUEST_UPFRONT_BYTES = 64 << 10;
    private static final short TLS_HANDSHAKE = 0x1603;

    private final ByteBufAllocator allocator;

    /** How much of a frame's announced length is allocated before the bytes have arrived. */
    private final int upfrontBytes;
    private WireLimits limits;

    /** Replaces {@link #upfrontBytes} for the next frame, if it is more. */
    private int expectedBytes;

    /** Received bytes that are not yet returned as a frame; the socket appends to them. */
    private @Nullable ByteBuf buffer;

    /**
     * The size of the next first buffer. It adapts to the received amounts, so that one read takes all bytes that are
     * available. Several requests of a client that pipelines them then cost one turn, and their records one write.
     */
    private int firstBytes = FIRST_BUFFER_BYTES;

    /**
     * Whether the buffer continues a full one: then a small amount in it does not mean that the client sends little.
     */
    private boolean isContinued;

    public FrameReceiver(ByteBufAllocator allocator, WireLimits limits) {
        this(allocator, limits, REQUEST_UPFRONT_BYTES);
    }

    private FrameReceiver(ByteBufAllocator allocator, WireLimits limits, int upfrontBytes) {
        this.allocator = allocator;
        this.limits = limits;
        this.upfrontBytes = upfrontBytes;
    }

    /**
     * Returns a receiver for the responses of another broker. This node has requested them, so a buffer gets its
     * frame's size in one step: doubling it would copy most replicated bytes once more.
     */
    public static FrameReceiver ofResponses(ByteBufAllocator allocator) {
        return new FrameReceiver(allocator, WireLimits.RESPONSES, RESPONSE_UPFRONT_BYTES);
    }

    /** Changes the limits of all further frames. */
    public void limit(WireLimits ofFrames) {
        limits = ofFrames;
    }

    /**
     * Returns a buffer with free space, retained for the caller, who must pass it to {@link #received}.
     *
     * @throws NoMemoryForFrame if the current frame does not fit into the direct memory
     */
    ByteBuf nextBuffer() {
        ByteBuf current = buffer;
        if (current == null) {
            if (firstBytes > FIRST_BUFFER_BYTES && !DirectMemory.hasRoomFor(firstBytes))
                firstBytes = FIRST_BUFFER_BYTES;
            current = allocator.directBuffer(firstBytes, firstBytes);
            buffer = current;
            isContinued = false;
        } else if (!current.isWritable())
            current = grow(current);
        return current.retain();
    }

    /** Accepts the buffer of {@link #nextBuffer} after a read, or bytes from another source (TLS). Releases it. */
    @SuppressWarnings("ReferenceEquality")
    public void received(ByteBuf bytes) {
        try {
            if (bytes != buffer)
                append(bytes);
        } finally {
            bytes.release();
        }
    }

    private void append(ByteBuf bytes) {
        while (bytes.isReadable()) {
            ByteBuf room = nextBuffer();
            room.writeBytes(bytes, Math.min(bytes.readableBytes(), room.writableBytes()));
            room.release();
        }
    }

    /**
     * Returns the next frame without its length prefix, retained for the caller; null if it is incomplete.
     *
     * @throws io.tidemark.common.wire.MalformedFrame if the length is invalid
     */
    public @Nullable ByteBuf nextFrame() {
        ByteBuf current = buffer;
        if (current == null)
            return null;
        ByteBuf frame = Framer.next(current, limits);
        if (frame != null)
            expectedBytes = 0;
        if (!current.isReadable()) {
            adaptSize(current);
            current.release();
            buffer = null;
        }
        return frame;
    }

    /**
     * Returns whether {@link #nextFrame} would return a frame.
     *
     * @throws io.tidemark.common.wire.MalformedFrame if the length is invalid
     */
    public boolean hasFrame() {
        ByteBuf current = buffer;
        if (current == null)
            return false;
        int length = Framer.peekLength(current, limits);
        return length != Framer.INCOMPLETE && current.readableBytes() >= Framer.PREFIX_BYTES + length;
    }

    /**
     * Returns the length that the next frame announces, or {@link Framer#INCOMPLETE}.
     *
     * @throws io.tidemark.common.wire.MalformedFrame if the length is invalid
     */
    public int nextLength() {
        return buffer == null ? Framer.INCOMPLETE : Framer.peekLength(buffer, limits);
    }

    /** Returns the API key with which the next frame begins, or {@link #NO_API_KEY}. */
    public int nextApiKey() {
        return buffer == null || buffer.readableBytes() < Framer.PREFIX_BYTES + Short.BYTES ? NO_API_KEY
                : buffer.getShort(buffer.readerIndex() + Framer.PREFIX_BYTES);
    }

    /** Allows this much of the next frame to be allocated before it has arrived, since its memory is reserved. */
    public void expect(int bytes) {
        expectedBytes = Framer.PREFIX_BYTES + bytes;
    }

    /** Frees what {@link #expect} has allocated ahead of the bytes, and returns the size of the remaining buffer. */
    public int trim() {
        expectedBytes = 0;
        ByteBuf current = buffer;
        if (current == null)
            return 0;
        int received = current.readableBytes();
        if (current.capacity() <= 2L * received || !DirectMemory.hasRoomFor(received))
            return current.capacity();
        buffer = allocator.directBuffer(received, received).writeBytes(current);
        current.release();
        return received;
    }

    /** Makes the next first buffer as small as that of a new connection. */
    public void shrinkFirstBuffer() {
        firstBytes = FIRST_BUFFER_BYTES;
    }

    /** Returns whether the received bytes begin with a TLS handshake: its type, 22, and a version 3.x. */
    public boolean beginsWithTls() {
        ByteBuf current = buffer;
        return current != null && current.readableBytes() >= 2
                && current.getShort(current.readerIndex()) == TLS_HANDSHAKE;
    }

    /**
     * Adapts the size of the next first buffer: doubles it after a full buffer, halves it after one that was filled
     * to less than a fourth.
     */
    private void adaptSize(ByteBuf filled) {
        if (!filled.isWritable())
            firstBytes = Math.min(2 * firstBytes, MAX_FIRST_BUFFER_BYTES);
        else if (!isContinued && filled.writerIndex() < firstBytes / 4)
            firstBytes = Math.max(firstBytes / 2, FIRST_BUFFER_BYTES);
    }

    /** Returns the received bytes of an incomplete frame. */
    public int partialBytes() {
        ByteBuf current = buffer;
        return current == null ? 0 : current.readableBytes();
    }

    /** Copies the received bytes to a larger buffer: of the frame's size, or of twice the received bytes. */
    private ByteBuf grow(ByteBuf full) {
        int received = full.readableBytes();
        int length = Framer.peekLength(full, limits);
        int whole = length == Framer.INCOMPLETE ? FIRST_BUFFER_BYTES : Framer.PREFIX_BYTES + length;
        adaptSize(full);
        // Bytes from TLS may hold several frames, of which the first one is complete and tells nothing of the rest.
        int wanted = whole > received ? whole : 2 * received;
        int allowed = Math.max(Math.max(upfrontBytes, expectedBytes), 2 * received);
        int capacity = Math.max(firstBytes, Math.min(wanted, allowed));
        if (!DirectMemory.hasRoomFor(capacity))
            throw NoMemoryForFrame.logged(whole);
        ByteBuf larger = allocator.directBuffer(capacity, capacity);
        larger.writeBytes(full, full.readerIndex(), received);
        full.release();
        buffer = larger;
        isContinued = true;
        return larger;
    }

    public void release() {
        ByteBuf current = buffer;
        buffer = null;
        if (current != null)
            current.release();
    }
}
