package io.tidemark.broker.node;

import static io.tidemark.broker.node.ObstructedBroker.NAME;
import static io.tidemark.broker.node.ObstructedBroker.TOPIC_ID;

import io.tidemark.broker.api.TestRequests;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Builds requests for an {@link ObstructedBroker} that pass all checks in front of its obstacle. */
final class ValidRequests {
    private static final int TIMEOUT_MS = 10_000;

    private final Path logDirectory;
    private final RequestObstacle obstacle;
    private int member;

    ValidRequests(Path logDirectory, RequestObstacle obstacle) {
        this.logDirectory = logDirectory;
        this.obstacle = obstacle;
    }

    /** Sends a request of this key, after it has begun the session that the request needs. */
    void send(ErrorReadingClient client, ApiKeys key, short version) throws IOException {
        member++;
        if (key == ApiKeys.SHARE_ACKNOWLEDGE)
            client.exchange(request(ApiKeys.SHARE_FETCH, version), version);
        client.send(request(key, version), version);
    }

    private ApiMessage request(ApiKeys key, short version) {
        ApiMessage filled = new FilledRequest(NAME, key == ApiKeys.METADATA ? Uuid.ZERO_UUID : TOPIC_ID)
                .of(key, version);
        switch (filled) {
            case ProduceRequestData produce -> addRecords(produce);
            case FetchRequestData fetch -> fetch.setReplicaId(-1).setIsolationLevel((byte) 0)
                    .setForgottenTopicsData(List.of()).setRackId("").topics().getFirst().partitions()
                    .getFirst().setLastFetchedEpoch(-1);
            case ListOffsetsRequestData offsets -> offsets.setReplicaId(-1).setIsolationLevel((byte) 0);
            case FindCoordinatorRequestData find -> find.setKeyType((byte) 0);
            case JoinGroupRequestData join ->
                join.setMemberId("").setSessionTimeoutMs(TIMEOUT_MS).setGroupInstanceId(null);
            case OffsetCommitRequestData commit ->
                commit.setMemberId("").setGenerationIdOrMemberEpoch(-1).setGroupInstanceId(null);
            case OffsetFetchRequestData fetch ->
                fetch.groups().forEach(each -> each.setMemberId(null).setMemberEpoch(-1));
            case ConsumerGroupHeartbeatRequestData heartbeat -> heartbeat.setRebalanceTimeoutMs(TIMEOUT_MS)
                    .setServerAssignor(null).setSubscribedTopicRegex(null).setTopicPartitions(List.of());
            case StreamsGroupHeartbeatRequestData heartbeat -> heartbeat.setRebalanceTimeoutMs(TIMEOUT_MS)
                    .setInstanceId(null).setActiveTasks(List.of()).setStandbyTasks(List.of())
                    .setWarmupTasks(List.of()).setTaskOffsets(null).setTaskEndOffsets(null).topology()
                    .setSubtopologies(List.of(new StreamsGroupHeartbeatRequestData.Subtopology()
                            .setSubtopologyId("0").setSourceTopics(List.of(NAME))));
            case InitProducerIdRequestData init ->
                init.setProducerId(-1).setProducerEpoch((short) -1).setTransactionTimeoutMs(TIMEOUT_MS)
                        .setTransactionalId(obstacle == RequestObstacle.NOT_FORWARDED ? null : NAME);
            case WriteTxnMarkersRequestData markers -> markers.markers().getFirst().topics().getFirst()
                    .setName(obstacle.affectsCoordinators() ? Topic.GROUP_METADATA_TOPIC_NAME : NAME);
            case ListTransactionsRequestData list -> list.setStateFilters(List.of());
            case ShareFetchRequestData fetch ->
                fetch.setMemberId("m" + member).setShareAcquireMode((byte) 0).setMaxRecords(1)
                        .setMaxBytes(1).setForgottenTopicsData(List.of()).topics().forEach(topic -> topic
                                .partitions().forEach(each -> each.setAcknowledgementBatches(List.of())));
            case ShareAcknowledgeRequestData acknowledge ->
                acknowledge.setMemberId("m" + member).setShareSessionEpoch(1);
            case AlterReplicaLogDirsRequestData move ->
                move.dirs().forEach(each -> each.setPath(logDirectory.toString()));
            case DeleteTopicsRequestData delete ->
                delete.topics().forEach(each -> each.setTopicId(Uuid.ZERO_UUID));
            case ElectLeadersRequestData elect -> elect.setElectionType((byte) 0);
            default -> {
            }
        }
        return filled;
    }

    /** Only a transactional batch needs a coordinator. */
    private void addRecords(ProduceRequestData produce) {
        boolean isTransactional = obstacle.affectsCoordinators();
        produce.setAcks((short) -1).setTimeoutMs(TIMEOUT_MS)
                .setTransactionalId(isTransactional ? NAME : null);
        produce.topicData().iterator().next().partitionData().getFirst().setRecords(
                isTransactional ? TestRequests.transactional(1, 0, 0) : TestRequests.idempotent(1, 0, 0));
    }
}
