package io.tidemark.broker.console.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.tidemark.broker.net.link.LinkFailure;
import io.tidemark.broker.net.link.LinkFailure.FailureKind;
import io.tidemark.broker.net.link.LinkPool;
import io.tidemark.broker.net.link.LinkPool.LinkTarget;
import io.tidemark.broker.net.link.RequestQueue;
import io.tidemark.broker.net.link.RequestQueue.LinkWatcher;
import io.tidemark.common.admin.cluster.ClientTransport;
import io.tidemark.common.port.Shard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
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
import org.apache.kafka.common.network.Send;
import org.apache.kafka.common.network.TransferableChannel;
import org.jspecify.annotations.Nullable;

/** Takes the place of a Kafka client's sockets. Owned by the thread that polls it, except for {@link #wakeup}. */
final class LinkSelector implements ClientTransport.Connections {
    private final Shard loop;
    private final LinkPool pool;
    private final Function<InetSocketAddress, Optional<LinkTarget>> brokers;
    private final ResponseLimit limit;
    /** At most one for each request in flight, two for each connection, and a wakeup. */
    private final BlockingQueue<Runnable> events = new LinkedBlockingQueue<>();
    private final Map<String, LinkChannel> channels = new HashMap<>();
    private final List<String> connected = new ArrayList<>();
    private final List<NetworkReceive> received = new ArrayList<>();
    private final Map<String, ChannelState> disconnected = new HashMap<>();

    LinkSelector(Shard loop, LinkPool pool, Function<InetSocketAddress, Optional<LinkTarget>> brokers,
            ResponseLimit limit) {
        this.loop = loop;
        this.pool = pool;
        this.brokers = brokers;
        this.limit = limit;
    }

    /** One connection of the client. Its callbacks run on the event loop, and pass their results to the next poll. */
    private final class LinkChannel implements LinkWatcher {
        private final String id;
        private final LinkTarget target;
        private final Queue<ByteBuffer> unanswered = new ArrayDeque<>();
        private boolean isReady;
        /** Owned by the event loop. */
        private @Nullable RequestQueue link;

        LinkChannel(String id, LinkTarget target) {
            this.id = id;
            this.target = target;
        }

        void borrowLink() {
            link = pool.borrow(target);
            link.watch(this);
        }

        /** A response that is still to come would reach the link's next client. */
        void returnLink() {
            RequestQueue borrowed = Objects.requireNonNull(link);
            borrowed.watch(_ -> {});
            if (borrowed.isIdle())
                pool.giveBack(borrowed);
            else
                borrowed.end("its client has closed it");
        }

        @Override
        public void onReady() {
            post(() -> {
                isReady = true;
                connected.add(id);
            });
        }

        /** The frame is valid only during the call. */
        void onResponse(ByteBuf frame) {
            if (frame.readableBytes() > limit.maxBytes()) {
                post(() -> disconnect(limit.exceeded()));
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
        public void onEnded(LinkFailure failure) {
            post(() -> {
                if (failure.kind() == FailureKind.REFUSED)
                    disconnect(LinkRefusal.asChannelState("Broker " + target.broker()
                            + " does not let this node act for its users: " + failure.why()));
                else
                    disconnect(isReady ? ChannelState.READY : ChannelState.NOT_CONNECTED);
            });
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
        LinkTarget target = brokers.apply(address)
                .orElseThrow(() -> new ConnectException("no broker has registered " + address));
        LinkChannel channel = new LinkChannel(id, target);
        channels.put(id, channel);
        onLoop(channel::borrowLink);
    }

    /** Runs a task on the event loop, unless the node is stopping. */
    private void onLoop(Runnable task) {
        loop.dispatch(task, () -> {});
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
        onLoop(() -> Objects.requireNonNull(channel.link).relay(request, channel::onResponse));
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
            onLoop(channel::returnLink);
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

    /** Collects the bytes of a client's request, which it can only write to a channel. */
    private record FrameCopy(ByteBuffer frame) implements TransferableChannel {
        static ByteBuffer of(Send request) {
            FrameCopy copy = new FrameCopy(ByteBuffer.allocate(Math.toIntExact(request.size())));
            try {
                request.writeTo(copy);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return copy.frame.flip();
        }

        @Override
        public int write(ByteBuffer source) {
            int bytes = source.remaining();
            frame.put(source);
            return bytes;
        }

        @Override
        public long write(ByteBuffer[] sources, int offset, int length) {
            return Arrays.stream(sources, offset, offset + length).mapToLong(this::write).sum();
        }

        @Override
        public long write(ByteBuffer[] sources) {
            return write(sources, 0, sources.length);
        }

        @Override
        public long transferFrom(FileChannel file, long position, long count) {
            throw new UnsupportedOperationException("clients send no files");
        }

        @Override
        public boolean hasPendingWrites() {
            return false;
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() {}
    }
}
