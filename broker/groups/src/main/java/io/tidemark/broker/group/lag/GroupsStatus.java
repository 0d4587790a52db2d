package io.tidemark.broker.group.lag;

import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.lag.ShardRecordSearch.Search;
import io.tidemark.broker.group.offset.RedriveProgress;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredShareGroup;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationAudit;
import io.tidemark.broker.operation.OperationCall;
import io.tidemark.broker.operation.OperationRule;
import io.tidemark.broker.operation.VisibleStatus;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.replica.ShardReplicas.PartitionLookup;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.status.GroupsPart;
import io.tidemark.common.status.GroupsRequest;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.UnreadRange;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.NextRecordTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** Answers the questions about groups in NodeStatus. An answer that could be incomplete is left out. Safe on any thread. */
public record GroupsStatus(GroupCoordinators groups, BrokerContext broker) {
    public NodeOperation<GroupsRequest> operation() {
        return new NodeOperation<>(NodeStatusRequest::hasGroups, NodeStatusRequest::getGroups,
                OperationRule.<GroupsRequest>requiring((_, _) -> List.of())
                        .permitting(GroupsStatus::permitted)
                        .showing(GroupsPart.class, GroupsStatus::visible),
                OperationAudit.none(), this::answer);
    }

    /** A question about a group or topic that the client may not describe gets no answer, and no refusal either. */
    private static GroupsRequest permitted(GroupsRequest request, ClientAccess client) {
        boolean isPermitted = switch (request.getQuestionCase()) {
            case REBALANCES_OF ->
                client.may(AclOperation.DESCRIBE, ResourceType.GROUP, request.getRebalancesOf());
            case READERS_OF ->
                client.may(AclOperation.DESCRIBE, ResourceType.TOPIC, request.getReadersOf());
            case UNREAD ->
                request.getUnread().getRangesList().stream().map(UnreadRange::getTopic).distinct()
                        .allMatch(each -> client.may(AclOperation.DESCRIBE, ResourceType.TOPIC, each));
            case QUESTION_NOT_SET -> false;
        };
        return isPermitted ? request : GroupsRequest.getDefaultInstance();
    }

    private static GroupsPart visible(VisibleStatus visible, GroupsPart result) {
        if (!result.hasGroups())
            return result;
        List<String> readers = result.getGroups().getReadersList().stream()
                .filter(each -> visible.client().may(AclOperation.DESCRIBE, ResourceType.GROUP, each))
                .toList();
        return result.toBuilder()
                .setGroups(result.getGroups().toBuilder().clearReaders().addAllReaders(readers)).build();
    }

    private void answer(OperationCall<GroupsRequest> call) {
        GroupsRequest request = call.arguments();
        GroupsPart.Builder response = GroupsPart.newBuilder();
        Runnable done = () -> call.complete(response);
        switch (request.getQuestionCase()) {
            case REBALANCES_OF -> groups.queryAll(
                    (machine, _) -> machine.classic().history().of(request.getRebalancesOf()), (all, _) -> {
                        all.forEach(response.getGroupsBuilder()::addAllRebalances);
                        done.run();
                    });
            case READERS_OF -> addReaders(response, request.getReadersOf(), done);
            case UNREAD -> addUnread(response, request.getUnread().getRangesList(), done);
            case QUESTION_NOT_SET -> done.run();
        }
    }

    private void addReaders(GroupsPart.Builder response, String topic, Runnable done) {
        groups.committedStates((states, error) -> {
            try {
                broker.io().execute(() -> {
                    if (error == Errors.NONE)
                        response.getGroupsBuilder().addAllReaders(
                                states.stream().flatMap(each -> readers(each.state(), topic)).toList());
                    done.run();
                });
            } catch (RejectedExecutionException _) {
                done.run();
            }
        });
    }

    private Stream<String> readers(GroupsState state, String topic) {
        ClusterImage image = broker.images().get();
        TopicImage known = image.topics().topic(topic);
        return state.groupIds().stream().filter(id -> !RedriveProgress.isGroup(id, state, image))
                .filter(id -> {
                    StoredShareGroup share = state.shareGroup(id);
                    return share == null ? state.offsets(id).ofTopics(topic::equals).iterator().hasNext()
                            || MemberPartitions.of(id, state, image.topics())
                                    .anyMatch(each -> each.topic().equals(topic))
                            : known != null && share.states().names().containsKey(known.id());
                });
    }

    private void addUnread(GroupsPart.Builder response, List<UnreadRange> ranges, Runnable done) {
        Map<ShardReplicas, List<UnreadRange>> byShard = ranges.stream()
                .filter(each -> each.getPartition() >= 0)
                .collect(Collectors.groupingBy(each -> broker.replicas()
                        .of(new TopicPartition(each.getTopic(), each.getPartition()))));
        FanOut.<ShardReplicas, List<UnreadRange>>run(broker.replicas().shards(),
                (shard, found) -> shard.shard()
                        .dispatch(() -> search(shard, byShard.getOrDefault(shard, List.of()), found),
                                () -> found.accept(List.of())),
                all -> {
                    all.forEach(response.getGroupsBuilder()::addAllUnread);
                    done.run();
                });
    }

    private void search(ShardReplicas shard, List<UnreadRange> ranges, Consumer<List<UnreadRange>> done) {
        Map<Search, UnreadRange> searches = new LinkedHashMap<>();
        for (UnreadRange range : ranges)
            searchOf(shard, range).ifPresent(search -> searches.put(search, range));
        new ShardRecordSearch(shard, searches.keySet(), found -> done.accept(searches.entrySet().stream()
                .flatMap(each -> withTime(each.getValue(), found.get(each.getKey())).stream()).toList()))
                .run();
    }

    private Optional<Search> searchOf(ShardReplicas shard, UnreadRange range) {
        TopicImage topic = broker.images().get().topics().topic(range.getTopic());
        if (topic == null
                || !(shard.find(new TopicIdPartition(topic.id(), range.getPartition(),
                        topic.name())) instanceof PartitionLookup.Hosted(Partition partition))
                || range.getFrom() < partition.log().logStartOffset() || range.getFrom() >= range.getTo()
                || range.getTo() > partition.log().highWatermark())
            return Optional.empty();
        return Optional.of(new Search(partition.id(), range.getFrom(), range.getTo()));
    }

    private static Optional<UnreadRange> withTime(UnreadRange range, @Nullable NextRecordTime found) {
        return Optional.ofNullable(found)
                .filter(time -> time.hasRecord() ? time.timestampMs() >= 0 : time.to() >= range.getTo())
                .map(time -> (time.hasRecord() ? range.toBuilder().setNextRecordMs(time.timestampMs())
                        : range.toBuilder().setWithoutRecords(true)).build());
    }
}
