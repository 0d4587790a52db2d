package io.tidemark.broker.group;

import io.tidemark.broker.coordinator.CoordinatorKind;
import io.tidemark.broker.coordinator.CoordinatorRuntime;
import io.tidemark.broker.coordinator.CoordinatorRuntime.Query;
import io.tidemark.broker.coordinator.CoordinatorRuntime.QueryCallback;
import io.tidemark.broker.coordinator.CoordinatorRuntime.Request;
import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.group.offset.AddedPartitions;
import io.tidemark.broker.group.offset.OffsetPlaces;
import io.tidemark.broker.group.share.ShareStateRequest;
import io.tidemark.broker.group.share.StateCalls;
import io.tidemark.broker.group.state.GroupKeys;
import io.tidemark.broker.group.state.GroupLogFormat;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupSettings;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareStateStore;
import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.TopicDelta;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.jspecify.annotations.Nullable;

/**
 * The groups that this broker coordinates: those whose partition of {@code __consumer_offsets} it leads. Thread-safe.
 */
public final class GroupCoordinators {
    private final CoordinatorRuntime<GroupStateMachine, GroupsState, GroupRecord> runtime;
    private final Executor io;

    /** For coordinators that begin later. Written by the shard that applies the metadata. */
    private volatile List<AddedPartitions> recentAdditions = List.of();

    /**
     * Creates coordinators that start when this broker begins to lead their partitions.
     *
     * @param replicas the partitions; not started yet
     * @param io threads that may block
     * @param randomness used on the shards; thread-safe
     * @param states stores what share groups have read
     */
    public GroupCoordinators(NodeConfig config, ReplicaHost replicas, MetadataCache images, Clock clock,
            Executor io, Randomness randomness, ShareStateStore states, GroupBudgets budgets) {
        this.io = io;
        GroupSettings settings = GroupSettings.of(config);
        Compression compression = Compression
                .of(CompressionType.forId(config.get(GroupKeys.OFFSETS_TOPIC_COMPRESSION_CODEC))).build();
        StateCalls calls = new StateCalls(states, this::onResult);
        CoordinatorKind<GroupStateMachine, GroupsState, GroupRecord> kind = new CoordinatorKind<>(
                Topic.GROUP_METADATA_TOPIC_NAME, new GroupLogFormat(),
                _ -> {
                    GroupStateMachine machine = new GroupStateMachine(settings, images, randomness, calls,
                            budgets);
                    machine.offsets().newPartitions()
                            .inherit(AddedPartitions.recent(recentAdditions, clock.wallMs()));
                    return machine;
                }, compression,
                config.get(GroupKeys.OFFSETS_COMMIT_TIMEOUT_MS),
                config.get(GroupKeys.OFFSETS_LOAD_BUFFER_SIZE));
        runtime = new CoordinatorRuntime<>(kind.charging(budgets.offsets(), GroupsState::offsetBytes)
                .charging(budgets.groups(), GroupsState::groupBytes), replicas, images, clock, io);
    }

    private void onResult(ShareStateRequest request, Map<SharePartitionId, Errors> failed) {
        runtime.submitInternal(request.groupId(),
                (machine, step) -> machine.shares().onResult(request, failed, step));
    }

    /** Runs a request on the coordinator of a group; see {@link CoordinatorRuntime#submit}. */
    public <T> void submit(String groupId, Request<GroupStateMachine, GroupsState, GroupRecord, T> request,
            Function<Errors, T> refusal, Consumer<T> callback) {
        runtime.submit(groupId, request, refusal, callback);
    }

    /** The partition of a group; null while the topic does not exist. */
    public @Nullable TopicPartition partitionOf(String groupId) {
        return runtime.partitionOf(groupId);
    }

    /**
     * Ends a producer's transaction in a partition of {@code __consumer_offsets}, which commits or drops its offsets;
     * see {@link CoordinatorRuntime#endTransaction}.
     */
    public void endTransaction(int partition, TransactionEnd end, Consumer<Errors> outcome) {
        runtime.endTransaction(partition, end, outcome);
    }

    /** Queries all coordinators of this broker; see {@link CoordinatorRuntime#queryAll}. */
    public <T> void queryAll(Query<GroupStateMachine, GroupsState, GroupRecord, T> query,
            QueryCallback<T> done) {
        runtime.queryAll(query, done);
    }

    /**
     * Lists the groups of all coordinators of this broker. An I/O thread reads the states, since they may have many.
     *
     * @param done called on any thread, with the last error of a coordinator or NONE
     */
    public void list(boolean withRedrives, Predicate<ListedGroup> isWanted, QueryCallback<ListedGroup> done) {
        runtime.queryAll(withRedrives ? GroupStateMachine::list : GroupStateMachine::listWithoutRedrives,
                (lists, error) -> {
                    try {
                        io.execute(() -> done.accept(
                                lists.stream().flatMap(each -> each.get().stream()).filter(isWanted).toList(),
                                error));
                    } catch (RejectedExecutionException full) {
                        done.accept(List.of(), Errors.COORDINATOR_NOT_AVAILABLE);
                    }
                });
    }

    /** Reads the groups of all coordinators of this broker; see {@link CoordinatorRuntime#committedStates}. */
    public void committedStates(QueryCallback<CoordinatorRuntime.CommittedState<GroupsState>> done) {
        runtime.committedStates(done);
    }

    /** Passes on a lazy stream of the deleted topics that have offsets here, for a thread that may take long. */
    public void keptTopics(Consumer<Stream<Uuid>> done) {
        committedStates((states, _) -> done
                .accept(states.stream().flatMap(each -> OffsetPlaces.hiddenTopics(each.state()))));
    }

    /** Lets the groups that read these topics begin at offset 0 there. Called on the shard that applies the metadata. */
    public void onPartitionsAdded(List<AddedPartitions> added) {
        if (added.isEmpty())
            return;
        recentAdditions = AddedPartitions.recent(
                Stream.concat(recentAdditions.stream(), added.stream()).toList(),
                added.getLast().atMs());
        runtime.submitToAll((machine, step) -> machine.offsets().newPartitions().add(added, step));
    }

    /** Deletes or hides what is stored about deleted topics, so that a new topic with the same name starts without any. */
    public void onDelta(ClusterDelta delta) {
        boolean hasDeleted = !delta.purgedTopics().isEmpty();
        Map<String, Uuid> kept = new HashMap<>();
        for (TopicDelta topic : delta.topics().values()) {
            TopicImage deleted = topic.after() == null ? topic.before() : null;
            hasDeleted |= deleted != null;
            if (deleted != null && delta.after().deletions().isKept(deleted.id()))
                kept.put(deleted.name(), deleted.id());
            else if (deleted != null)
                runtime.submitToAll((machine, step) -> machine.offsets().deletions()
                        .topicDeleted(deleted.name(), deleted.id(), step));
        }
        if (delta.deletionsChanged() && (hasDeleted || !delta.topics().isEmpty()))
            runtime.submitToAll((machine, step) -> machine.offsets().moves().onChange(kept, step));
        if (hasDeleted)
            runtime.submitToAll((machine, step) -> machine.shares().cleanUp(step));
    }
}
