package io.tidemark.common.metadata.image;

import java.util.Collection;
import java.util.NavigableSet;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * All topics, by id and by name. Look-ups are logarithmic in the number of topics, iteration is in the order
 * of ids (and of names, for {@link #names}).
 *
 * @param partitionCount the number of partitions of all topics
 */
public record TopicsImage(TreePMap<Uuid, TopicImage> byId, TreePMap<String, Uuid> idsByName,
        int partitionCount,
        PartitionTotals counts) {
    static final TopicsImage EMPTY = new TopicsImage(TreePMap.empty(), TreePMap.empty(), 0,
            PartitionTotals.NONE);

    public @Nullable TopicImage topic(Uuid id) {
        return byId.get(id);
    }

    public @Nullable TopicImage topic(String name) {
        Uuid id = idsByName.get(name);
        return id == null ? null : byId.get(id);
    }

    /** The partition, or null if there is no such topic or it has no such partition. */
    public @Nullable PartitionImage partition(Uuid topicId, int partition) {
        TopicImage topic = byId.get(topicId);
        if (topic == null || partition < 0 || partition >= topic.partitions().size())
            return null;
        return topic.partitions().get(partition);
    }

    /** The partition of an internal topic whose leader coordinates a key, or null if the topic does not exist yet. */
    public @Nullable PartitionImage coordinator(String internalTopic, String key) {
        TopicImage topic = topic(internalTopic);
        return topic == null ? null : topic.partitions().get(partitionOf(key, topic.partitions().size()));
    }

    /** The index of the partition that coordinates a key, by the same hash as in Kafka. */
    public static int partitionOf(String key, int partitions) {
        int hash = key.hashCode();
        return (hash == Integer.MIN_VALUE ? 0 : Math.abs(hash)) % partitions;
    }

    /** All topics, in the order of their ids. */
    public Collection<TopicImage> all() {
        return byId.values();
    }

    /** The topics from this id on, in the order of their ids; used to resume an iteration. */
    public Collection<TopicImage> from(Uuid id) {
        return byId.tailMap(id, true).values();
    }

    /** All names, sorted. */
    public NavigableSet<String> names() {
        return idsByName.keySet();
    }

    /** Whether no topic has been created or deleted between the two images. */
    @SuppressWarnings("ReferenceEquality") // An unchanged map is the same object.
    public boolean hasSameNames(TopicsImage other) {
        return idsByName == other.idsByName;
    }

    public int size() {
        return byId.size();
    }

    /** The number of replicas that are assigned to a broker, including those that a reassignment adds or removes. */
    public int replicaCount(int brokerId) {
        return counts.replicas(brokerId);
    }

    /** The brokers that have replicas, whether they are registered or not. */
    public IntStream brokersWithReplicas() {
        return counts.brokersWithReplicas();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TopicsImage that && partitionCount == that.partitionCount
                && byId.equals(that.byId);
    }

    @Override
    public int hashCode() {
        return byId.hashCode();
    }

    @Override
    public String toString() {
        return byId.size() + " topics, " + partitionCount + " partitions";
    }
}
