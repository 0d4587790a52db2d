package io.tidemark.testing.conformance.scenario;

import io.tidemark.testing.conformance.scenario.RawResponse.Missing;
import io.tidemark.testing.conformance.scenario.RawResponse.Received;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.jspecify.annotations.Nullable;

/**
 * A connection that sends any message in any version, or any bytes, with many requests in flight. A closed connection
 * and a timeout are results to record, not exceptions.
 */
public final class FrameConnection implements AutoCloseable {
    public static final String CLIENT_ID = "tester";

    private static final int TIMEOUT_MS = 15_000;
    private static final int MAX_FRAME_BYTES = 100 << 20;

    private final Socket socket = new Socket();
    private final DataInputStream in;
    private int lastCorrelationId = 100;

    FrameConnection(InetSocketAddress node) {
        try {
            socket.setTcpNoDelay(true);
            socket.connect(node, TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
            in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to connect to " + node, e);
        }
    }

    /** Returns the bytes of a request, without the length prefix. */
    public static byte[] encode(ApiMessage request, int version, int correlationId,
            @Nullable String clientId) {
        RequestHeaderData header = new RequestHeaderData().setRequestApiKey(request.apiKey())
                .setRequestApiVersion((short) version).setCorrelationId(correlationId).setClientId(clientId);
        short headerVersion = ApiKeys.forId(request.apiKey()).requestHeaderVersion((short) version);
        ObjectSerializationCache sizes = new ObjectSerializationCache();
        ByteBuffer bytes = ByteBuffer
                .allocate(header.size(sizes, headerVersion) + request.size(sizes, (short) version));
        ByteBufferAccessor writer = new ByteBufferAccessor(bytes);
        header.write(writer, sizes, headerVersion);
        request.write(writer, sizes, (short) version);
        return bytes.array();
    }

    public static byte[] encode(ApiMessage request, int version, int correlationId) {
        return encode(request, version, correlationId, CLIENT_ID);
    }

    /** Sets how long a read waits. */
    public void timeout(int timeoutMs) {
        try {
            socket.setSoTimeout(timeoutMs);
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
    }

    public RawResponse call(ApiMessage request, int version) {
        return read(ApiKeys.forId(request.apiKey()), version, send(request, version));
    }

    /** Sends a request without waiting, and returns its correlation id. */
    public int send(ApiMessage request, int version) {
        sendFrame(encode(request, version, ++lastCorrelationId));
        return lastCorrelationId;
    }

    /** Sends the bytes after their length. */
    public void sendFrame(byte[] body) {
        sendBytes(ByteBuffer.allocate(Integer.BYTES + body.length).putInt(body.length).put(body).array());
    }

    public void sendBytes(byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
        } catch (IOException _) {
            // The server has closed the connection, which the next read reports.
        }
    }

    public RawResponse read(ApiKeys key, int version, int correlationId) {
        try {
            return parse(readFrame(), key, (short) version, correlationId);
        } catch (SocketTimeoutException _) {
            return Missing.TIMEOUT;
        } catch (IOException _) {
            return Missing.CLOSED;
        } catch (RuntimeException _) {
            return Missing.UNREADABLE;
        }
    }

    /** Reads a response of any API, and returns its correlation id. */
    public int readCorrelationId() {
        try {
            return readFrame().getInt();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ByteBuffer readFrame() throws IOException {
        byte[] frame = new byte[Objects.checkIndex(in.readInt(), MAX_FRAME_BYTES)];
        in.readFully(frame);
        return ByteBuffer.wrap(frame);
    }

    private static Received parse(ByteBuffer frame, ApiKeys key, short version, int correlationId) {
        ByteBufferAccessor reader = new ByteBufferAccessor(frame);
        ResponseHeaderData header = new ResponseHeaderData(reader, key.responseHeaderVersion(version));
        ApiMessage message = key.messageType.newResponse();
        message.read(reader, version);
        return new Received(message, version, frame.remaining(), header.correlationId() == correlationId);
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
