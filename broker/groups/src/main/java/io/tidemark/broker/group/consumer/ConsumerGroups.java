package io.tidemark.broker.group.consumer;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.config.GroupConfigs;
import io.tidemark.broker.group.assignor.Assignor;
import io.tidemark.broker.group.assignor.RangeAssignor;
import io.tidemark.broker.group.assignor.UniformAssignor;
import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.group.classic.ClassicGroups;
import io.tidemark.broker.group.classic.GroupClient;
import io.tidemark.broker.group.classic.JoinReply;
import io.tidemark.broker.group.member.GroupRefusal;
import io.tidemark.broker.group.member.SenderIdentity;
import io.tidemark.broker.group.state.GroupKeys;
import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupMembers;
import io.tidemark.broker.group.state.GroupMembers.Committer;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredConsumerGroup;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.port.Randomness;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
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

/** The consumer groups of one partition of {@code __consumer_offsets}; see the package. */
public final class ConsumerGroups implements GroupMembers {
    private static final List<Assignor> ASSIGNORS = List.of(new UniformAssignor(), new RangeAssignor());

    private final MetadataCache metadata;
    private final Randomness randomness;
    private final ClassicGroups classic;
    private final HeartbeatFields fields;
    private final ConsumerSessions sessions;
    private final ExpressionSearches searches;
    private final MemberHeartbeats heartbeats;
    private final ClassicJoins classicJoins;
    private final ClassicMembers classicMembers;
    private final ConsumerDepartures departures;
    private final ConsumerDescriptions descriptions;
    private final GroupConversions conversions;

    /**
     * Creates the groups of a coordinator that is starting.
     *
     * @param randomness generates member ids
     * @param classic the groups of the classic protocol, which may change to this one, and back
     */
    public ConsumerGroups(MetadataCache metadata, Randomness randomness, ClassicGroups classic,
            GroupBudgets budgets) {
        this.metadata = metadata;
        this.randomness = randomness;
        this.classic = classic;
        NodeConfig config = metadata.settings().broker().file();
        List<String> names = config.get(GroupKeys.GROUP_CONSUMER_ASSIGNORS);
        GroupAdmission admission = new GroupAdmission(metadata, classic.settings(), budgets);
        fields = new HeartbeatFields(names);
        GroupConfigs configs = new GroupConfigs(metadata, GroupKeys.CONSUMER_SESSION_TIMEOUT_MS,
                GroupKeys.CONSUMER_HEARTBEAT_INTERVAL_MS, GroupKeys.CONSUMER_ASSIGNMENT_INTERVAL_MS);
        sessions = new ConsumerSessions(configs, classic);
        GroupRebalance rebalance = new GroupRebalance(metadata, configs,
                names.stream().map(ConsumerGroups::assignor).toList());
        searches = new ExpressionSearches(metadata, this::heartbeat);
        MemberUpdates updates = new MemberUpdates(metadata, sessions, rebalance, searches);
        conversions = new GroupConversions(metadata, classic, sessions, admission);
        heartbeats = new MemberHeartbeats(configs, sessions, updates, searches, admission);
        classicJoins = new ClassicJoins(metadata, randomness, admission, updates, conversions,
                sessions);
        classicMembers = new ClassicMembers(metadata, sessions);
        departures = new ConsumerDepartures(sessions, rebalance, searches, conversions);
        descriptions = new ConsumerDescriptions(metadata, rebalance);
    }

    private static Assignor assignor(String name) {
        return ASSIGNORS.stream().filter(each -> each.name().equals(name)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("Unknown assignor " + name));
    }

    /** Restarts the sessions of all members. */
    public void begin(CoordinatorStep<GroupsState, GroupRecord> step) {
        sessions.begin(step);
    }

    /** Handles a timer of a consumer group; returns false for any other timer. */
    public boolean onTimer(Object name, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (!(name instanceof ConsumerTimer timer))
            return departures.onTimer(name, step);
        switch (timer) {
            case ConsumerTimer.Rejoin rejoin -> departures.onRejoin(rejoin, step);
            case ConsumerTimer.Search search -> searches.advance(search, step);
        }
        return true;
    }

