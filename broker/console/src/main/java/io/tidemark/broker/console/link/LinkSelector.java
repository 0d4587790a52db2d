package io.tidemark.broker.console.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.tidemark.broker.console.link.DelegatedLink.LinkKey;
import io.tidemark.common.admin.cluster.ClientTransport;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.common.network.ChannelState;
import org.apache.kafka.common.network.NetworkReceive;
import org.apache.kafka.common.network.NetworkSend;
import org.jspecify.annotations.Nullable;

/** Takes the place of a Kafka client's sockets. Owned by the thread that polls it, except for {@link #wakeup}. */
final class LinkSelector implements ClientTransport.Connections {
    private final LinkPool pool;
    private final Function<InetSocketAddress, Optional<LinkKey>> brokers;
    private final ResponseLimit limit;
    /** At most one for each request in flight, two for each connection, and a wakeup. */
    private final BlockingQueue<Runnable> events = new LinkedBlockingQueue<>();
    private final Map<String, LinkChannel> channels = new HashMap<>();
    private final List<String> connected = new ArrayList<>();
    private final List<NetworkReceive> received = new ArrayList<>();
    private final Map<String, ChannelState> disconnected = new HashMap<>();

    LinkSelector(LinkPool pool, Function<InetSocketAddress, Optional<LinkKey>> brokers, ResponseLimit limit) {
        this.pool = pool;
        this.brokers = brokers;
        this.limit = limit;
    }

    /** One connection of the client. Its callbacks run on the event loop, and pass their results to the next poll. */
    private final class LinkChannel implements DelegatedLink.Borrower {
        private final String id;
        private final Queue<ByteBuffer> unanswered = new ArrayDeque<>();
        private boolean isReady;
        /** Owned by the event loop. */
        private @Nullable DelegatedLink link;

        LinkChannel(String id) {
            this.id = id;
        }

        @Override
        public void onReady() {
            post(() -> {
                isReady = true;
                connected.add(id);
            });
        }

        @Override
        public void onResponse(ByteBuf frame) {
            if (frame.readableBytes() > limit.maxBytes()) {
                onClosed(limit.exceeded());
                return;
            }
            ByteBuffer response = ByteBuffer.wrap(ByteBufUtil.getBytes(frame));
            post(() -> {
                if (limit.admitsRecords(unanswered.remove(), response))
                    received.add(new NetworkReceive(id, response));
                else
                    disconnect(limit.exceeded());
            });
        }

        @Override
        public void onClosed(ChannelState why) {
            post(() -> disconnect(why));
        }

        private void disconnect(ChannelState why) {
            close(id);
            connected.remove(id);
            disconnected.put(id, why);
        }

        private void post(Runnable event) {
            events.add(() -> {
                if (equals(channels.get(id)))
                    event.run();
            });
        }
    }

    @Override
    public void connect(String id, InetSocketAddress address, int sendBufferSize, int receiveBufferSize)
            throws IOException {
        LinkKey key = brokers.apply(address)
                .orElseThrow(() -> new ConnectException("no broker has registered " + address));
        LinkChannel channel = new LinkChannel(id);
        channels.put(id, channel);
        pool.execute(() -> channel.link = pool.borrow(key, channel));
    }

    @Override
    public boolean isChannelReady(String id) {
        LinkChannel channel = channels.get(id);
        return channel != null && channel.isReady;
    }

    @Override
    public void send(NetworkSend send) {
        LinkChannel channel = channels.get(send.destinationId());
        if (channel == null) {
            events.add(() -> disconnected.put(send.destinationId(), ChannelState.FAILED_SEND));
            return;
        }
        ByteBuffer request = FrameCopy.of(send);
        channel.unanswered.add(request.duplicate());
        pool.execute(() -> Objects.requireNonNull(channel.link).send(request));
    }

    @Override
    public void poll(long timeoutMs) {
        connected.clear();
        received.clear();
        disconnected.clear();
        try {
            for (Runnable event = events.poll(timeoutMs, TimeUnit.MILLISECONDS); event != null; event = events
                    .poll())
                event.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void wakeup() {
        if (events.isEmpty())
            events.add(() -> {});
    }

    @Override
    public List<String> connected() {
        return connected;
    }

    /** Clients need these only for requests without a response, which the console does not send. */
    @Override
    public List<NetworkSend> completedSends() {
        return List.of();
    }

    @Override
    public Collection<NetworkReceive> completedReceives() {
        return received;
    }

    @Override
    public Map<String, ChannelState> disconnected() {
        return disconnected;
    }

    @Override
    public void close(String id) {
        LinkChannel channel = channels.remove(id);
        if (channel != null)
            pool.execute(() -> pool.giveBack(Objects.requireNonNull(channel.link)));
    }

    @Override
    public void close() {
        List.copyOf(channels.keySet()).forEach(this::close);
    }

    // Only Kafka's servers mute connections.

    @Override
    public void mute(String id) {}

    @Override
    public void unmute(String id) {}

    @Override
    public void muteAll() {}

    @Override
    public void unmuteAll() {}
}
