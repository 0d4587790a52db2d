package io.tidemark.broker.registry.store;

import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.produce.AppendCondition;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryException;
import io.tidemark.replication.request.ProduceRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.utils.Utils;

/** The requests to the leader of {@code _schemas} in one leader epoch. Their versions are served by every release. */
record SchemaLeader(Uuid topicId, int brokerId, int epoch) {

    private static final short FETCH_VERSION = 13;
    private static final short LIST_OFFSETS_VERSION = 7;
    private static final short PRODUCE_VERSION = 13;
    private static final int FETCH_BYTES = 1 << 20;
    private static final int REPLICATION_TIMEOUT_MS = 3_000;
    private static final int TIMEOUT_MS = 5_000;

    SchemaLog.Place at(long offset) {
        return new SchemaLog.Place(topicId, epoch, offset);
    }

    CompletableFuture<SchemaLog.Place> listOffset(Peers peers, long timestamp) {
        ListOffsetsRequestData request = new ListOffsetsRequestData()
                .setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID)
                .setTopics(List.of(new ListOffsetsTopic().setName(SchemaTopic.NAME).setPartitions(
                        List.of(new ListOffsetsPartition().setCurrentLeaderEpoch(epoch)
                                .setTimestamp(timestamp)))));
        return send(peers, LIST_OFFSETS_VERSION, request, response -> {
            ListOffsetsPartitionResponse found = ((ListOffsetsResponseData) response).topics().getFirst()
                    .partitions()
                    .getFirst();
            requireSuccess(found.errorCode());
            return at(found.offset());
        });
    }

    /** Returns the response for the partition, with whole batches that outlive the connection's buffer. */
    CompletableFuture<PartitionData> fetch(Peers peers, long offset, int lastFetchedEpoch, int maxWaitMs) {
        FetchPartition partition = new FetchPartition().setCurrentLeaderEpoch(epoch).setFetchOffset(offset)
                .setLastFetchedEpoch(lastFetchedEpoch).setPartitionMaxBytes(FETCH_BYTES);
        FetchRequestData request = new FetchRequestData().setMinBytes(1).setMaxWaitMs(maxWaitMs)
                .setTopics(List.of(new FetchTopic().setTopicId(topicId).setPartitions(List.of(partition))));
        return send(peers, FETCH_VERSION, request, response -> {
            FetchResponseData body = (FetchResponseData) response;
            requireSuccess(body.errorCode());
            PartitionData fetched = body.responses().getFirst().partitions().getFirst();
            MemoryRecords records = (MemoryRecords) FetchResponse.recordsOrFail(fetched);
            return fetched.setRecords(
                    MemoryRecords.readableRecords(
                            ByteBuffer.wrap(Utils.toArray(records.buffer(), records.validBytes()))));
        });
    }

    CompletableFuture<Errors> produce(Peers peers, long endOffset, List<SimpleRecord> records) {
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE,
                records.toArray(SimpleRecord[]::new));
        new AppendCondition(epoch, endOffset).writeTo(batch.buffer());
        ProduceRequestData request = new ProduceRequestData().setAcks((short) ProduceRequest.ALL)
                .setTimeoutMs(REPLICATION_TIMEOUT_MS);
        request.topicData().add(new TopicProduceData().setTopicId(topicId)
                .setPartitionData(List.of(new PartitionProduceData().setRecords(batch))));
        return send(peers, PRODUCE_VERSION, request,
                response -> Errors.forCode(((ProduceResponseData) response)
                        .responses().iterator().next().partitionResponses().getFirst().errorCode()));
    }

    /** @param read runs while the response's records are valid */
    private <T> CompletableFuture<T> send(Peers peers, short version, ApiMessage request,
            Function<ApiMessage, T> read) {
        CompletableFuture<ApiMessage> received = new CompletableFuture<>();
        CompletableFuture<T> result = received.thenApply(read);
        peers.send(brokerId, version, request, TIMEOUT_MS, response -> {
            if (response == null)
                received.completeExceptionally(RegistryError.NO_LEADER.exception(
                        brokerId < 0 ? "The topic " + SchemaTopic.NAME + " has no leader."
                                : this + " does not respond."));
            else
                received.complete(response);
        });
        return result;
    }

    void requireSuccess(short code) {
        if (code != Errors.NONE.code())
            throw failure(Errors.forCode(code));
    }

    RegistryException failure(Errors error) {
        String answered = this + " has answered " + error + ".";
        return switch (error) {
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE ->
                RegistryError.TOO_LARGE.exception(answered + " Raise max.message.bytes of the topic.");
            case TOPIC_AUTHORIZATION_FAILED ->
                RegistryError.STORE_FAILED
                        .exception(answered + " The brokers need Read and Write on the topic.");
            case INVALID_RECORD ->
                RegistryError.STORE_FAILED
                        .exception(answered + " If it runs an earlier release, upgrade it.");
            default -> RegistryError.STORE_FAILED.exception(answered);
        };
    }

    @Override
    public String toString() {
        return "The leader of " + SchemaTopic.NAME + " (broker " + brokerId + ")";
    }
}
