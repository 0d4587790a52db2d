package io.tidemark.testing.bench.load;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.jspecify.annotations.Nullable;

/** The requests of one connection, all of one API, and the checks of their responses. */
interface RequestStream {
    /**
     * What a stream sends, and to which node.
     *
     * @param maxResponseBytes the size of the connection's receive buffer
     */
    record Route(InetSocketAddress node, ApiKeys key, short version, int maxResponseBytes) {
        /** Serializes a request with its length and header; the connection sets the correlation id. */
        ByteBuffer frame(ApiMessage body, IntFunction<ByteBuffer> allocator) {
            RequestHeaderData header = new RequestHeaderData().setRequestApiKey(key.id)
                    .setRequestApiVersion(version).setClientId("load");
            short headerVersion = key.requestHeaderVersion(version);
            ObjectSerializationCache sizes = new ObjectSerializationCache();
            int length = header.size(sizes, headerVersion) + body.size(sizes, version);
            ByteBuffer frame = allocator.apply(Integer.BYTES + length).putInt(length);
            ByteBufferAccessor writer = new ByteBufferAccessor(frame);
            header.write(writer, sizes, headerVersion);
            body.write(writer, sizes, version);
            return frame.flip();
        }
    }

    Route route();

    /**
     * Returns the next frame, or null if none is to be sent now. The previous frame has been written by then, so a
     * stream may use its memory again.
     *
     * @param elapsedNanos the time since the run began
     */
    @Nullable
    ByteBuffer next(long elapsedNanos);

    /** Checks the response to the oldest unanswered request, and throws if it is not the expected one. */
    void check(ApiMessage response);

    /** Whether a request can become due without a response. */
    default boolean isPaced() {
        return false;
    }

    boolean isDone();

    /** The number of records that were acknowledged or read, or of commits. */
    long completed();

    /** Fails the benchmark unless the error code is that of a success. */
    static void requireSuccess(short errorCode, Object subject) {
        if (errorCode != Errors.NONE.code())
            throw new IllegalStateException(subject + " failed with " + Errors.forCode(errorCode));
    }
}
