package io.tidemark.broker.net;

import io.netty.channel.Channel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The calls on a client's socket that bypass Netty. A simulated channel implements them itself. */
interface KernelSocket {
    /** Returns false once the client's end of the stream has arrived, even behind unread bytes. */
    boolean isEstablished();

    /** Returns the number of bytes that were read; 0 or less if there are none. */
    int readInto(ByteBuffer room) throws IOException;

    /** Sends the client the end of the stream, without the help of the channel's event loop. */
    void sendEnd() throws IOException;

    /** Returns null for a transport without these calls. */
    static @Nullable KernelSocket of(Channel channel) {
        return switch (channel) {
            case EpollSocketChannel socket -> new OverEpoll(socket);
            case KernelSocket simulated -> simulated;
            default -> null;
        };
    }

    /** A socket of Linux. */
    record OverEpoll(EpollSocketChannel socket) implements KernelSocket {
        private static final int TCP_ESTABLISHED = 1;

        @Override
        public boolean isEstablished() {
            return socket.tcpInfo().state() == TCP_ESTABLISHED;
        }

        @Override
        public int readInto(ByteBuffer room) throws IOException {
            return socket.fd().read(room, room.position(), room.limit());
        }

        @Override
        public void sendEnd() throws IOException {
            ((Socket) socket.fd()).shutdown(/* read= */ false, /* write= */ true);
        }
    }
}
