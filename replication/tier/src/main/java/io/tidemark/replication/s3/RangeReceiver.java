package io.tidemark.replication.s3;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.sync.ResponseTransformer;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.HttpStatusCode;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/**
 * Reads the response to a request for a part of an object; the client repeats the request if it breaks off. The result is
 * shorter than {@code length} only if the response states that the object ends there.
 *
 * @param memory returns a buffer of a size
 */
record RangeReceiver(long position, int length,
        IntFunction<ByteBuffer> memory) implements ResponseTransformer<GetObjectResponse, ByteBuffer> {
    private static final int PIECE_BYTES = 64 << 10;

    /** The first byte, the last byte, and the size of the object if it is known. */
    private static final Pattern CONTENT_RANGE = Pattern
            .compile("bytes[ =](\\d{1,18})-(\\d{1,18})/(?:(\\d{1,18})|\\*)");

    /** The value of the request's header {@code Range}. A range has at least one byte. */
    String range() {
        return "bytes=" + position + "-" + (position + Math.max(1, length) - 1);
    }

    @Override
    public ByteBuffer transform(GetObjectResponse response, AbortableInputStream body) {
        long available = response.contentRange() == null ? sizeOfWhole(response)
                : sizeOfPart(response.contentRange());
        ByteBuffer bytes = memory.apply((int) Math.min(length, available));
        byte[] piece = new byte[Math.min(PIECE_BYTES, bytes.remaining())];
        while (bytes.hasRemaining()) {
            int received = receive(body, piece, Math.min(piece.length, bytes.remaining()));
            if (received < 0)
                throw RetryableException
                        .create("the response ended after " + bytes.position() + " of " + bytes.limit()
                                + " bytes");
            bytes.put(piece, 0, received);
        }
        return bytes.flip();
    }

    /** A store may ignore the range. The ETag distinguishes an object from an empty response or the page of a proxy. */
    private long sizeOfWhole(GetObjectResponse response) {
        if (position > 0 || response.sdkHttpResponse().statusCode() != HttpStatusCode.OK
                || response.eTag() == null || response.contentLength() == null)
            throw wrongPart();
        return response.contentLength();
    }

    private long sizeOfPart(String contentRange) {
        Matcher range = CONTENT_RANGE.matcher(contentRange);
        if (!range.matches() || Long.parseLong(range.group(1)) != position)
            throw wrongPart();
        long end = Long.parseLong(range.group(2)) + 1;
        boolean isAtEnd = range.group(3) != null && Long.parseLong(range.group(3)) == end;
        if (end < position || (end - position < length && !isAtEnd))
            throw wrongPart();
        return end - position;
    }

    private static InvalidResponseException wrongPart() {
        return new InvalidResponseException("the response is not the requested part of the object");
    }

    private static int receive(AbortableInputStream body, byte[] target, int most) {
        try {
            return body.read(target, 0, most);
        } catch (IOException e) {
            throw RetryableException.create("the response broke off", e);
        }
    }
}
