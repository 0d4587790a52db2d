package io.tidemark.broker.sim.failover;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.records.ProduceApi;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.EmbeddedListener;
import io.tidemark.broker.net.EmbeddedSocket;
import io.tidemark.broker.net.RequestListener;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.produce.SpareThreads;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.wire.DecodedRequest;
import io.tidemark.replication.partition.Partition;
import io.tidemark.sim.ConnectionEvents;
import io.tidemark.sim.SimulatedConnection;
import io.tidemark.sim.SimulatedShard;
import java.nio.ByteBuffer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * The writers' port of a broker's process, with the product's connections and Produce API. A connection stays on the
 * first shard. Each acknowledgement with acks=1 is shown to the {@link LeaderHistory} when it is given.
 */
final class ProducePort implements RequestListener {
    static final int PORT = 9094;

    private final class AcceptedSocket implements ConnectionEvents, EmbeddedSocket.RemoteEnd {
        private final SimulatedConnection connection;
        private final EmbeddedSocket socket;

        AcceptedSocket(SimulatedConnection connection) {
            this.connection = connection;
            socket = listener.accept(shard, this);
        }

        @Override
        public void onMessage(Object frame) {
            socket.receive((ByteBuffer) frame);
        }

        @Override
        public void onResponse(ByteBuffer frame) {
            connection.send(frame);
        }

        @Override
        public void onRead(int bytes) {
            // These writers are too slow to fill a socket.
        }

        @Override
        public void onClosed(String reason) {
            socket.reset();
        }

        @Override
        public void onClosed() {
            connection.close();
        }
    }

    private final class CheckedResponder implements Responder<ProduceResponseData> {
        private final Responder<ApiMessage> responder;
        private final int acks;

        CheckedResponder(Responder<ApiMessage> responder, int acks) {
            this.responder = responder;
            this.acks = acks;
        }

        @Override
        public void respond(ProduceResponseData response) {
            ProduceResponseData.TopicProduceResponse topic = response.responses().iterator().next();
            PartitionProduceResponse result = topic.partitionResponses().getFirst();
            if (acks == 1 && result.errorCode() == Errors.NONE.code())
                onAcknowledged(topic.name(), result.baseOffset());
            responder.respond(response);
        }

        @Override
        public void respondNothing() {
            responder.respondNothing();
        }

        @Override
        public void closeConnection() {
            responder.closeConnection();
        }

        @Override
        public void releaseFrame() {
            responder.releaseFrame();
        }
    }

    private final FailoverWorld world;
    private final FailoverBroker.BrokerProcess broker;
    private final SimulatedShard shard;
    private final ProduceApi api;
    private final EmbeddedListener listener;

    ProducePort(FailoverWorld world, FailoverBroker.BrokerProcess broker, NodeConfig config, Peers peers) {
        this.world = world;
        this.broker = broker;
        shard = broker.shards.getFirst();
        api = new ProduceApi(broker.images, broker.replicas, world.scheduler.clock(), (_, _, _, _) -> {
            throw new AssertionError("a transactional batch");
        }, (_, _) -> {
            throw new AssertionError("no simulated topic validates schemas");
        }, SpareThreads.NONE, peers);
        listener = new EmbeddedListener(config, broker.shards, world.scheduler.clock(),
                (key, _) -> key == ApiKeys.PRODUCE, this);
    }

    ConnectionEvents accept(SimulatedConnection connection) {
        return new AcceptedSocket(connection);
    }

    /** Called on the partition's shard. */
    private void onAcknowledged(String topic, long offset) {
        TopicIdPartition id = FailoverWorld.PARTITIONS.stream().filter(each -> each.topic().equals(topic))
                .findAny().orElseThrow();
        if (!(broker.replicas.of(id.topicPartition())
                .find(id) instanceof ShardReplicas.PartitionLookup.Hosted(Partition partition)))
            throw new AssertionError(broker.process + " acknowledges a record without a replica of " + topic);
        world.leaders.onAcknowledged(broker.images.brokerId(), id, partition, offset);
    }

    @Override
    public void onRequest(ClientConnection connection, DecodedRequest.Request request,
            Responder<ApiMessage> responder) {
        ProduceRequestData body = (ProduceRequestData) request.body();
        api.handle(new ApiRequest<>(connection, request.header(), body),
                new CheckedResponder(responder, body.acks()));
    }

    @Override
    public void onNodeStatus(ClientConnection connection, NodeStatusRequest request,
            Responder<ApiMessage> responder) {
        throw new AssertionError("a request for the status");
    }

    @Override
    public void onClosed(ClientConnection connection) {
        // The API keeps nothing for a connection.
    }
}
