package io.tidemark.testing.bench.load;

import java.io.EOFException;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.jspecify.annotations.Nullable;

/** The non-blocking connection of one {@link RequestStream}. Owned by the generator's thread. */
final class LoadConnection implements AutoCloseable {
    /** The position in a frame: after the length, the API key and the version. */
    private static final int CORRELATION_ID_AT = 8;

    private final RequestStream stream;
    private final RequestStream.Route route;
    private final SocketChannel channel;
    private final Transport transport;
    private final SelectionKey key;
    private final ByteBuffer received;
    private @Nullable ByteBuffer unsent;
    private int requests;
    private int responses;

    /** Connects, and registers with the selector, with itself as the attachment. */
    LoadConnection(RequestStream stream, LoadSecurity security, Selector selector) throws IOException {
        this.stream = stream;
        route = stream.route();
        received = ByteBuffer.allocateDirect(route.maxResponseBytes());
        channel = SocketChannel.open(route.node());
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        transport = security.secure(channel, route.node());
        channel.configureBlocking(false);
        key = channel.register(selector, SelectionKey.OP_READ, this);
    }

    /** Writes requests until the stream has no more for now, or the socket is full. */
    void send(long elapsedNanos) throws IOException {
        ByteBuffer frame = unsent != null ? unsent : next(elapsedNanos);
        while (frame != null && transport.write(frame))
            frame = next(elapsedNanos);
        unsent = frame;
        key.interestOps(frame == null ? SelectionKey.OP_READ : SelectionKey.OP_READ | SelectionKey.OP_WRITE);
    }

    private @Nullable ByteBuffer next(long elapsedNanos) {
        ByteBuffer frame = stream.next(elapsedNanos);
        return frame == null ? null : frame.putInt(CORRELATION_ID_AT, requests++);
    }

    /** Reads once, and passes each complete response to the stream. */
    void receive() throws IOException {
        if (!transport.read(received))
            throw new EOFException(route.node() + " closed the connection of " + stream);
        int start = 0;
        while (received.position() - start >= Integer.BYTES) {
            int length = received.getInt(start);
            if (length < 0 || length > received.capacity() - Integer.BYTES)
                throw new IOException(route.node() + " announced a response of " + length + " bytes");
            if (received.position() - start - Integer.BYTES < length)
                break;
            check(received.slice(start + Integer.BYTES, length));
            start += Integer.BYTES + length;
        }
        if (start > 0)
            received.flip().position(start).compact();
    }

    private void check(ByteBuffer frame) throws IOException {
        ByteBufferAccessor reader = new ByteBufferAccessor(frame);
        int correlationId = new ResponseHeaderData(reader, route.key().responseHeaderVersion(route.version()))
                .correlationId();
        if (correlationId != responses)
            throw new IOException(
                    route.node() + " answered request " + correlationId + " instead of " + responses);
        responses++;
        ApiMessage response = route.key().messageType.newResponse();
        response.read(reader, route.version());
        stream.check(response);
    }

    int responses() {
        return responses;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
