package io.tidemark.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.tidemark.common.wire.OutgoingFrame;
import io.tidemark.common.wire.RequestEncoder;
import io.tidemark.common.wire.SendPart;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** A client that sends and receives raw bytes. */
public final class RawClient implements AutoCloseable {
    private static final int TIMEOUT_MS = 20_000;

    private final Socket socket;
    private final DataInputStream in;

    public RawClient(int port) throws IOException {
        this(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    RawClient(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(TIMEOUT_MS);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(socket.getInputStream());
    }

    /** Encodes a request, with its length prefix. */
    public static byte[] frame(ApiKeys key, short version, int correlationId, ApiMessage body) {
        return frame("raw", key, version, correlationId, body);
    }

    static byte[] frame(String clientId, ApiKeys key, short version, int correlationId, ApiMessage body) {
        RequestHeaderData header = new RequestHeaderData().setRequestApiKey(key.id)
                .setRequestApiVersion(version)
                .setCorrelationId(correlationId)
                .setClientId(clientId);
        OutgoingFrame frame = new RequestEncoder(UnpooledByteBufAllocator.DEFAULT).encode(header, body);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (SendPart part : frame.parts()) {
            ByteBuf buffer = ((SendPart.Bytes) part).buffer();
            byte[] copy = new byte[buffer.readableBytes()];
            buffer.readBytes(copy);
            bytes.writeBytes(copy);
        }
        frame.release();
        return bytes.toByteArray();
    }

    public void send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        socket.getOutputStream().flush();
    }

    /** Receives the next response, without its length prefix. */
    public ByteBuffer receive() throws IOException {
        byte[] response = new byte[in.readInt()];
        in.readFully(response);
        return ByteBuffer.wrap(response);
    }

    int receiveCorrelationId() throws IOException {
        return receive().getInt();
    }

    /** Returns whether the broker closes the connection without sending anything. */
    public boolean isClosed() throws IOException {
        try {
            return in.read() < 0;
        } catch (EOFException | SocketException reset) {
            return true;
        }
    }

    /** Returns whether nothing arrives in this time. */
    boolean staysSilentFor(int ms) throws IOException {
        int usualMs = socket.getSoTimeout();
        socket.setSoTimeout(ms);
        try {
            in.readByte();
            return false;
        } catch (SocketTimeoutException silent) {
            return true;
        } finally {
            socket.setSoTimeout(usualMs);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
