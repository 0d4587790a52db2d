package io.tidemark.broker.group.consumer;

import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.group.classic.ConvertedGroup;
import io.tidemark.broker.group.classic.GroupClient;
import io.tidemark.broker.group.classic.JoinFields;
import io.tidemark.broker.group.classic.Protocols;
import io.tidemark.broker.group.consumer.EmbeddedProtocol.Assigned;
import io.tidemark.broker.group.member.GroupRefusal;
import io.tidemark.broker.group.state.ConsumerMember;
import io.tidemark.broker.group.state.ConsumerMember.Classic;
import io.tidemark.broker.group.state.GroupKeys;
import io.tidemark.broker.group.state.GroupSettings;
import io.tidemark.broker.group.state.GroupSizes;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredConsumerGroup;
import io.tidemark.broker.group.state.StoredMember;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.TopicsImage;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which members a consumer group admits, with either protocol, and which groups may be converted. Each limit
 * holds on every way into a group.
 */
final class GroupAdmission {
    /** The assignor of Kafka Streams, whose members cannot work with an assignment of the coordinator. */
    private static final String STREAMS_ASSIGNOR = "stream";

    private final MetadataCache metadata;
    private final GroupSettings classicSettings;
    private final MigrationPolicy policy;
    private final int maxSize;
    private final GroupBudgets budgets;

    GroupAdmission(MetadataCache metadata, GroupSettings classicSettings, GroupBudgets budgets) {
        this.metadata = metadata;
        this.budgets = budgets;
        this.classicSettings = classicSettings;
        NodeConfig config = metadata.settings().broker().file();
        policy = MigrationPolicy.of(config.get(GroupKeys.GROUP_CONSUMER_MIGRATION_POLICY));
        maxSize = config.get(GroupKeys.GROUP_CONSUMER_MAX_SIZE);
    }

    /** Returns why a group with this many members takes no further one; null if it does. */
    @Nullable
    GroupRefusal refusalToGrow(int members) {
        return members < maxSize ? null
                : new GroupRefusal(Errors.GROUP_MAX_SIZE_REACHED,
                        "The consumer group has reached its maximum capacity of " + maxSize + " members.");
    }

    /**
     * Returns whether the budget has room for a member as it describes itself now.
     *
     * @param before the member or the static one that it replaces; null for a new one
     */
    boolean hasRoom(String groupId, String memberId, @Nullable ConsumerMember before, ConsumerMember after,
            GroupsState newest) {
        return after.equals(before) || budgets.admitsMember(GroupSizes.of(groupId, memberId, before),
                GroupSizes.of(groupId, memberId, after), newest.exists(groupId));
    }

    /** Checks a JoinGroup for a consumer group with members. */
    Errors checkClassicJoin(GroupClient client, JoinGroupRequestData request, StoredConsumerGroup group) {
        Errors invalid = JoinFields.check(client, request, classicSettings);
        if (invalid != Errors.NONE)
            return invalid;
        if (!policy.admitsClassicMembers())
            return Errors.INCONSISTENT_GROUP_PROTOCOL;
        String knownAs = Objects.requireNonNullElse(group.memberOf(request.groupInstanceId()),
                request.memberId());
        if (!group.hasMember(knownAs) && refusalToGrow(group.members().size()) != null)
            return Errors.GROUP_MAX_SIZE_REACHED;
        Protocols protocols = Protocols.of(request.protocols());
        boolean isCompatible = request.protocolType().equals(EmbeddedProtocol.TYPE)
                && !protocols.has(STREAMS_ASSIGNOR)
                && (keepsAssignors(group.members().get(knownAs), protocols)
                        || protocols.all().stream()
                                .anyMatch(each -> isSupportedByOthers(group, knownAs, each.name())));
        return isCompatible ? Errors.NONE : Errors.INCONSISTENT_GROUP_PROTOCOL;
    }

    /** Earlier releases admitted members without a common assignor; these may stay. */
    private static boolean keepsAssignors(@Nullable ConsumerMember known, Protocols protocols) {
        Classic classic = known == null ? null : known.classic();
        return classic != null && classic.protocols().stream().allMatch(each -> protocols.has(each.name()));
    }

    /** The classic members need a common assignor, since the group may become a classic one at any time. */
    private static boolean isSupportedByOthers(StoredConsumerGroup group, String memberId, String assignor) {
        return group.members().entrySet().stream().allMatch(each -> {
            Classic classic = each.getValue().classic();
            return classic == null || each.getKey().equals(memberId)
                    || new Protocols(classic.protocols()).has(assignor);
        });
    }

    /** Returns why a joining member does not turn a classic group into a consumer group; null if it does. */
    @Nullable
    GroupRefusal refusalToUpgrade(ConsumerHeartbeat heartbeat, ConvertedGroup group) {
        String obstacle = obstacleToUpgrade(group);
        if (obstacle != null)
            return new GroupRefusal(Errors.GROUP_ID_NOT_FOUND, "Cannot upgrade classic group "
                    + heartbeat.body().groupId() + " to consumer group because " + obstacle);
        String instanceId = heartbeat.body().instanceId();
        List<StoredMember> members = group.stored().members();
        boolean replacesMember = instanceId != null
                && members.stream().anyMatch(each -> instanceId.equals(each.instanceId()));
        return replacesMember ? null : refusalToGrow(members.size());
    }

    private @Nullable String obstacleToUpgrade(ConvertedGroup group) {
        List<StoredMember> members = group.stored().members();
        TopicsImage topics = metadata.get().topics();
        if (!policy.mayUpgrade())
            return "online upgrade is disabled.";
        if (!group.stored().protocolType().equals(EmbeddedProtocol.TYPE))
            return "the group does not use the consumer embedded protocol.";
        if (members.size() > maxSize)
            return "the group size exceeds the consumer group maximum size.";
        for (StoredMember each : members) {
            Assigned assigned = EmbeddedProtocol.partitions(each.assignment(), topics);
            if (assigned == null || EmbeddedProtocol.subscription(each.subscription(), topics) == null)
                return "the embedded consumer protocol is malformed.";
            // Before its first assignment, only the name identifies Kafka Streams.
            if (assigned.hasUserData() || group.protocols(each.memberId()).has(STREAMS_ASSIGNOR))
                return "an unsupported custom assignor is in use. Switch to a default assignor first.";
        }
        return null;
    }

    /** Whether a consumer group becomes a classic one: it has members, and all use that protocol. */
    boolean mayDowngrade(StoredConsumerGroup group) {
        return policy.mayDowngrade() && !group.members().isEmpty()
                && group.members().size() <= classicSettings.maxSize()
                && group.members().values().stream().allMatch(each -> each.classic() != null);
    }
}
