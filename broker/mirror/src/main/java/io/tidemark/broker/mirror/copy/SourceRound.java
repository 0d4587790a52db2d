package io.tidemark.broker.mirror.copy;

import io.tidemark.broker.mirror.client.SourceApi;
import io.tidemark.broker.mirror.client.SourceBroker;
import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.request.OffsetQuery;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchRequest;

/** One request for several sessions: builds it, and gives each session its part of the response. Owned by the shard. */
final class SourceRound {
    private static final SourceApi FETCH_BY_NAME = new SourceApi(ApiKeys.FETCH, 4, 12);
    private static final SourceApi FETCH_BY_ID = new SourceApi(ApiKeys.FETCH, 13, 13);
    private static final SourceApi LIST_OFFSETS = new SourceApi(ApiKeys.LIST_OFFSETS, 1, 6);

    /** Before version 3 only brokers may send it. */
    private static final SourceApi OFFSET_FOR_LEADER_EPOCH = new SourceApi(ApiKeys.OFFSET_FOR_LEADER_EPOCH, 3,
            4);

    private static final int CONSUMER = -1;
    private static final ByteBuffer NO_RECORDS = ByteBuffer.allocate(0);

    private final Map<TopicPartition, CopySession> unanswered = new HashMap<>();
    private final Map<String, List<CopySession>> byTopic = new LinkedHashMap<>();
    private final Map<Uuid, String> topicNames = new HashMap<>();

    SourceRound(List<CopySession> sessions) {
        for (CopySession each : sessions) {
            unanswered.put(each.partition(), each);
            byTopic.computeIfAbsent(each.partition().topic(), _ -> new ArrayList<>()).add(each);
            topicNames.put(each.source().topicId(), each.partition().topic());
        }
    }

    boolean isEmpty() {
        return byTopic.isEmpty();
    }

    /**
     * Sends OffsetForLeaderEpoch, if the source has it. Kafka ignores the replica id. Tidemark would give a consumer the
     * latest possible end of an epoch, which may hide a divergence.
     */
    void findEpochEnds(SourceBroker connection, Runnable done) {
        if (!connection.supports(OFFSET_FOR_LEADER_EPOCH)) {
            byTopic.values()
                    .forEach(sessions -> sessions.forEach(each -> each.onEpochEnd(EpochEndOffset.UNDEFINED)));
            done.run();
            return;
        }
        OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData()
                .setReplicaId(FetchRequest.FUTURE_LOCAL_REPLICA_ID);
        byTopic.forEach((topic, sessions) -> request.topics().add(new OffsetForLeaderTopic().setTopic(topic)
                .setPartitions(sessions.stream().map(each -> new OffsetForLeaderPartition()
                        .setPartition(each.partition().partition())
                        .setCurrentLeaderEpoch(each.source().epoch())
                        .setLeaderEpoch(each.askedEpoch())).toList())));
        connection.send(OFFSET_FOR_LEADER_EPOCH, request, OffsetForLeaderEpochResponseData.class,
                response -> {
                    response.topics().forEach(topic -> topic.partitions()
                            .forEach(each -> answer(topic.topic(), each.partition(), each.errorCode(),
                                    session -> session.onEpochEnd(
                                            new EpochEndOffset(each.leaderEpoch(), each.endOffset())))));
                    refuseRest(Errors.UNKNOWN_SERVER_ERROR);
                    done.run();
                });
    }

    /** Sends ListOffsets for the log start offsets. */
    void findStarts(SourceBroker connection, Runnable done) {
        ListOffsetsRequestData request = new ListOffsetsRequestData().setReplicaId(CONSUMER);
        byTopic.forEach((topic, sessions) -> request.topics().add(new ListOffsetsTopic().setName(topic)
                .setPartitions(sessions.stream().map(each -> new ListOffsetsPartition()
                        .setPartitionIndex(each.partition().partition())
                        .setCurrentLeaderEpoch(each.source().epoch())
                        .setTimestamp(OffsetQuery.EARLIEST)).toList())));
        connection.send(LIST_OFFSETS, request, ListOffsetsResponseData.class, response -> {
            response.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(each -> answer(topic.name(), each.partitionIndex(), each.errorCode(),
                                    session -> session.onStart(each.offset()))));
            refuseRest(Errors.UNKNOWN_SERVER_ERROR);
            done.run();
        });
    }

    /**
     * Sends a fetch of uncommitted records.
     *
     * @param done gets the sessions that have got records, and the size of those
     */
    void fetch(SourceBroker connection, int maxBytes, int maxWaitMs,
            ObjIntConsumer<List<CopySession>> done) {
        boolean isById = connection.supports(FETCH_BY_ID)
                && !topicNames.containsKey(Uuid.ZERO_UUID);
        FetchRequestData request = new FetchRequestData().setMinBytes(1).setMaxBytes(maxBytes)
                .setMaxWaitMs(maxWaitMs);
        byTopic.forEach((topic, sessions) -> request.topics().add(new FetchTopic().setTopic(topic)
                .setTopicId(sessions.getFirst().source().topicId())
                .setPartitions(sessions.stream().map(each -> new FetchPartition()
                        .setPartition(each.partition().partition())
                        .setCurrentLeaderEpoch(each.source().epoch())
                        .setFetchOffset(each.beginFetch(isById)).setPartitionMaxBytes(maxBytes)).toList())));
        connection.send(isById ? FETCH_BY_ID : FETCH_BY_NAME, request,
                FetchResponseData.class,
                response -> fetched(response, isById, connection.isKafka(), done));
    }

    /** A source that enforces a quota leaves partitions out; they are fetched again. */
    private void fetched(FetchResponseData response, boolean isById, boolean isFromKafka,
            ObjIntConsumer<List<CopySession>> done) {
        if (response.errorCode() != Errors.NONE.code())
            refuseRest(Errors.forCode(response.errorCode()));
        int bytes = response.responses().stream().flatMap(topic -> topic.partitions().stream())
                .mapToInt(each -> records(each).remaining()).sum();
        List<CopySession> served = new ArrayList<>();
        boolean hasRoom = true;
        for (FetchResponseData.FetchableTopicResponse topic : response.responses()) {
            String name = isById ? topicNames.getOrDefault(topic.topicId(), "") : topic.topic();
            for (PartitionData each : topic.partitions()) {
                // Only the first partition with records gets a batch that exceeds the limits.
                hasRoom &= !records(each).hasRemaining();
                boolean hadRoom = hasRoom && each.preferredReadReplica() < 0;
                answer(name, each.partitionIndex(), each.errorCode(), session -> {
                    if (records(each).hasRemaining())
                        served.add(session);
                    SourceBatches batches = new SourceBatches(records(each), each.logStartOffset(),
                            each.highWatermark());
                    session.onFetched(session.withEndGapFilled(batches, hadRoom, isFromKafka), bytes == 0);
                });
            }
        }
        done.accept(served, bytes);
    }

    private static ByteBuffer records(PartitionData partition) {
        return partition.records() instanceof MemoryRecords records ? records.buffer() : NO_RECORDS;
    }

    private void answer(String topic, int partition, short errorCode, Consumer<CopySession> onSuccess) {
        CopySession session = unanswered.remove(new TopicPartition(topic, partition));
        if (session == null || !session.confirm())
            return;
        if (errorCode == Errors.NONE.code())
            onSuccess.accept(session);
        else
            session.onError(Errors.forCode(errorCode));
    }

    private void refuseRest(Errors error) {
        for (TopicPartition each : List.copyOf(unanswered.keySet()))
            answer(each.topic(), each.partition(), error.code(), _ -> {});
    }
}
