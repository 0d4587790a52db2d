package io.tidemark.broker.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.LastHttpContent;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Serves the parts of a request's body one after the other, and answers each while the rest still arrives.
 *
 * <p>The status is sent with the first answer, so it cannot tell of a later failure. The reply then lacks its last chunk,
 * which is an error for every client, also for one that ignores the answers. Owned by the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Callbacks handle failures.
final class StreamedRequest {
    /** What arrives while a part is served becomes the next one, up to this size. */
    private static final int READ_AHEAD_BYTES = 256 << 10;
    /** Many clients read no answer until they have sent their whole body. */
    private static final int MAX_UNSENT_BYTES = 4 << 20;

    /** What a streamed request needs of its connection. */
    interface Exchange {
        /** Serves a part. The result may complete on any thread, and never fails. */
        CompletableFuture<HttpReply> serve(byte[] part);

        HttpReply replyTo(HttpRefusal refusal);

        /** Writes the head of a chunked reply. */
        void begin(HttpReply reply);

        void setReading(boolean isReading);

        void onProgress();

        /** Called once, when no part is being served and nothing more will be sent. */
        void onEnd();
    }

    private final BodyParts parts;
    private final Exchange connection;
    private final Channel channel;
    private final BodyBuffer memory;
    /** These two are arrays on the heap, and need no release. */
    private ByteBuf input;
    private ByteBuf unsent = Unpooled.buffer(0);
    private @Nullable HttpRefusal stopReason;
    /** The size of the part in progress, which is a copy. */
    private int servedBytes;
    private boolean isReceived;
    private boolean isServing;
    private boolean isWriting;
    private boolean hasBegun;
    private boolean hasFailed;
    /** Whether no further part is served. */
    private boolean isDone;
    private boolean hasEnded;

    StreamedRequest(BodyParts parts, Exchange connection, Channel channel, BodyBuffer memory) {
        this.parts = parts;
        this.connection = connection;
        this.channel = channel;
        this.memory = memory;
        input = Unpooled.buffer(0).writeBytes(memory.takeBytes());
    }

    void onContent(ByteBuf content, boolean isLast) {
        isReceived = isLast;
        if (!isDone)
            input.discardSomeReadBytes().writeBytes(content);
        connection.onProgress();
        advance();
    }

    /** Ends the request with an error, after the part in progress. */
    void stop(HttpRefusal reason) {
        stopReason = reason;
        advance();
    }

    /** Returns whether the request waits for nothing but more of its body. */
    boolean isIdle() {
        return !isServing && !isWriting;
    }

    /** Takes the next steps. The complete parts of a client that has gone are still served, as its whole body would be. */
    void advance() {
        if (hasEnded)
            return;
        if (!channel.isActive())
            unsent.clear();
        input = shrunk(input);
        unsent = shrunk(unsent);
        boolean hasRoom = countMemory(0);
        boolean mayRunAhead = memory.hasRoomForBacklog();
        if (!isServing && !isDone
                && (!unsent.isReadable() || (mayRunAhead && unsent.readableBytes() < MAX_UNSENT_BYTES)))
            serveNext(hasRoom);
        if (!isWriting && unsent.isReadable())
            writeChunk();
        if (isDone && isIdle())
            end();
        else
            // The input of a finished request is dropped, since its client may not read until it has sent all.
            connection.setReading(!isReceived
                    && (isDone || isIdle() || (mayRunAhead && input.readableBytes() < READ_AHEAD_BYTES)));
    }

    private static ByteBuf shrunk(ByteBuf buffer) {
        return buffer.capacity() > 4L * buffer.readableBytes() ? Unpooled.buffer(0).writeBytes(buffer)
                : buffer;
    }

    private boolean countMemory(int partBytes) {
        servedBytes += partBytes;
        return memory.holdStreamed((long) input.capacity() + unsent.capacity() + servedBytes);
    }

    private void serveNext(boolean hasRoom) {
        if (stopReason != null) {
            fail(stopReason);
            return;
        }
        int length = parts.next(input.nioBuffer(), isReceived);
        if (length > HttpLimits.MAX_RECORDS_BODY_BYTES
                || (length == 0 && input.readableBytes() > HttpLimits.MAX_RECORDS_BODY_BYTES))
            fail(HttpRefusal.bodyTooLarge(HttpLimits.MAX_RECORDS_BODY_BYTES));
        else if (length > 0)
            serve(length);
        else if (isReceived || !channel.isActive())
            isDone = true;
        else if (!hasRoom && !unsent.isReadable())
            fail(HttpRefusal.noMemory());
    }

    private void serve(int length) {
        isServing = true;
        byte[] part = new byte[length];
        input.getBytes(input.readerIndex(), part);
        countMemory(length);
        connection.serve(part).thenAcceptAsync(reply -> {
            isServing = false;
            countMemory(-length);
            parts.answer(reply).ifPresent(answer -> {
                input.skipBytes(length);
                add(reply, answer.bytes(), answer.isFatal());
            });
            connection.onProgress();
            advance();
        }, channel.eventLoop());
    }

    private void fail(HttpRefusal reason) {
        HttpReply reply = connection.replyTo(reason);
        add(reply, reply.body(), true);
    }

    private void add(HttpReply reply, ByteBuffer answer, boolean isFatal) {
        int ok = HttpResponseStatus.OK.code();
        boolean isRefusal = !hasBegun && isFatal;
        if (!hasBegun)
            connection.begin(new HttpReply(isRefusal ? reply.status() : ok, reply.headers(), answer));
        hasBegun = true;
        hasFailed |= !isRefusal && reply.status() != ok;
        unsent.discardSomeReadBytes().writeBytes(answer.duplicate());
        if (isFatal) {
            isDone = true;
            input.clear();
        }
    }

    /** Writes a chunk at a time, so that a client that does not read holds little direct memory. */
    private void writeChunk() {
        isWriting = true;
        byte[] chunk = new byte[Math.min(unsent.readableBytes(), HttpLimits.CHUNK_BYTES)];
        unsent.readBytes(chunk);
        channel.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(chunk)))
                .addListener(write -> channel.eventLoop().execute(() -> {
                    isWriting = false;
                    if (write.isSuccess())
                        connection.onProgress();
                    else
                        channel.close();
                    advance();
                }));
    }

    private void end() {
        hasEnded = true;
        if (!hasBegun)
            connection.begin(HttpReply.text(HttpResponseStatus.OK.code(), ""));
        if (hasFailed)
            connection.onEnd();
        else
            channel.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT).addListener(_ -> connection.onEnd());
    }
}
