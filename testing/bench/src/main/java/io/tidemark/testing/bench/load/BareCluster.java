package io.tidemark.testing.bench.load;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.MessageUtil;

/**
 * The floor of the latency of replicated writes. For each of the generator's connections, a leader passes each request
 * to two followers, waits for a byte from both, and responds. Each of them is a thread with blocking sockets. Nothing is
 * parsed, checked or stored.
 */
public final class BareCluster implements AutoCloseable {
    private static final int MAX_FRAME_BYTES = 1 << 20;

    /** A base offset that is found again in the encoded response. */
    private static final long MARK = 0x7a7b7c7d7e7f7071L;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> running = new ArrayList<>();
    private final List<ServerSocketChannel> listeners = new ArrayList<>();

    /** Serves one connection until it closes. */
    private interface Service {
        void serve(SocketChannel peer) throws IOException;
    }

    private BareCluster() {}

    /** As {@link LoadTopic#time}, with one partition on each of that many leaders. */
    public static ResponseTimes time(ProduceLoad load, int leaders) throws Exception {
        try (BareCluster cluster = new BareCluster()) {
            SampleBatches samples = new SampleBatches(load, new byte[0]);
            AcknowledgedRecords acknowledged = new AcknowledgedRecords(1);
            List<ProduceStream> streams = new ArrayList<>();
            int count = load.producers() * leaders;
            for (int i = 0; i < count; i++)
                streams.add(
                        new ProduceStream(cluster.startLeader(), Uuid.ONE_UUID, Map.of(0, samples.next(i)),
                                new ProduceStream.Share(load, i, count), acknowledged));
            ResponseTimes times = LoadLoop.time(LoadSecurity.PLAINTEXT, streams, load.requestsPerS());
            for (Future<?> each : cluster.running)
                each.get();
            return times;
        }
    }

    private InetSocketAddress startLeader() throws IOException {
        InetSocketAddress first = start(BareCluster::follow);
        InetSocketAddress second = start(BareCluster::follow);
        return start(client -> {
            try (SocketChannel toFirst = SocketChannel.open(first);
                    SocketChannel toSecond = SocketChannel.open(second)) {
                lead(client, List.of(withoutDelay(toFirst), withoutDelay(toSecond)));
            }
        });
    }

    private InetSocketAddress start(Service service) throws IOException {
        ServerSocketChannel listener = ServerSocketChannel.open();
        listeners.add(listener);
        listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        running.add(threads.submit(() -> {
            try (SocketChannel peer = listener.accept()) {
                service.serve(withoutDelay(peer));
            }
            return true;
        }));
        return (InetSocketAddress) listener.getLocalAddress();
    }

    private static SocketChannel withoutDelay(SocketChannel channel) throws IOException {
        return channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    }

    private static void lead(SocketChannel client, List<SocketChannel> followers) throws IOException {
        ByteBuffer frame = ByteBuffer.allocateDirect(MAX_FRAME_BYTES);
        ByteBuffer receipt = ByteBuffer.allocateDirect(1);
        ByteBuffer response = response();
        int offsetAt = positionOfMark(response);
        for (int request = 0; readFrame(client, frame); request++) {
            for (SocketChannel follower : followers)
                follower.write(frame.rewind());
            for (SocketChannel follower : followers)
                follower.read(receipt.clear());
            // No batch has more records than bytes.
            response.putInt(Integer.BYTES, request).putLong(offsetAt, (long) request * MAX_FRAME_BYTES);
            client.write(response.rewind());
        }
    }

    private static void follow(SocketChannel leader) throws IOException {
        ByteBuffer frame = ByteBuffer.allocateDirect(MAX_FRAME_BYTES);
        ByteBuffer receipt = ByteBuffer.allocateDirect(1);
        while (readFrame(leader, frame))
            leader.write(receipt.clear());
    }

    /** Reads a frame with its length, up to the buffer's limit; returns false if the connection has closed. */
    private static boolean readFrame(SocketChannel peer, ByteBuffer frame) throws IOException {
        return fill(peer, frame.clear().limit(Integer.BYTES))
                && fill(peer, frame.limit(Integer.BYTES + frame.getInt(0)));
    }

    private static boolean fill(SocketChannel peer, ByteBuffer buffer) throws IOException {
        while (buffer.hasRemaining()) {
            if (peer.read(buffer) < 0)
                return false;
        }
        return true;
    }

    private static ByteBuffer response() {
        var topic = new ProduceResponseData.TopicProduceResponse().setTopicId(Uuid.ONE_UUID);
        topic.partitionResponses()
                .add(new ProduceResponseData.PartitionProduceResponse().setBaseOffset(MARK));
        ProduceResponseData response = new ProduceResponseData();
        response.responses().add(topic);
        ByteBuffer header = MessageUtil.toByteBufferAccessor(new ResponseHeaderData(),
                ApiKeys.PRODUCE.responseHeaderVersion(ProduceStream.VERSION)).buffer();
        ByteBuffer body = MessageUtil.toByteBufferAccessor(response, ProduceStream.VERSION).buffer();
        int length = header.remaining() + body.remaining();
        return ByteBuffer.allocateDirect(Integer.BYTES + length).putInt(length).put(header).put(body);
    }

    private static int positionOfMark(ByteBuffer response) {
        int position = 0;
        while (response.getLong(position) != MARK)
            position++;
        return position;
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        for (ServerSocketChannel listener : listeners)
            listener.close();
    }
}
