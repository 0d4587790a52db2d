package io.tidemark.common.admin.groups;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * The offsets at which a group of any kind goes on: the starts of a share group, and the committed offsets of others.
 *
 * @param members the number of the group's members; 0 also for a group that does not exist
 */
public record StoredOffsets(ClusterClient clusterClient, String group, boolean exists, boolean isShareGroup,
        int members) {
    /** Finds out what kind of group it is; one that does not exist becomes a group of consumers with its first offset. */
    public static StoredOffsets of(ClusterClient clusterClient, String group) throws CommandException {
        Optional<KnownGroup> known = KnownGroup.find(clusterClient, group, null);
        return new StoredOffsets(clusterClient, group, known.isPresent(),
                known.orElse(null) instanceof KnownGroup.Share,
                known.map(KnownGroup::members).orElse(0));
    }

    /** Fails if the group has members, since only they may change its offsets. */
    public void requireNoMembers() throws CommandException {
        if (members > 0)
            throw new CommandException("The group has active members; stop them first");
    }

    /** Returns the offsets; none for a group that does not exist. */
    public Map<TopicPartition, OffsetAndMetadata> read() throws CommandException {
        return isShareGroup ? ShareGroupOffsets.starts(clusterClient, group)
                : GroupOffsets.committed(clusterClient, group);
    }

    public void write(Map<TopicPartition, OffsetAndMetadata> offsets) throws CommandException {
        if (isShareGroup)
            ShareGroupOffsets.set(clusterClient, group, offsets);
        else
            clusterClient.await(clusterClient.admin().alterConsumerGroupOffsets(group, offsets).all());
    }

    /** Deletes the offsets in some partitions of those that have one. */
    public void delete(Collection<TopicPartition> partitions) throws CommandException {
        if (isShareGroup)
            clusterClient.await(clusterClient.admin()
                    .deleteShareGroupOffsets(group, topics(partitions)).all());
        else
            clusterClient.await(clusterClient.admin()
                    .deleteConsumerGroupOffsets(group, Set.copyOf(partitions)).all());
    }

    /** Fails if the offsets of these partitions cannot be deleted without others: share groups have them by topic. */
    public void requireDeletable(Collection<TopicPartition> partitions, Collection<TopicPartition> all)
            throws CommandException {
        Set<String> topics = topics(partitions);
        for (TopicPartition each : all) {
            if (isShareGroup && topics.contains(each.topic()) && !partitions.contains(each))
                throw new CommandException(
                        "A share group loses its offsets in whole topics only; write '--topic "
                                + each.topic() + "' without partitions");
        }
    }

    private static Set<String> topics(Collection<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::topic).collect(Collectors.toCollection(TreeSet::new));
    }
}
