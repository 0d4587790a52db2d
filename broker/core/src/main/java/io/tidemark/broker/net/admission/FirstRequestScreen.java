package io.tidemark.broker.net.admission;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.channel.unix.UnixChannel;
import io.netty.util.concurrent.EventExecutor;
import io.tidemark.common.wire.Framer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Sorts the new connections of a stuck broker that still leads some topics. One that begins with Produce or Fetch is an old
 * client's: it needs this broker, and fails its records unless it can wait. Any other is closed, since its client either
 * asks another broker at once or keeps trying. Owned by the listener's acceptor.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A poll is never cancelled.
final class FirstRequestScreen {
    /** The most connections that wait for their first bytes; a further one is closed unless it has sent them. */
    static final int MAX_WAITING = 256;
    static final int MAX_WAIT_MS = 1_000;
    private static final int POLL_MS = 10;
    private static final int HEAD_BYTES = Framer.PREFIX_BYTES + Short.BYTES;
    private static final byte TLS_HANDSHAKE = 22;

    /** Native reads need direct memory. */
    private final ByteBuffer direct = ByteBuffer.allocateDirect(HEAD_BYTES);
    private int waiting;

    /** Passes a channel that is not registered yet to {@code admit}, now or later, or closes it. */
    void screen(Channel channel, EventExecutor acceptor, Consumer<Channel> admit) {
        waiting++;
        new Candidate(channel, acceptor, admit).poll();
    }

    private final class Candidate {
        private final Channel channel;
        private final EventExecutor acceptor;
        private final Consumer<Channel> admit;
        private final ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES);
        private int waitedMs;

        Candidate(Channel channel, EventExecutor acceptor, Consumer<Channel> admit) {
            this.channel = channel;
            this.acceptor = acceptor;
            this.admit = admit;
        }

        void poll() {
            if (read(channel, head) && head.hasRemaining() && waitedMs < MAX_WAIT_MS
                    && waiting <= MAX_WAITING) {
                waitedMs += POLL_MS;
                acceptor.schedule(this::poll, POLL_MS, TimeUnit.MILLISECONDS);
                return;
            }
            waiting--;
            if (head.hasRemaining() || !needsLeader(head)) {
                channel.unsafe().closeForcibly();
                return;
            }
            channel.pipeline().addFirst(new HeadReplay(head.array()));
            admit.accept(channel);
        }
    }

    private static boolean needsLeader(ByteBuffer head) {
        short apiKey = head.getShort(Framer.PREFIX_BYTES);
        return head.get(0) != TLS_HANDSHAKE && (apiKey == ApiKeys.PRODUCE.id || apiKey == ApiKeys.FETCH.id);
    }

    /** Adds what has arrived to the buffer, without blocking. Returns false if the connection has ended. */
    private boolean read(Channel channel, ByteBuffer head) {
        try {
            if (channel instanceof UnixChannel unix) {
                int count = unix.fd().read(direct.clear(), 0, head.remaining());
                head.put(direct.limit(Math.max(count, 0)));
                return count >= 0;
            }
            return channel instanceof AbstractNioChannel nio
                    && nio.unsafe().ch() instanceof SocketChannel socket && socket.read(head) >= 0;
        } catch (IOException reset) {
            return false;
        }
    }

    /** Passes the bytes that the screen has read to the connection's handlers, before the first read of its shard. */
    private static final class HeadReplay extends ChannelInboundHandlerAdapter {
        private final byte[] head;

        HeadReplay(byte[] head) {
            this.head = head;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            context.fireChannelActive().fireChannelRead(Unpooled.wrappedBuffer(head));
            context.pipeline().remove(this);
        }
    }
}
