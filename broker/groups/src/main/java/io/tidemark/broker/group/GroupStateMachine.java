package io.tidemark.broker.group;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.StateMachine;
import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.group.classic.ClassicGroups;
import io.tidemark.broker.group.classic.GroupClient;
import io.tidemark.broker.group.classic.JoinReply;
import io.tidemark.broker.group.consumer.ConsumerGroups;
import io.tidemark.broker.group.offset.Offsets;
import io.tidemark.broker.group.offset.RedriveProgress;
import io.tidemark.broker.group.share.ShareGroups;
import io.tidemark.broker.group.share.ShareStateRequest;
import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupSettings;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredConsumerGroup;
import io.tidemark.broker.group.state.StoredGroup;
import io.tidemark.broker.group.streams.StreamsGroups;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Randomness;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;

/** The state machine of one partition of {@code __consumer_offsets}: combines groups of all protocols and offsets. */
public final class GroupStateMachine implements StateMachine<GroupsState, GroupRecord> {
    private final ClassicGroups classic;
    private final ConsumerGroups consumers;
    private final StreamsGroups streams;
    private final ShareGroups shares;
    private final Offsets offsets;
    private final MetadataCache metadata;

    /**
     * Creates the state machine of a coordinator that is starting.
     *
     * @param randomness generates member ids
     * @param states carries out the requests of share groups; see {@link ShareGroups}
     */
    public GroupStateMachine(GroupSettings settings, MetadataCache metadata, Randomness randomness,
            Consumer<ShareStateRequest> states, GroupBudgets budgets) {
        this.metadata = metadata;
        classic = new ClassicGroups(settings, randomness, budgets);
        consumers = new ConsumerGroups(metadata, randomness, classic, budgets);
        streams = new StreamsGroups(metadata, classic, budgets);
        shares = new ShareGroups(metadata, classic, states, budgets);
        offsets = new Offsets(settings, new MembersOfAllKinds(classic, consumers, streams), budgets,
                topicId -> metadata.get().mirrors().isReadOnly(topicId), metadata);
    }

    public ClassicGroups classic() {
        return classic;
    }

    public ConsumerGroups consumers() {
        return consumers;
    }

    public StreamsGroups streams() {
        return streams;
    }

    public ShareGroups shares() {
        return shares;
    }

    public Offsets offsets() {
        return offsets;
    }

    /**
     * Lists the groups of all protocols as they are now, including those that only have offsets.
     *
     * @return does the work that grows with the stored groups and members; safe on any thread
     */
    public Supplier<List<ListedGroup>> list(CoordinatorStep<GroupsState, GroupRecord> step) {
        Supplier<List<ListedGroup>> ofClassic = classic.list(step);
        GroupsState committed = step.committed();
        return () -> Stream
                .of(ofClassic.get(), ConsumerGroups.list(committed), StreamsGroups.list(committed),
                        ShareGroups.list(committed))
                .flatMap(List::stream).toList();
    }

    /** As {@link #list}, without the groups that only hold {@link RedriveProgress}. */
    Supplier<List<ListedGroup>> listWithoutRedrives(CoordinatorStep<GroupsState, GroupRecord> step) {
        Supplier<List<ListedGroup>> all = list(step);
        GroupsState committed = step.committed();
        ClusterImage image = metadata.get();
        return () -> all.get().stream()
                .filter(each -> !RedriveProgress.isGroup(each.groupId(), committed, image)).toList();
    }

    /** Deletes a group of any protocol without members, with what is stored for it. */
    public void deleteGroup(String groupId, Consumer<Errors> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        if (step.newest().kind(groupId) == GroupKind.SHARE)
            shares.delete(groupId, callback, step);
        else
            offsets.deletions().deleteGroup(groupId, callback, step);
    }

    // ---- requests of the classic protocol, whose members may also be in a consumer group

    /** Handles JoinGroup. It replaces a group of another protocol that has no members. */
    public void join(GroupClient client, JoinGroupRequestData request, Consumer<JoinGroupResponseData> reply,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        if (isOfConsumers(request.groupId(), step)) {
            consumers.join(client, request, reply, step);
            return;
        }
        if (streams.isInUse(request.groupId())) {
            new JoinReply(client.version(), reply).refuse(Errors.INCONSISTENT_GROUP_PROTOCOL, "");
            return;
        }
        classic.join(client, request, reply, step);
        if (hasNewerProtocol(request.groupId(), step) && classic.hasMembers(request.groupId()))
            replaceByClassicGroup(request, step);
    }

    /** Stores an empty classic group with the tombstones, so that the log always has the start of the retention. */
    private void replaceByClassicGroup(JoinGroupRequestData request,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        List<GroupRecord> records = new ArrayList<>(step.newest().tombstones(request.groupId()));
        if (step.newest().group(request.groupId()) == null)
            records.add(new GroupRecord.GroupStored(request.groupId(),
                    new StoredGroup(request.protocolType(), 0, null, null, step.wallMs(), List.of())));
        step.appendInParts(records, (error, later) -> {
            // The log must not get a classic group beside the other one: the member joins again.
            if (error != Errors.NONE && hasNewerProtocol(request.groupId(), later))
                classic.release(request.groupId(), later);
        });
    }

    private static boolean hasNewerProtocol(String groupId, CoordinatorStep<GroupsState, GroupRecord> step) {
        GroupKind kind = step.newest().kind(groupId);
        return kind == GroupKind.CONSUMER || kind == GroupKind.STREAMS;
    }

    /** Handles SyncGroup. */
    public void sync(SyncGroupRequestData request, Consumer<SyncGroupResponseData> reply,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        if (isOfConsumers(request.groupId(), step))
            reply.accept(consumers.sync(request, step));
        else
            classic.sync(request, reply, step);
    }

    /** Handles Heartbeat. */
    public HeartbeatResponseData heartbeat(HeartbeatRequestData request,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        return isOfConsumers(request.groupId(), step) ? consumers.heartbeat(request, step)
                : classic.heartbeat(request, step);
    }

    /** Handles LeaveGroup. */
    public void leave(LeaveGroupRequestData request, short version, Consumer<LeaveGroupResponseData> reply,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        if (isOfConsumers(request.groupId(), step))
            consumers.leave(request, version, reply, step);
        else
            classic.leave(request, version, reply, step);
    }

    private static boolean isOfConsumers(String groupId, CoordinatorStep<GroupsState, GroupRecord> step) {
        StoredConsumerGroup group = step.newest().consumerGroup(groupId);
        return group != null && !group.members().isEmpty();
    }

    @Override
    public void begin(CoordinatorStep<GroupsState, GroupRecord> step) {
        classic.begin(step);
        consumers.begin(step);
        streams.begin(step);
        shares.begin(step);
        offsets.begin(step);
    }

    @Override
    public void onTimer(Object name, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (!classic.onTimer(name, step) && !consumers.onTimer(name, step) && !streams.onTimer(name, step)
                && !shares.onTimer(name, step) && !offsets.onTimer(name, step))
            throw new IllegalStateException("Unknown group timer: " + name);
    }

    @Override
    public void end(Errors why) {
        classic.end(why);
        consumers.end(why);
        shares.end(why);
    }
}
