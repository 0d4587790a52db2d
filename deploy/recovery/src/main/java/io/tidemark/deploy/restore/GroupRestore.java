package io.tidemark.deploy.restore;

import io.tidemark.broker.catalog.CatalogOffsets;
import io.tidemark.broker.catalog.CatalogOffsets.Commit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * The offsets to restore for a group.
 *
 * @param lowered how many of them were beyond the restored records, and are at their end instead
 */
public record GroupRestore(String group, Map<TopicPartition, OffsetAndMetadata> offsets, int lowered) {
    /** A commit, and the end of its restored partition. */
    private record Found(Commit commit, long endOffset) {}

    /** Returns the groups with offsets in these topics. Of several clusters that had a topic, the last commit counts. */
    public static List<GroupRestore> of(Collection<CatalogOffsets> stored, List<TopicRestore> topics) {
        Map<String, TopicRestore> byId = topics.stream()
                .collect(Collectors.toMap(each -> each.topic().id(), each -> each));
        Map<String, Map<TopicPartition, Found>> groups = new TreeMap<>();
        stored.stream().flatMap(each -> each.offsets().stream()).forEach(commit -> {
            TopicRestore topic = byId.get(commit.topicId());
            if (topic != null && commit.partition() >= 0 && commit.partition() < topic.partitions().size()
                    && commit.offset() >= 0)
                groups.computeIfAbsent(commit.group(), _ -> new HashMap<>()).merge(
                        new TopicPartition(topic.topic().name(), commit.partition()),
                        new Found(commit, topic.partitions().get(commit.partition()).endOffset()),
                        BinaryOperator
                                .maxBy(Comparator.comparingLong(each -> each.commit.commitTimestampMs())));
        });
        return groups.entrySet().stream().map(each -> of(each.getKey(), each.getValue())).toList();
    }

    private static GroupRestore of(String group, Map<TopicPartition, Found> found) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        found.forEach((partition, each) -> offsets.put(partition,
                new OffsetAndMetadata(Math.min(each.commit.offset(), each.endOffset),
                        each.commit.metadata())));
        return new GroupRestore(group, offsets,
                (int) found.values().stream().filter(each -> each.commit.offset() > each.endOffset).count());
    }

    /** Commits the offsets of the partitions in which the group has none yet. */
    public void commit(ClusterClient cluster) throws CommandException {
        Map<TopicPartition, OffsetAndMetadata> missing = new HashMap<>(offsets);
        cluster.await(cluster.admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                .forEach((partition, committed) -> {
                    if (committed != null)
                        missing.remove(partition);
                });
        if (!missing.isEmpty())
            cluster.await(cluster.admin().alterConsumerGroupOffsets(group, missing).all());
    }
}
