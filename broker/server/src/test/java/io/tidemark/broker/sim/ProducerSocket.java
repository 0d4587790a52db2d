package io.tidemark.broker.sim;

import io.tidemark.broker.net.EmbeddedSocket;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.request.ProduceResult;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;

/** The broker's end of a producer's connection: passes batches to the {@link ProducePath}. Owned by the first shard. */
final class ProducerSocket implements EmbeddedSocket.RemoteEnd {
    private static final int MIN_TIMEOUT_MS = 300;

    private record Awaited(SimulatedPartition partition, Consumer<ProduceResult> callback) {}

    private final ClusterBroker.Incarnation incarnation;
    private final EmbeddedSocket socket;
    private final Queue<Awaited> unanswered = new ArrayDeque<>();
    private final int timeoutMs;
    private boolean isClosed;

    ProducerSocket(ClusterBroker.Incarnation incarnation) {
        this.incarnation = incarnation;
        timeoutMs = MIN_TIMEOUT_MS + incarnation.broker().world.random.nextInt(MIN_TIMEOUT_MS);
        socket = incarnation.producePath().accept(incarnation.first(), this);
    }

    /** @param callback gets the response, if there is one */
    void produce(SimulatedPartition partition, ByteBuffer batch, int acks, Consumer<ProduceResult> callback) {
        if (acks != 0)
            unanswered.add(new Awaited(partition, callback));
        socket.receive(ProduceFrames.request(partition.id(), batch, acks, timeoutMs));
    }

    void reset() {
        socket.reset();
    }

    boolean isOpenAt(ClusterBroker.Incarnation process) {
        return !isClosed && incarnation.equals(process);
    }

    @Override
    public void onRead(int bytes) {
        // These producers are too slow to fill a socket.
    }

    @Override
    public void onResponse(ByteBuffer frame) {
        PartitionProduceResponse response = ProduceFrames.response(frame);
        Awaited answered = unanswered.remove();
        Partition here = incarnation.readable(answered.partition.id());
        PartitionRegistration known = here == null || !here.isLeader() ? null : here.registration();
        if (response.baseOffset() >= 0 && known != null)
            answered.partition.history().appended(known.leaderEpoch(), incarnation.broker().id);
        answered.callback
                .accept(new ProduceResult(Errors.forCode(response.errorCode()), response.errorMessage(),
                        response.baseOffset(), -1, response.logAppendTimeMs(), response.logStartOffset()));
    }

    @Override
    public void onClosed() {
        isClosed = true;
    }
}
