package io.tidemark.broker.group.offset;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.StateMachine;
import io.tidemark.broker.coordinator.SteppedMachine;
import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.group.state.GroupLogFormat;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupSettings;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.transactional.TransactionalProducer;
import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.common.metadata.image.ClusterImage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Offsets in a stepped state machine, with short methods to send requests. */
final class OffsetsFixture {
    static final long RETENTION_MS = 60_000;
    static final long CHECK_INTERVAL_MS = 1_000;
    static final int METADATA_MAX = 10;

    final FakeMembers members = new FakeMembers();
    final Set<Uuid> mirrored = new HashSet<>();
    final Offsets offsets;
    ClusterImage image = ClusterImage.EMPTY;
    SteppedMachine<GroupsState, GroupRecord> runtime;

    OffsetsFixture() {
        this(GroupBudgets.of(MemoryBudgets.unlimited()));
    }

    OffsetsFixture(GroupBudgets budgets) {
        this(budgets, RETENTION_MS, CHECK_INTERVAL_MS);
    }

    OffsetsFixture(GroupBudgets budgets, long retentionMs, long checkIntervalMs) {
        offsets = new Offsets(new GroupSettings(0, 1, 1, 1, METADATA_MAX, retentionMs, checkIntervalMs),
                members, budgets, mirrored::contains, () -> image);
        runtime = load(GroupsState.EMPTY, 0);
    }

    private SteppedMachine<GroupsState, GroupRecord> load(GroupsState state, long nowMs) {
        return new SteppedMachine<>(new GroupLogFormat(), new StateMachine<>() {
            @Override
            public void begin(CoordinatorStep<GroupsState, GroupRecord> step) {
                offsets.begin(step);
            }

            @Override
            public void onTimer(Object name, CoordinatorStep<GroupsState, GroupRecord> step) {
                offsets.onTimer(name, step);
            }

            @Override
            public void end(Errors why) {}
        }, state, nowMs);
    }

    /** Loads the log again after a crash that this many of the uncommitted batches have survived. */
    void crash(int survivors) {
        runtime = load(runtime.survivors(survivors), runtime.nowMs());
    }

    /** From now on appends are committed at once, as are those that wait. */
    void commitAtOnce() {
        runtime.log(SteppedMachine.Log.COMMITS);
        runtime.commit();
    }

    static OffsetCommitRequestData commitOf(String group, String topic, int partition, long offset) {
        return new OffsetCommitRequestData().setGroupId(group)
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName(topic).setPartitions(List.of(partition(partition, offset, "")))));
    }

    static OffsetCommitRequestPartition partition(int partition, long offset, @Nullable String metadata) {
        return new OffsetCommitRequestPartition().setPartitionIndex(partition).setCommittedOffset(offset)
                .setCommittedMetadata(metadata);
    }

    /** The returned list gets the response, now or later. */
    List<OffsetCommitResponseData> commit(OffsetCommitRequestData request) {
        List<OffsetCommitResponseData> responses = new ArrayList<>();
        runtime.step(step -> offsets.commits().commit(request, responses::add, step));
        return responses;
    }

    /** As above, within a producer's transaction. */
    List<OffsetCommitResponseData> commit(OffsetCommitRequestData request, long producerId) {
        List<OffsetCommitResponseData> responses = new ArrayList<>();
        runtime.step(step -> offsets.commits().commit(request,
                new TransactionalProducer("tx", producerId, (short) 0),
                responses::add, step));
        return responses;
    }

    /** Fetches a stable offset: returns the error, if any, and the offset. */
    String stable(String group, String topic, int partition) {
        List<String> responses = new ArrayList<>();
        runtime.step(step -> offsets
                .fetch(new OffsetFetchRequestGroup().setGroupId(group).setTopics(List
                        .of(new OffsetFetchRequestTopics().setName(topic)
                                .setPartitionIndexes(List.of(partition)))),
                        true, step)
                .topics().getFirst().partitions()
                .forEach(each -> responses.add(each.errorCode() == 0 ? "" + each.committedOffset()
                        : Errors.forCode(each.errorCode()) + " " + each.committedOffset())));
        return responses.getFirst();
    }

    /** The error codes of all partitions in the order of the request. */
    static List<Errors> errors(OffsetCommitResponseData response) {
        return response.topics().stream().flatMap(topic -> topic.partitions().stream())
                .map(partition -> Errors.forCode(partition.errorCode())).toList();
    }

    /** Commits, as the member if the group has one; fails if that does not succeed at once. */
    void committed(String group, String topic, int partition, long offset) {
        OffsetCommitRequestData request = commitOf(group, topic, partition, offset);
        if (members.isInUse(group))
            request.setMemberId(FakeMembers.MEMBER);
        if (!errors(commit(request).getFirst()).equals(List.of(Errors.NONE)))
            throw new AssertionError("not committed");
    }

    OffsetFetchResponseGroup fetch(OffsetFetchRequestGroup request) {
        List<OffsetFetchResponseGroup> responses = new ArrayList<>();
        runtime.step(step -> responses.add(offsets.fetch(request, false, step)));
        return responses.getFirst();
    }

    long offset(String group, String topic, int partition) {
        return fetch(new OffsetFetchRequestGroup().setGroupId(group).setTopics(List
                .of(new OffsetFetchRequestTopics().setName(topic).setPartitionIndexes(List.of(partition)))))
                .topics().getFirst().partitions().getFirst().committedOffset();
    }

    List<OffsetDeleteResponseData> delete(String group, String topic, int... partitions) {
        OffsetDeleteRequestTopic deleted = new OffsetDeleteRequestTopic().setName(topic);
        for (int partition : partitions)
            deleted.partitions().add(new OffsetDeleteRequestPartition().setPartitionIndex(partition));
        OffsetDeleteRequestData request = new OffsetDeleteRequestData().setGroupId(group);
        request.topics().add(deleted);
        List<OffsetDeleteResponseData> responses = new ArrayList<>();
        runtime.step(step -> offsets.deletions().delete(request, responses::add, step));
        return responses;
    }

    List<Errors> deleteGroup(String group) {
        List<Errors> responses = new ArrayList<>();
        runtime.step(step -> offsets.deletions().deleteGroup(group, responses::add, step));
        return responses;
    }
}
