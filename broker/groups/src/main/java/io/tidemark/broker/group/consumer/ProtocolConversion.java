package io.tidemark.broker.group.consumer;

import io.tidemark.broker.group.classic.ConvertedGroup;
import io.tidemark.broker.group.classic.Protocols;
import io.tidemark.broker.group.consumer.EmbeddedProtocol.Subscribed;
import io.tidemark.broker.group.state.AssignedPartitions;
import io.tidemark.broker.group.state.ConsumerGroupRecord.AssignmentChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.EpochChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.GroupEpoch;
import io.tidemark.broker.group.state.ConsumerGroupRecord.MemberChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetCompleted;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetEpoch;
import io.tidemark.broker.group.state.ConsumerMember;
import io.tidemark.broker.group.state.ConsumerMember.Classic;
import io.tidemark.broker.group.state.ConsumerMember.Protocol;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.MemberAssignment;
import io.tidemark.broker.group.state.MemberAssignment.Phase;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.group.state.StoredConsumerGroup;
import io.tidemark.broker.group.state.StoredGroup;
import io.tidemark.broker.group.state.StoredMember;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicsImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Turns a group with members from the classic protocol to the newer one, and back. The members keep their ids, their
 * partitions and the group's offsets. Pure functions.
 */
final class ProtocolConversion {
    private ProtocolConversion() {}

    /** Returns the records that convert a classic group which {@link GroupAdmission} has accepted. */
    static GroupChange toConsumers(String groupId, ConvertedGroup classic, GroupsState newest,
            ClusterImage image) {
        int epoch = Math.max(1, classic.stored().generation());
        GroupChange change = new GroupChange(groupId, StoredConsumerGroup.NOTHING);
        change.replaceClassicGroup(newest);
        for (StoredMember each : classic.stored().members()) {
            Subscribed subscribed = Objects
                    .requireNonNull(EmbeddedProtocol.subscription(each.subscription(), image.topics()));
            PartitionSet assigned = Objects
                    .requireNonNull(EmbeddedProtocol.partitions(each.assignment(), image.topics()))
                    .partitions();
            Classic protocols = new Classic(each.sessionTimeoutMs(),
                    classic.protocols(each.memberId()).all());
            change.add(new MemberChanged(groupId, each.memberId(), new ConsumerMember(each.instanceId(),
                    subscribed.rackId(), each.clientId(), each.clientHost(), subscribed.topics(), "",
                    each.rebalanceTimeoutMs(), null, protocols)));
            change.add(new TargetChanged(groupId, each.memberId(), assigned));
            change.add(new AssignmentChanged(groupId, each.memberId(), new MemberAssignment(epoch, epoch,
                    Phase.STABLE, AssignedPartitions.since(epoch, assigned), AssignedPartitions.NONE)));
        }
        long hash = classic.isStable() ? hashIfComplete(change.group(), image) : 0;
        change.add(new EpochChanged(groupId, new GroupEpoch(epoch, hash)));
        change.add(new TargetCompleted(groupId, new TargetEpoch(epoch, 0)));
        return change;
    }

    /**
     * Returns the hash of the subscribed topics if each of their partitions has a member, so that the group keeps its
     * assignment. Otherwise returns 0, which makes the next heartbeat distribute them.
     */
    private static long hashIfComplete(StoredConsumerGroup group, ClusterImage image) {
        SubscribedPartitions subscribed = SubscribedPartitions.of(image, LiveGroup.subscribed(group), group);
        PartitionSet assigned = group.members().keySet().stream().map(group::target)
                .reduce(PartitionSet.EMPTY, PartitionSet::plus);
        boolean isComplete = subscribed.topics().values().stream()
                .allMatch(each -> assigned.numbers(each.id()).size() == each.partitions().size());
        return isComplete ? subscribed.hash() : 0;
    }

    /**
     * Returns a group whose members all use the classic protocol as a classic group. Its generation is the newest epoch
     * that a member knows, so that the member joins again in an orderly way.
     */
    static ConvertedGroup toClassic(StoredConsumerGroup group, String leader, TopicsImage topics,
            long wallMs) {
        Map<String, Protocols> protocols = new HashMap<>();
        group.members().keySet()
                .forEach(each -> protocols.put(each, new Protocols(classic(group, each).protocols())));
        List<String> preferred = classic(group, leader).protocols().stream().map(Protocol::name).toList();
        String common = preferred.stream()
                .filter(name -> protocols.values().stream().allMatch(each -> each.has(name)))
                .findFirst().orElse(preferred.getFirst());
        List<StoredMember> members = new ArrayList<>();
        group.members().forEach((memberId,
                member) -> members.add(new StoredMember(memberId, member.instanceId(), member.clientId(),
                        member.clientHost(), member.rebalanceTimeoutMs(),
                        classic(group, memberId).sessionTimeoutMs(),
                        Objects.requireNonNull(protocols.get(memberId)).subscription(common),
                        EmbeddedProtocol.assignment(group.assignment(memberId).assigned().all(), topics))));
        int generation = group.members().keySet().stream().mapToInt(group::memberEpoch).max().orElse(1);
        return new ConvertedGroup(
                new StoredGroup(EmbeddedProtocol.TYPE, generation, common, leader, wallMs, members),
                protocols, Reconciliation.isComplete(group));
    }

    private static Classic classic(StoredConsumerGroup group, String memberId) {
        return Objects.requireNonNull(Objects.requireNonNull(group.members().get(memberId)).classic());
    }
}
