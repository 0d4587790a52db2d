package io.tidemark.testing.bench.load;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** Carries the bytes of a {@link LoadConnection} over its non-blocking socket. */
interface Transport {
    /** Writes as much as the socket takes; returns whether that was all, and must be called again if not. */
    boolean write(ByteBuffer bytes) throws IOException;

    /** Reads from the socket once; returns false at the end of the stream. */
    boolean read(ByteBuffer into) throws IOException;

    /** Passes the bytes on as they are. */
    record Plaintext(SocketChannel channel) implements Transport {
        @Override
        public boolean write(ByteBuffer bytes) throws IOException {
            channel.write(bytes);
            return !bytes.hasRemaining();
        }

        @Override
        public boolean read(ByteBuffer into) throws IOException {
            return channel.read(into) >= 0;
        }
    }
}