    /** Handles ConsumerGroupHeartbeat, by which members join, stay and leave. */
    public void heartbeat(ConsumerHeartbeat heartbeat, CoordinatorStep<GroupsState, GroupRecord> step) {
        Optional<GroupRefusal> invalid = fields.check(heartbeat);
        if (invalid.isPresent()) {
            heartbeat.refuse(invalid.get());
            return;
        }
        String groupId = heartbeat.body().groupId();
        GroupKind kind = step.newest().kind(groupId);
        boolean isClassic = classic.hasMembers(groupId);
        if (kind == GroupKind.SHARE || kind == GroupKind.STREAMS || (isClassic && !heartbeat.isJoining())) {
            heartbeat.refuse(Errors.GROUP_ID_NOT_FOUND, "Group " + groupId + " is not a consumer group.");
            return;
        }
        if (heartbeat.body().memberId().isEmpty())
            heartbeat.body().setMemberId(new Uuid(randomness.nextLong(), randomness.nextLong()).toString());
        if (isClassic)
            conversions.upgrade(heartbeat, step, later -> heartbeat(heartbeat, later));
        else if (heartbeat.body().memberEpoch() < SenderIdentity.JOINING)
            departures.leave(heartbeat, step);
        else
            heartbeats.handle(heartbeat, step);
    }

    // ---- members with the classic protocol, in a group that has this one

    /** Handles JoinGroup for a group with members. */
    public void join(GroupClient client, JoinGroupRequestData request, Consumer<JoinGroupResponseData> reply,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        classicJoins.join(client, group(request.groupId(), step), request,
                new JoinReply(client.version(), reply), step);
    }

    /** Handles SyncGroup for a group with members. */
    public SyncGroupResponseData sync(SyncGroupRequestData request,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        return classicMembers.sync(group(request.groupId(), step), request, step);
    }

    /** Handles Heartbeat for a group with members. */
    public HeartbeatResponseData heartbeat(HeartbeatRequestData request,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        return classicMembers.heartbeat(group(request.groupId(), step), request, step);
    }

    /** Handles LeaveGroup for a group with members. */
    public void leave(LeaveGroupRequestData request, short version, Consumer<LeaveGroupResponseData> reply,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        departures.leave(group(request.groupId(), step), request, version, reply, step);
    }

    private static StoredConsumerGroup group(String groupId, CoordinatorStep<GroupsState, GroupRecord> step) {
        return Objects.requireNonNull(step.newest().consumerGroup(groupId), groupId);
    }

    public DescribedGroup describe(String groupId, CoordinatorStep<GroupsState, GroupRecord> step) {
        return descriptions.describe(groupId, step);
    }

    public static List<ListedGroup> list(GroupsState committed) {
        return committed.list(GroupKind.CONSUMER, GroupsState::consumerGroup,
                ConsumerDescriptions::state);
    }

    /** Fails all pending requests. */
    public void end(Errors why) {
        searches.end(why);
    }

    // ---- what offsets need to know

    @Override
    public Errors mayCommit(String groupId, Committer committer,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        return CommitRules.mayCommit(Objects.requireNonNull(step.newest().consumerGroup(groupId)), committer,
                metadata.get().topics());
    }

    @Override
    public Errors mayFetch(String groupId, Committer committer,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        return CommitRules.mayFetch(Objects.requireNonNull(step.newest().consumerGroup(groupId)), committer);
    }

    @Override
    public boolean hasMembers(String groupId) {
        return sessions.group(groupId) != null;
    }

    @Override
    public boolean isSubscribed(String groupId, String topic) {
        LiveGroup group = sessions.group(groupId);
        return group != null && group.subscribes(topic);
    }

    @Override
    public OptionalLong emptySinceMs(String groupId, GroupsState state) {
        return Objects.requireNonNull(state.consumerGroup(groupId)).emptySinceMs();
    }
}
