package io.tidemark.broker.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.tidemark.common.port.OutOfMemory;
import java.nio.ByteBuffer;

/**
 * Writes one reply, a chunk at a time, so that a client that does not read holds little direct memory. Owned by the
 * event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel.
final class ReplyWriter {
    private final Channel channel;
    private final HttpResponse head;
    private final ByteBuffer body;

    /** @param hasBody false for the reply to HEAD, which only states the length */
    ReplyWriter(Channel channel, HttpReply reply, boolean hasBody) {
        this.channel = channel;
        head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(reply.status()));
        reply.headers().forEach(head.headers()::set);
        // With 304 it would be the length of the cached copy (RFC 9110, 8.6).
        if (!head.status().equals(HttpResponseStatus.NOT_MODIFIED))
            head.headers().setInt("Content-Length", reply.body().remaining());
        head.headers().set("X-Content-Type-Options", "nosniff");
        body = hasBody ? reply.body().duplicate() : ByteBuffer.allocate(0);
    }

    HttpHeaders headers() {
        return head.headers();
    }

    /** Calls {@code onWritten} when the kernel has the last byte, or closes the channel. */
    void write(Runnable onWritten) {
        channel.write(head);
        writeChunk(onWritten);
    }

    private void writeChunk(Runnable onWritten) {
        int size = Math.min(body.remaining(), HttpLimits.CHUNK_BYTES);
        ByteBuf chunk = Unpooled.wrappedBuffer(body.slice(body.position(), size));
        body.position(body.position() + size);
        channel.writeAndFlush(
                body.hasRemaining() ? new DefaultHttpContent(chunk) : new DefaultLastHttpContent(chunk))
                .addListener(write -> {
                    if (!write.isSuccess()) {
                        OutOfMemory.escalate(write.cause());
                        channel.close();
                    } else if (body.hasRemaining())
                        // In a task of its own, so that other connections are served meanwhile.
                        channel.eventLoop().execute(() -> writeChunk(onWritten));
                    else
                        onWritten.run();
                });
    }
}
