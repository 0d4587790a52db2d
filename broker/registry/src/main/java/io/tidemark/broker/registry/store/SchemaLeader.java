package io.tidemark.broker.registry.store;

import io.tidemark.broker.peer.OneOffFetch;
import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.peer.ProduceMessages;
import io.tidemark.broker.produce.AppendCondition;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** The requests to the leader of {@code _schemas} in one leader epoch. */
record SchemaLeader(Uuid topicId, int brokerId, int epoch) {

    private static final short LIST_OFFSETS_VERSION = 7;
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
        OneOffFetch fetch = OneOffFetch.asConsumer(FETCH_BYTES, IsolationLevel.READ_UNCOMMITTED)
                .waitingUpTo(maxWaitMs)
                .add(new TopicIdPartition(topicId, 0, SchemaTopic.NAME), offset, epoch, lastFetchedEpoch);
        return send(peers, OneOffFetch.VERSION, fetch.request(), response -> {
            PartitionData fetched = OneOffFetch.onlyResult(response);
            if (fetched == null)
                throw failure(Errors.THROTTLING_QUOTA_EXCEEDED);
            MemoryRecords records = OneOffFetch.copyOf(fetched.records());
            return fetched.setRecords(records.slice(0, records.validBytes()));
        });
    }

    CompletableFuture<Errors> produce(Peers peers, long endOffset, List<SimpleRecord> records) {
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE,
                records.toArray(SimpleRecord[]::new));
        new AppendCondition(epoch, endOffset).writeTo(batch.buffer());
        return send(peers, ProduceMessages.VERSION,
                ProduceMessages.request(topicId, Map.of(0, batch), REPLICATION_TIMEOUT_MS),
                response -> Errors.forCode(ProduceMessages.results(response).getFirst().errorCode()));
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
