package io.tidemark.testing.cluster;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/**
 * One connection to one node, with one request or {@link #pipeline} at a time: a client without retries that never
 * switches to another node. Used by one thread.
 */
public final class RawKafkaClient implements AutoCloseable {
    private static final int CONNECT_TIMEOUT_MS = 10_000;

    private final Socket socket;
    private final DataInputStream in;
    private final OutputStream out;
    private int lastCorrelationId;

    /** Connects to a node on the loopback interface; a response may take {@code timeoutMs}. */
    public RawKafkaClient(int port, int timeoutMs) throws IOException {
        this(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), timeoutMs);
    }

    /** Connects to a node; a response may take {@code timeoutMs}. */
    public RawKafkaClient(InetSocketAddress node, int timeoutMs) throws IOException {
        this(new Socket(), node, timeoutMs);
    }

    /** The same with a socket that is not yet connected, such as one for TLS. */
    public RawKafkaClient(Socket socket, InetSocketAddress node, int timeoutMs) throws IOException {
        this.socket = socket;
        socket.connect(node, CONNECT_TIMEOUT_MS);
        socket.setSoTimeout(timeoutMs);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = socket.getOutputStream();
    }

    /** Sends a request and waits for the response. */
    @SuppressWarnings("TypeParameterUnusedInFormals") // Which response comes is the key's to say.
    public <R extends ApiMessage> R call(ApiKeys key, short version, ApiMessage body) throws IOException {
        send(key, version, body);
        return receive(key, version);
    }

    /** Sends requests at once, then waits for their responses, which must fit into the socket's buffers. */
    public <R extends ApiMessage> List<R> pipeline(ApiKeys key, short version,
            List<? extends ApiMessage> bodies)
            throws IOException {
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        for (ApiMessage body : bodies)
            frames.writeBytes(frame(key, version, body));
        frames.writeTo(out);
        List<R> responses = new ArrayList<>();
        for (int left = bodies.size() - 1; left >= 0; left--)
            responses.add(receive(key, version, lastCorrelationId - left));
        return responses;
    }

    /** Sends a request; {@link #receive} must return its response before the next request. */
    public void send(ApiKeys key, short version, ApiMessage body) throws IOException {
        out.write(frame(key, version, body));
    }

    private byte[] frame(ApiKeys key, short version, ApiMessage body) {
        RequestHeaderData header = new RequestHeaderData().setRequestApiKey(key.id)
                .setRequestApiVersion(version).setCorrelationId(++lastCorrelationId).setClientId("raw");
        short headerVersion = key.requestHeaderVersion(version);
        ObjectSerializationCache sizes = new ObjectSerializationCache();
        int length = header.size(sizes, headerVersion) + body.size(sizes, version);
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + length).putInt(length);
        ByteBufferAccessor writer = new ByteBufferAccessor(frame);
        header.write(writer, sizes, headerVersion);
        body.write(writer, sizes, version);
        return frame.array();
    }

    /** Waits for the response to the last request. */
    @SuppressWarnings("TypeParameterUnusedInFormals") // The key determines the response.
    public <R extends ApiMessage> R receive(ApiKeys key, short version) throws IOException {
        return receive(key, version, lastCorrelationId);
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // Which response comes is the key's to say.
    private <R extends ApiMessage> R receive(ApiKeys key, short version, int correlationId)
            throws IOException {
        byte[] answer = new byte[in.readInt()];
        in.readFully(answer);
        ByteBufferAccessor reader = new ByteBufferAccessor(ByteBuffer.wrap(answer));
        int answered = new ResponseHeaderData(reader, key.responseHeaderVersion(version)).correlationId();
        if (answered != correlationId)
            throw new IOException(
                    "the answer to " + answered + " came instead of that to " + correlationId);
        ApiMessage response = key.messageType.newResponse();
        response.read(reader, version);
        return (R) response;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
