package io.tidemark.broker.sim.failover;

import io.tidemark.broker.sim.ProduceFrames;
import io.tidemark.sim.ConnectionEvents;
import io.tidemark.sim.SimulatedConnection;
import io.tidemark.sim.SimulatedShard;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.ResponseHeader;

/** One connection to a broker, whose requests a scenario chooses. It does not wait for a response before the next one. */
final class ScriptedClient implements ConnectionEvents {
    private static final short METADATA_VERSION = 13;

    private final SimulatedShard shard;
    private final SimulatedConnection connection;
    private final Queue<CompletableFuture<ByteBuffer>> unanswered = new ArrayDeque<>();

    ScriptedClient(FailoverWorld world, int brokerId) {
        shard = world.scheduler.shard("client");
        connection = world.clientHost.connect(shard, world.broker(brokerId).host, ClientPort.PORT, this);
    }

    /** Sends a frame that gets no response. */
    void send(ByteBuffer frame) {
        shard.execute(() -> connection.send(frame));
    }

    /** Sends a frame. The response is cancelled if the connection ends first. */
    CompletableFuture<ByteBuffer> call(ByteBuffer frame) {
        CompletableFuture<ByteBuffer> response = new CompletableFuture<>();
        unanswered.add(response);
        send(frame);
        return response;
    }

    CompletableFuture<MetadataResponseData> metadataOf(TopicIdPartition partition) {
        MetadataRequestData request = new MetadataRequestData()
                .setTopics(List.of(new MetadataRequestTopic().setName(partition.topic())));
        return call(ProduceFrames.frame(ApiKeys.METADATA, METADATA_VERSION, request)).thenApply(frame -> {
            ResponseHeader.parse(frame, ApiKeys.METADATA.responseHeaderVersion(METADATA_VERSION));
            return new MetadataResponseData(new ByteBufferAccessor(frame), METADATA_VERSION);
        });
    }

    static int leaderIn(MetadataResponseData response) {
        return response.topics().iterator().next().partitions().getFirst().leaderId();
    }

    void close() {
        shard.execute(connection::close);
    }

    @Override
    public void onMessage(Object frame) {
        unanswered.remove().complete((ByteBuffer) frame);
    }

    @Override
    public void onClosed(String reason) {
        unanswered.forEach(each -> each.cancel(false));
    }
}
