package io.tidemark.testing.bench.load;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;

/** Encrypts a connection of the generator. Owned by the generator's thread. */
final class TlsTransport implements Transport {
    private static final int BUFFER_BYTES = 256 << 10;

    private final SocketChannel channel;
    private final SSLEngine engine;
    private final ByteBuffer unsent = ByteBuffer.allocateDirect(BUFFER_BYTES).flip();
    private final ByteBuffer received = ByteBuffer.allocateDirect(BUFFER_BYTES).flip();

    private TlsTransport(SocketChannel channel, SSLEngine engine) {
        this.channel = channel;
        this.engine = engine;
    }

    /** Completes the handshake on a channel that still blocks. */
    static TlsTransport afterHandshake(SocketChannel channel, SSLEngine engine) throws IOException {
        TlsTransport transport = new TlsTransport(channel, engine);
        transport.shakeHands();
        return transport;
    }

    private void shakeHands() throws IOException {
        ByteBuffer unused = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize());
        engine.beginHandshake();
        while (true) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> engine.getDelegatedTask().run();
                case NEED_WRAP -> {
                    encrypt(ByteBuffer.allocate(0));
                    channel.write(unsent);
                }
                case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
                    if (!decryptRecord(unused) && !receive())
                        throw new EOFException(channel + " was closed during the TLS handshake");
                }
                case FINISHED, NOT_HANDSHAKING -> {
                    return;
                }
            }
        }
    }

    /** Each TLS record is a write of its own, as with Kafka's clients. */
    @Override
    public boolean write(ByteBuffer bytes) throws IOException {
        do {
            if (!unsent.hasRemaining())
                encrypt(bytes);
            channel.write(unsent);
        } while (bytes.hasRemaining() && !unsent.hasRemaining());
        return !unsent.hasRemaining();
    }

    private void encrypt(ByteBuffer bytes) throws SSLException {
        Status status = engine.wrap(bytes, unsent.clear()).getStatus();
        if (status != Status.OK)
            throw new SSLException("Failed to encrypt for " + channel + ": " + status);
        unsent.flip();
    }

    @Override
    public boolean read(ByteBuffer into) throws IOException {
        boolean isOpen = receive();
        boolean hasMore = isOpen;
        while (hasMore)
            hasMore = decryptRecord(into);
        return isOpen;
    }

    private boolean receive() throws IOException {
        boolean isOpen = channel.read(received.compact()) >= 0;
        received.flip();
        return isOpen;
    }

    /** Returns false if no complete record has been received. */
    private boolean decryptRecord(ByteBuffer into) throws SSLException {
        Status status = engine.unwrap(received, into).getStatus();
        if (status == Status.BUFFER_OVERFLOW || status == Status.CLOSED)
            throw new SSLException("Failed to decrypt from " + channel + ": " + status);
        return status == Status.OK;
    }
}
