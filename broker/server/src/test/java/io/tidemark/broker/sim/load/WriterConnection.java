package io.tidemark.broker.sim.load;

import io.tidemark.broker.net.EmbeddedSocket;
import io.tidemark.broker.sim.ClusterBroker;
import io.tidemark.broker.sim.ProduceFrames;
import io.tidemark.broker.sim.ProducePath;
import io.tidemark.sim.ConnectionEvents;
import io.tidemark.sim.SimulatedConnection;
import io.tidemark.sim.SimulatedHost;
import io.tidemark.sim.SimulatedShard;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;

/** A writer's TCP connection to the {@link ProducePath} of a broker. Its window stays closed while the broker does not read. */
final class WriterConnection implements ConnectionEvents {
    private static final int FIRST_PORT = 9100;

    /** A simulated port belongs to one shard, so there are as many as any number of shards divides. */
    private static final int PORTS = 12;

    private static final int WINDOW_BYTES = 256 << 10;
    private static final int SEGMENT_BYTES = 64 << 10;

    /** The writer's callbacks. */
    interface Writer {
        void onRead(WriterConnection connection);

        void onResponse(WriterConnection connection, PartitionProduceResponse response);

        void onClosed(WriterConnection connection, String reason);
    }

    private record WindowUpdate(int bytes) {}

    private final SimulatedConnection connection;
    private final Writer writer;
    private final Queue<ByteBuffer> unsent = new ArrayDeque<>();
    private int unreadBytes;

    /** @param number chooses the broker's shard */
    WriterConnection(SimulatedShard shard, SimulatedHost from, SimulatedHost to, int number, Writer writer) {
        this.writer = writer;
        connection = from.connect(shard, to, FIRST_PORT + number % PORTS, this);
    }

    /** Accepts the connections of writers to a broker's process. */
    static void accept(ClusterBroker.Incarnation incarnation, ProducePath path) {
        for (int i = 0; i < PORTS; i++) {
            SimulatedShard shard = incarnation.shards.get(i % incarnation.shards.size());
            incarnation.broker().host.listen(FIRST_PORT + i, shard, connection -> serve(
                    path.accept(shard, new ClientEnd(connection))));
        }
    }

    private static ConnectionEvents serve(EmbeddedSocket socket) {
        return new ConnectionEvents() {
            @Override
            public void onMessage(Object message) {
                socket.receive((ByteBuffer) message);
            }

            @Override
            public void onClosed(String reason) {
                socket.reset();
            }
        };
    }

    private record ClientEnd(SimulatedConnection connection) implements EmbeddedSocket.RemoteEnd {
        @Override
        public void onRead(int bytes) {
            connection.send(new WindowUpdate(bytes));
        }

        @Override
        public void onResponse(ByteBuffer frame) {
            connection.send(frame);
        }

        @Override
        public void onClosed() {
            connection.close();
        }
    }

    boolean isWritable() {
        return unreadBytes < WINDOW_BYTES;
    }

    /** Returns whether the broker has read everything. */
    boolean isDrained() {
        return unreadBytes == 0;
    }

    void send(ByteBuffer frame) {
        unsent.add(frame);
        transmit();
    }

    private void transmit() {
        while (!unsent.isEmpty() && isWritable()) {
            ByteBuffer first = unsent.element();
            int bytes = Math.min(first.remaining(), SEGMENT_BYTES);
            connection.send(first.slice(first.position(), bytes), bytes);
            unreadBytes += bytes;
            if (!first.position(first.position() + bytes).hasRemaining())
                unsent.remove();
        }
    }

    void close() {
        connection.close();
    }

    @Override
    public void onMessage(Object message) {
        if (message instanceof WindowUpdate(int bytes)) {
            unreadBytes -= bytes;
            transmit();
            writer.onRead(this);
        } else {
            writer.onResponse(this, ProduceFrames.response((ByteBuffer) message));
        }
    }

    @Override
    public void onClosed(String reason) {
        writer.onClosed(this, reason);
    }
}
