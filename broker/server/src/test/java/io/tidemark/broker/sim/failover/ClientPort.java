package io.tidemark.broker.sim.failover;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.TopicCreator;
import io.tidemark.broker.api.cluster.MetadataApi;
import io.tidemark.broker.api.records.ProduceApi;
import io.tidemark.broker.api.records.ScheduleValidation;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.ClientEviction;
import io.tidemark.broker.net.ClientSoftware;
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
import io.tidemark.sim.SimulatedHost;
import io.tidemark.sim.SimulatedShard;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * The clients' port of a broker's process, with the product's connections, Produce and Metadata. A connection stays on its
 * first host: the first shard, or the standby while a shard is stuck. Each acknowledgement with acks=1 is shown to the
 * {@link LeaderHistory} when it is given.
 */
final class ClientPort implements RequestListener {
    static final int PORT = 9094;

    private static final Set<ApiKeys> SERVED = EnumSet.of(ApiKeys.PRODUCE, ApiKeys.METADATA,
            ApiKeys.API_VERSIONS);

    /** Runs in the kernel, so that bytes and the end of the stream arrive while the connection's host is stuck. */
    private final class AcceptedSocket implements ConnectionEvents, EmbeddedSocket.RemoteEnd {
        private final SimulatedConnection connection;
        private final EmbeddedSocket socket;

        AcceptedSocket(SimulatedConnection connection) {
            this.connection = connection;
            SimulatedShard host = isAnyShardStuck ? standby : broker.shards.getFirst();
            socket = host.call(() -> listener.accept(host, this));
            sockets.add(socket);
        }

        @Override
        public void onMessage(Object frame) {
            socket.receive((ByteBuffer) frame);
        }

        @Override
        public void onResponse(ByteBuffer frame) {
            kernel.execute(() -> connection.send(frame));
        }

        @Override
        public void onRead(int bytes) {
            // The socket takes all that the client sends.
        }

        @Override
        public void onClosed(String reason) {
            socket.receiveEnd();
        }

        @Override
        public void onClosed() {
            kernel.execute(connection::close);
        }
    }

    private final class CheckedResponder<R extends ApiMessage> implements Responder<R> {
        private final Responder<ApiMessage> responder;
        private final int acks;

        CheckedResponder(Responder<ApiMessage> responder, int acks) {
            this.responder = responder;
            this.acks = acks;
        }

        @Override
        public void respond(R response) {
            if (acks == 1 && response instanceof ProduceResponseData produced) {
                ProduceResponseData.TopicProduceResponse topic = produced.responses().iterator().next();
                PartitionProduceResponse result = topic.partitionResponses().getFirst();
                if (result.errorCode() == Errors.NONE.code())
                    onAcknowledged(topic.name(), result.baseOffset());
            }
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
    private final SimulatedShard kernel;
    private final SimulatedShard standby;
    private final ProduceApi produce;
    private final MetadataApi metadata;
    private final EmbeddedListener listener;
    private final List<EmbeddedSocket> sockets = new ArrayList<>();
    private boolean isAnyShardStuck;

    ClientPort(FailoverWorld world, FailoverBroker.BrokerProcess broker, NodeConfig config, Peers peers) {
        this.world = world;
        this.broker = broker;
        kernel = broker.process.shard(broker.process + " kernel");
        standby = broker.process.shard(broker.process + " standby");
        produce = new ProduceApi(broker.images, broker.replicas, world.scheduler.clock(), (_, _, _, _) -> {
            throw new AssertionError("a transactional batch");
        }, (_, _) -> {
            throw new AssertionError("no simulated topic validates schemas");
        }, ScheduleValidation.UNSUPPORTED, SpareThreads.NONE, peers);
        metadata = new MetadataApi(broker.images, new TopicCreator((_, _, _, _, _, _) -> {
            throw new AssertionError("a request for the controllers");
        }), false);
        listener = new EmbeddedListener(config, broker.shards, List.of(standby), world.scheduler.clock(),
                (key, _) -> SERVED.contains(key), this);
    }

    void listenOn(SimulatedHost host) {
        host.listen(PORT, kernel, AcceptedSocket::new);
    }

    void setAnyShardStuck(boolean isStuck) {
        isAnyShardStuck = isStuck;
    }

    void evict(ClientEviction eviction) {
        listener.evict(eviction);
    }

    /** Returns the bytes that wait in all sockets. */
    long unreadBytes() {
        return sockets.stream().mapToLong(EmbeddedSocket::unreadBytes).sum();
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
        switch (request.body()) {
            case ProduceRequestData body ->
                produce.handle(new ApiRequest<>(connection, request.header(), body),
                        new CheckedResponder<>(responder, body.acks()));
            case MetadataRequestData body ->
                metadata.handle(new ApiRequest<>(connection, request.header(), body),
                        new CheckedResponder<>(responder, 0));
            case ApiVersionsRequestData body -> {
                connection.identity()
                        .announced(
                                new ClientSoftware(body.clientSoftwareName(), body.clientSoftwareVersion()));
                responder.respond(new ApiVersionsResponseData());
            }
            default -> throw new AssertionError(request.body());
        }
    }

    @Override
    public void onNodeStatus(ClientConnection connection, NodeStatusRequest request,
            Responder<ApiMessage> responder) {
        throw new AssertionError("a request for the status");
    }

    @Override
    public void onClosed(ClientConnection connection) {
        // The APIs keep nothing for a connection.
    }
}
