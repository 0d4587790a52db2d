package io.tidemark.broker.http;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The response to a call. The listener adds the length of the body, which it only reads, unless a stream follows it.
 *
 * @param onDiscarded is called on the event loop if none of it is sent: its client has gone, or there is no memory for it.
 *     It is also called if the reply to a read is aborted to free its memory.
 */
public record HttpReply(int status, Map<String, String> headers, ByteBuffer body, Streamed rest,
        Optional<ReplyStream> stream, Runnable onDiscarded) {
    /**
     * Bytes after the body, which are produced only as fast as the client reads them. Used on the event loop.
     *
     * @param pieces returns the next bytes, which stay valid until its next call
     * @param onEnd is called once, when no more pieces are needed
     */
    public record Streamed(long length, Supplier<ByteBuffer> pieces, Runnable onEnd) {
        static final Streamed NONE = new Streamed(0, () -> ByteBuffer.allocate(0), () -> {});
    }

    public HttpReply(int status, Map<String, String> headers, ByteBuffer body) {
        this(status, headers, body, Streamed.NONE);
    }

    public HttpReply(int status, Map<String, String> headers, ByteBuffer body, Streamed rest) {
        this(status, headers, body, rest, Optional.empty(), () -> {});
    }

    public HttpReply(int status, Map<String, String> headers, ByteBuffer body, ReplyStream stream) {
        this(status, headers, body, Streamed.NONE, Optional.of(stream), () -> {});
    }

    public HttpReply withHeaders(Map<String, String> all) {
        return new HttpReply(status, all, body, rest, stream, onDiscarded);
    }

    /** Adds the header Allow, which a reply with 405 must have. The listener serves HEAD wherever there is GET. */
    public HttpReply allowing(Stream<String> methods) {
        Map<String, String> all = new HashMap<>(headers);
        all.put("Allow", methods.distinct().sorted().map(each -> each.equals("GET") ? "GET, HEAD" : each)
                .collect(Collectors.joining(", ")));
        return withHeaders(all);
    }

    public HttpReply whenDiscarded(Runnable action) {
        return new HttpReply(status, headers, body, rest, stream, action);
    }

    static HttpReply text(int status, String line) {
        return new HttpReply(status, Map.of("Content-Type", "text/plain; charset=utf-8"),
                StandardCharsets.UTF_8.encode(line + "\n"));
    }
}
