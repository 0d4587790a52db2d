package io.tidemark.common.admin.redrive;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.groups.ShareGroupOffsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/**
 * The topics to which dead letters may go back: those that the group reads, or those that the operator names. A forged
 * dead letter could otherwise write to any topic, with the operator's rights.
 *
 * @param partitions the number of partitions by topic; 0 for a topic that does not exist
 */
record OriginTopics(Map<String, Integer> partitions) {
    /**
     * Looks up the topics.
     *
     * @param named those that the operator names; if empty, those of the group count
     */
    static OriginTopics read(ClusterClient clusterClient, String group, Collection<String> named)
            throws CommandException {
        Set<String> topics = named.isEmpty() ? ofGroup(clusterClient, group) : new TreeSet<>(named);
        Map<String, Integer> partitions = new HashMap<>();
        topics.forEach(each -> partitions.put(each, 0));
        for (TopicDescription each : clusterClient.existingTopics(topics, null).values()) {
            if (each.isInternal())
                throw new CommandException(
                        "'" + each.name()
                                + "' is a topic of the cluster itself, to which no dead letter goes back");
            partitions.put(each.name(), each.partitions().size());
        }
        return new OriginTopics(partitions);
    }

    private static Set<String> ofGroup(ClusterClient clusterClient, String group) throws CommandException {
        Set<String> topics = new TreeSet<>();
        try {
            ShareGroupOffsets.read(clusterClient, group, null).keySet()
                    .forEach(each -> topics.add(each.topic()));
        } catch (CommandException e) {
            if (!(e.getCause() instanceof UnsupportedVersionException))
                throw e;
        }
        return topics;
    }

    /** Returns why a record cannot go to a partition, as a part of a sentence; null if it can. */
    @Nullable
    String problem(TopicPartition origin) {
        Integer count = partitions.get(origin.topic());
        if (count == null)
            return "the group does not read '" + origin.topic() + "'; '--topic " + origin.topic()
                    + "' sends them there nevertheless";
        if (count == 0)
            return "there is no topic '" + origin.topic() + "'";
        return origin.partition() < count ? null
                : "'" + origin.topic() + "' has no partition " + origin.partition();
    }
}
