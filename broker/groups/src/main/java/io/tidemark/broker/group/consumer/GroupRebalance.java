package io.tidemark.broker.group.consumer;

import io.tidemark.broker.coordinator.config.GroupConfigs;
import io.tidemark.broker.group.assignor.Assignor;
import io.tidemark.broker.group.assignor.Subscriptions;
import io.tidemark.broker.group.assignor.Subscriptions.Subscriber;
import io.tidemark.broker.group.state.ConsumerGroupRecord.EpochChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.GroupEpoch;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetCompleted;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetEpoch;
import io.tidemark.broker.group.state.ConsumerMember;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.group.state.ResolvedExpression;
import io.tidemark.broker.group.state.StoredConsumerGroup;
import io.tidemark.broker.replica.MetadataCache;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import org.apache.kafka.common.Uuid;

/** Begins a new epoch of a group when its members or their topics have changed, and reassigns the partitions. */
final class GroupRebalance {
    /** The epoch of a group that has just been created, before its first member subscribes to anything. */
    private static final int FIRST_EPOCH = 1;

    private final MetadataCache metadata;
    private final GroupConfigs configs;
    private final List<Assignor> assignors;

    /** @param assignors the group's choice first */
    GroupRebalance(MetadataCache metadata, GroupConfigs configs, List<Assignor> assignors) {
        this.metadata = metadata;
        this.configs = configs;
        this.assignors = List.copyOf(assignors);
    }

    /**
     * Adds the records of a new epoch, if there must be one, and of a new distribution, if the last one is not too
     * recent.
     *
     * @param hasChanged whether members or their subscriptions have changed
     * @param names the names of all topics that members subscribe to
     */
    void update(GroupChange change, boolean hasChanged, SortedSet<String> names, long wallMs) {
        StoredConsumerGroup group = change.group();
        SubscribedPartitions partitions = SubscribedPartitions.of(metadata.get(), names, group);
        long hash = partitions.hash();
        boolean isNew = group.epoch() == 0;
        if (isNew || hasChanged || hash != group.topicsHash()) {
            int epoch = (isNew ? FIRST_EPOCH : group.epoch()) + (hasChanged || !isNew ? 1 : 0);
            change.add(new EpochChanged(change.groupId(), new GroupEpoch(epoch, hash)));
        }
        if (isDue(change, wallMs))
            distribute(change, partitions, wallMs);
    }

    /** Whether the partitions must be distributed now. */
    boolean isDue(GroupChange change, long wallMs) {
        StoredConsumerGroup group = change.group();
        return group.epoch() != group.targetEpoch()
                && group.isDistributionDue(wallMs, configs.assignmentIntervalMs(change.groupId()));
    }

    private void distribute(GroupChange change, SubscribedPartitions partitions, long wallMs) {
        StoredConsumerGroup group = change.group();
        Map<String, Subscriber> subscribers = new HashMap<>();
        Map<Set<String>, Set<Uuid>> known = new HashMap<>();
        group.members().forEach((memberId, member) -> subscribers.put(memberId,
                new Subscriber(member.instanceId(), member.rackId(),
                        known.computeIfAbsent(topics(group, member), names -> ids(names, partitions)),
                        group.target(memberId))));
        Map<String, PartitionSet> targets = assignor(group)
                .assign(new Subscriptions(partitions.byId(), subscribers));
        targets.forEach((memberId, target) -> {
            if (!target.equals(group.target(memberId)))
                change.add(new TargetChanged(change.groupId(), memberId, target));
        });
        change.add(new TargetCompleted(change.groupId(), new TargetEpoch(group.epoch(), wallMs)));
    }

    private static Set<String> topics(StoredConsumerGroup group, ConsumerMember member) {
        Set<String> names = new HashSet<>(member.topics());
        ResolvedExpression expression = group.expressions().get(member.expression());
        if (expression != null)
            names.addAll(expression.topics());
        return names;
    }

    private static Set<Uuid> ids(Set<String> names, SubscribedPartitions partitions) {
        Set<Uuid> ids = new HashSet<>();
        for (String name : names) {
            if (partitions.topics().containsKey(name))
                ids.add(partitions.topics().get(name).id());
        }
        return ids;
    }

    /** Returns the assignor that most members prefer, or else the first one. */
    Assignor assignor(StoredConsumerGroup group) {
        Map<String, Integer> votes = new HashMap<>();
        for (ConsumerMember member : group.members().values()) {
            if (member.assignor() != null)
                votes.merge(member.assignor(), 1, Integer::sum);
        }
        Assignor chosen = assignors.getFirst();
        for (Assignor each : assignors) {
            if (votes.getOrDefault(each.name(), 0) > votes.getOrDefault(chosen.name(), 0))
                chosen = each;
        }
        return chosen;
    }
}
