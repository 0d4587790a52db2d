package io.tidemark.broker.tier;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.sync.ResponseTransformer;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/**
 * Reads the response to a request for a part of an object; the client repeats the request if it breaks off.
 *
 * @param memory returns a buffer of a size
 */
record RangeReceiver(long position, int length,
        IntFunction<ByteBuffer> memory) implements ResponseTransformer<GetObjectResponse, ByteBuffer> {
    private static final int PIECE_BYTES = 64 << 10;

    @Override
    public ByteBuffer transform(GetObjectResponse response, AbortableInputStream body) {
        if (response.contentRange() == null && position > 0)
            throw SdkClientException.create("the response is not the requested part of the object");
        ByteBuffer bytes = memory.apply((int) Math.min(length, response.contentLength()));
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

    private static int receive(AbortableInputStream body, byte[] target, int most) {
        try {
            return body.read(target, 0, most);
        } catch (IOException e) {
            throw RetryableException.create("the response broke off", e);
        }
    }
}
