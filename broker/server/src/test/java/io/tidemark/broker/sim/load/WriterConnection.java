package io.tidemark.broker.sim.load;

import io.tidemark.broker.net.frame.FrameReceiver;
import io.tidemark.broker.net.memory.FrameMemory;
import io.tidemark.broker.net.memory.FrameReservation;
import io.tidemark.broker.sim.ClusterBroker;
import io.tidemark.broker.sim.load.StoredBatches.Batch;
import io.tidemark.common.port.Clock;
import io.tidemark.replication.flow.SimulatedWrite;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.request.ProduceListener;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import io.tidemark.sim.ConnectionEvents;
import io.tidemark.sim.SimulatedConnection;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A writer's connection at a broker. Models {@code ConnectionMemory} on the product's {@link FrameMemory}: a frame is
 * read once it has memory, and keeps that until its records are written. Responses keep the order of their requests.
 * Owned by the broker's first shard.
 */
final class WriterConnection implements ConnectionEvents {
    static final int PORT = 9095;

    /** Without logins, all clients and brokers are the same user. */
    static final String USER = "ANONYMOUS";
    static final int MAX_UNANSWERED = 64;
    private static final int MAX_UNWRITTEN_BYTES = 1 << 20;
    private static final int MAX_UNWRITTEN_BYTES_IF_SCARCE = 64 << 10;
    private static final int REQUEST_TIMEOUT_MS = 30_000;

    /** What the writer receives. */
    sealed interface Reply {
        /** TCP's update of the window: the broker has taken a frame from its socket. */
        record Read(Batch batch) implements Reply {}

        record Answered(Batch batch, Errors error) implements Reply {}
    }

    private final class Request implements ProduceListener {
        private final Batch batch;
        private final @Nullable FrameReservation reservation;
        private @Nullable Errors error;

        Request(Batch batch, @Nullable FrameReservation reservation) {
            this.batch = batch;
            this.reservation = reservation;
        }

        @Override
        public void recordsDone() {
            batch.target().recordsDone(batch);
            broker.first().execute(() -> {
                if (reservation != null)
                    reservation.release();
                keptBytes -= batch.bytes();
                read();
            });
        }

        @Override
        public void answered(ProduceResult result) {
            broker.first().execute(() -> {
                error = result.error();
                respond();
            });
        }
    }

    private final SimulatedConnection connection;
    private final ClusterBroker.Incarnation broker;
    private final FrameMemory memory;
    private final Clock clock;
    private final Deque<Batch> socket = new ArrayDeque<>();
    private final Deque<Request> unanswered = new ArrayDeque<>();
    private @Nullable FrameReservation next;
    private long keptBytes;
    private boolean isMemoryScarce;

    WriterConnection(SimulatedConnection connection, ClusterBroker.Incarnation broker, FrameMemory memory,
            Clock clock) {
        this.connection = connection;
        this.broker = broker;
        this.memory = memory;
        this.clock = clock;
    }

    @Override
    public void onMessage(Object message) {
        socket.add((Batch) message);
        read();
    }

    @Override
    public void onClosed(String reason) {
        socket.clear();
        if (next != null)
            next.release();
        next = null;
    }

    private void read() {
        while (!socket.isEmpty() && unanswered.size() < MAX_UNANSWERED && reserve(socket.element().bytes())) {
            Request request = new Request(socket.remove(), next);
            if (next != null)
                isMemoryScarce = next.isMemoryScarce();
            next = null;
            keptBytes += request.batch.bytes();
            unanswered.add(request);
            connection.send(new Reply.Read(request.batch));
            broker.replicas.of(request.batch.target().partition.id().topicPartition()).shard()
                    .execute(() -> admit(request));
        }
    }

    /** Requests the memory for the next frame if it needs any, and returns whether it may be read. */
    private boolean reserve(int bytes) {
        boolean isFull = keptBytes >= (isMemoryScarce ? MAX_UNWRITTEN_BYTES_IF_SCARCE : MAX_UNWRITTEN_BYTES);
        if (next == null && !isFull && keptBytes + bytes > FrameReceiver.FIRST_BUFFER_BYTES)
            next = memory.reserve(broker.first(), broker.first(), USER, bytes, true, this::read);
        return next == null ? !isFull : next.isGranted();
    }

    private void admit(Request request) {
        Partition partition = request.batch.target().replica();
        ProduceRequest produce = new ProduceRequest(
                Batches.of(clock.wallMs(), new byte[request.batch.bytes()]),
                AppendOrigin.CLIENT, request.batch.acks(), REQUEST_TIMEOUT_MS, ProduceRequest.ANY_EPOCH,
                request);
        partition.admit(new SimulatedWrite(partition, produce, () -> !connection.isLive(), this));
    }

    private void respond() {
        while (!unanswered.isEmpty()) {
            Errors error = unanswered.element().error;
            if (error == null)
                break;
            Batch batch = unanswered.remove().batch;
            if (batch.acks() != 0)
                connection.send(new Reply.Answered(batch, error));
        }
        read();
    }
}
