package io.tidemark.broker.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.text.TextEncoding;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the body of a connection's request, and counts first that and then the reply in the listener's budget. Only
 * bytes that have arrived count, so a client reserves nothing by claiming a length. Owned by the event loop.
 */
final class BodyBuffer {
    /** A growing array may be twice as large as its content, and so may the decoded text. */
    private static final int HEAP_PER_BYTE = 2;
    private static final byte[] EMPTY = {};

    private final MemoryBudget budget;
    private final ReadReplies reads;
    private byte[] bytes = EMPTY;
    private int length;
    private long countedBytes;
    private long reservedBytes;
    private int expectedBytes;

    BodyBuffer(MemoryBudget budget, ReadReplies reads) {
        this.budget = budget;
        this.reads = reads;
    }

    /**
     * Prepares for a request. One for records leaves half of the budget to others, and its reply a quarter.
     *
     * @param declaredBytes 0 if the request does not tell
     */
    void expect(int declaredBytes, boolean isForRecords) {
        expectedBytes = declaredBytes;
        reservedBytes = isForRecords ? budget.limitBytes() / 2 : 0;
    }

    void append(ByteBuf content) throws HttpRefusal {
        int end = length + content.readableBytes();
        int heapBytes = HEAP_PER_BYTE * end;
        if (heapBytes > HttpLimits.CHUNK_BYTES
                && !reads.makeRoom(reservedBytes + heapBytes - countedBytes, false))
            throw HttpRefusal.noMemory();
        count(heapBytes);
        if (end > bytes.length)
            bytes = Arrays.copyOf(bytes, capacityFor(end));
        content.readBytes(bytes, length, end - length);
        length = end;
    }

    /** Halves the expected length as often as possible, so that the last array fits the body exactly. */
    private int capacityFor(int end) {
        int capacity = expectedBytes >= end ? expectedBytes : HttpLimits.MAX_RECORDS_BODY_BYTES;
        while (capacity / 2 >= end)
            capacity = Math.ceilDiv(capacity, 2);
        return capacity;
    }

    /**
     * Returns the request's body, which stays counted until the reply replaces it.
     *
     * @param declared applies only if the body has no byte-order mark and is not UTF-8, since some clients mislabel those
     */
    String takeText(Charset declared) throws HttpRefusal {
        byte[] body = takeBytes();
        return Stream.of(TextEncoding.charsetOf(body), declared)
                .filter(charset -> ByteBufUtil.isText(Unpooled.wrappedBuffer(body), charset))
                .map(charset -> TextEncoding.stripMark(new String(body, charset)))
                .filter(text -> text.indexOf(0) < 0).findFirst()
                .orElseThrow(() -> new HttpRefusal(HttpResponseStatus.BAD_REQUEST,
                        "The request body is not valid UTF-8, or has zero bytes as UTF-16 without a byte-order mark does."
                                + " Convert it, or name its charset in the Content-Type."));
    }

    /** Returns the request's body as it was sent. It stays counted until the reply replaces it. */
    byte[] takeBytes() {
        byte[] taken = length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
        bytes = EMPTY;
        length = 0;
        return taken;
    }

    /**
     * Counts a reply instead of the request. It exists already, so it is admitted unless the budget is used up.
     *
     * @param abort ends the reply to a read when its memory is needed; null for other replies
     */
    boolean tryHold(ByteBuffer reply, @Nullable Runnable abort) {
        release();
        int size = reply.remaining();
        if (size > HttpLimits.CHUNK_BYTES && !reads.makeRoom(reservedBytes / 2 + 1, abort != null))
            return false;
        count(size);
        if (abort != null)
            reads.add(this, size, abort);
        return true;
    }

    /** Counts what a {@link StreamedRequest} holds instead of a body, and returns whether there is room for more. */
    boolean holdStreamed(long heapBytes) {
        count(heapBytes);
        return heapBytes <= HttpLimits.CHUNK_BYTES || reads.makeRoom(reservedBytes + 1, false);
    }

    /** Returns whether a stream may run ahead of its client. That must leave half of the memory for records to others. */
    boolean hasRoomForBacklog() {
        return budget.usedBytes() < (budget.limitBytes() - reservedBytes) / 2;
    }

    /** Notes that the client has taken a part of the reply. */
    void onProgress() {
        reads.onProgress(this);
    }

    void release() {
        reads.remove(this);
        bytes = EMPTY;
        length = 0;
        count(0);
    }

    private void count(long heapBytes) {
        budget.add(heapBytes - countedBytes);
        countedBytes = heapBytes;
    }
}
