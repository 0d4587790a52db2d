package io.tidemark.broker.group.share;

import io.tidemark.broker.coordinator.config.GroupConfigs;
import io.tidemark.broker.group.assignor.SimpleAssignor;
import io.tidemark.broker.group.assignor.SimpleAssignor.Sharer;
import io.tidemark.broker.group.state.ConsumerGroupRecord.GroupEpoch;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetEpoch;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.group.state.ShareGroupRecord.EpochChanged;
import io.tidemark.broker.group.state.ShareGroupRecord.TargetChanged;
import io.tidemark.broker.group.state.ShareGroupRecord.TargetCompleted;
import io.tidemark.broker.group.state.StoredShareGroup;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/**
 * Begins a new epoch of a group when its members or the partitions that they can have have changed, and distributes the
 * partitions again.
 */
final class ShareRebalance {
    /** The epoch of a group that has just been created, before its first member subscribes to anything. */
    private static final int FIRST_EPOCH = 1;

    private final MetadataCache metadata;
    private final GroupConfigs configs;

    ShareRebalance(MetadataCache metadata, GroupConfigs configs) {
        this.metadata = metadata;
        this.configs = configs;
    }

    /**
     * Adds the records of a new epoch, if there must be one, and of a new distribution, if the last one is not too recent.
     *
     * @param mustBegin whether there must be a new epoch in any case
     */
    void update(ShareGroupChange change, boolean mustBegin, long wallMs) {
        StoredShareGroup group = change.group();
        PartitionSet available = available(group, metadata.get().topics());
        boolean isNew = group.epoch() == 0;
        boolean isOutdated = group.epoch() == group.targetEpoch() && !available.equals(distributed(group));
        if (isNew || mustBegin || isOutdated) {
            int epoch = (isNew ? FIRST_EPOCH : group.epoch()) + (mustBegin || !isNew ? 1 : 0);
            change.add(new EpochChanged(change.groupId(), new GroupEpoch(epoch, 0)));
        }
        if (change.group().isDistributionDue(wallMs, configs.assignmentIntervalMs(change.groupId())))
            distribute(change, available, wallMs);
    }

    /** Returns the partitions that members subscribe to, and whose states are initialized. */
    private static PartitionSet available(StoredShareGroup group, TopicsImage topics) {
        Set<Uuid> subscribed = new HashSet<>();
        group.members().values().forEach(each -> subscribed.addAll(ids(each.topics(), topics)));
        return group.states().initialized().ofTopics(subscribed);
    }

    private static PartitionSet distributed(StoredShareGroup group) {
        return group.members().keySet().stream().map(group::target).reduce(PartitionSet.EMPTY,
                PartitionSet::plus);
    }

    /** Returns the ids of the topics that exist. */
    static Set<Uuid> ids(List<String> names, TopicsImage topics) {
        Set<Uuid> ids = new HashSet<>();
        for (String name : names) {
            TopicImage topic = topics.topic(name);
            if (topic != null)
                ids.add(topic.id());
        }
        return ids;
    }

    private void distribute(ShareGroupChange change, PartitionSet available, long wallMs) {
        StoredShareGroup group = change.group();
        Map<List<String>, Set<Uuid>> known = new HashMap<>();
        Map<String, Sharer> sharers = new HashMap<>();
        group.members().forEach((memberId, member) -> sharers.put(memberId, new Sharer(
                known.computeIfAbsent(member.topics(), names -> ids(names, metadata.get().topics())),
                group.target(memberId))));
        SimpleAssignor.assign(available, sharers).forEach((memberId, target) -> {
            if (!target.equals(group.target(memberId)))
                change.add(new TargetChanged(change.groupId(), memberId, target));
        });
        // The next distribution need not wait after one that gave nobody anything.
        change.add(new TargetCompleted(change.groupId(),
                new TargetEpoch(group.epoch(), available.isEmpty() ? 0 : wallMs)));
    }
}
