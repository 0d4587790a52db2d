package io.tidemark.testing.model.controller;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.PartitionImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/** An image of a cluster with one partition. Equal contents share one instance, so it is compared by identity. */
public final class MetadataSnapshot {
    public static final TopicIdPartition PARTITION = new TopicIdPartition(new Uuid(7, 7), 0, "model");
    public static final String FLUSH_MESSAGES = "flush.messages";
    /** A value of {@link #FLUSH_MESSAGES} that no scope reaches. */
    public static final long MANY_MESSAGES = Long.MAX_VALUE;
    static final String MIN_INSYNC = "min.insync.replicas";

    private final ClusterImage image;
    private final PartitionImage partition;
    private final int minInsync;
    /** Empty if the topic leaves it to each broker. */
    private final String flushMessages;
    private final Map<List<Object>, MetadataSnapshot> alike;
    private final Map<Integer, MetadataSnapshot> seenBy = new HashMap<>();

    /** @param alike the snapshot that stands for all with the same {@link #contentFor}; shared by all snapshots */
    MetadataSnapshot(ClusterImage image, Map<List<Object>, MetadataSnapshot> alike) {
        this.alike = alike;
        this.image = image;
        partition = Objects.requireNonNull(image.topics().partition(PARTITION.topicId(), 0));
        Map<String, String> config = image.configs().of(ConfigResource.topic(PARTITION.topic())).values();
        minInsync = Integer.parseInt(Objects.requireNonNull(config.get(MIN_INSYNC)));
        flushMessages = config.getOrDefault(FLUSH_MESSAGES, "");
    }

    public ClusterImage image() {
        return image;
    }

    public PartitionImage partition() {
        return partition;
    }

    public BrokerImage broker(int id) {
        return Objects.requireNonNull(image.brokers().broker(id));
    }

    /** Returns an image that has the present registration of a broker, and no topic. */
    public ClusterImage withOnlyBroker(int id) {
        return ClusterImage.EMPTY.replay(List.of(Events.registered(id, broker(id).epoch())), 1).after();
    }

    public int minInsync() {
        return minInsync;
    }

    /** Returns whether the topic's own config turns syncs off. */
    public boolean optsOut() {
        return !flushMessages.isEmpty() && !flushMessages.equals("1");
    }

    /** Returns all that the model's decisions change in an image, except its offset. */
    List<Object> content() {
        return List.of(partition, List.copyOf(image.brokers().all()), minInsync, flushMessages);
    }

    /**
     * Returns the snapshot to send to a broker. One that does not lead acts on little of an image, so it gets the same
     * snapshot for all that agree in this, which saves most states of a search.
     */
    public MetadataSnapshot seenBy(int broker) {
        return partition.leader() == broker ? this
                : seenBy.computeIfAbsent(broker, _ -> alike.computeIfAbsent(contentFor(broker), _ -> this));
    }

    private List<Object> contentFor(int follower) {
        boolean mustReport = partition.isr().isEmpty()
                && !partition.eligibleLeaderReplicas().contains(follower);
        return List.of(follower, broker(follower).epoch(), partition.leader(), partition.leaderEpoch(),
                partition.replicas().contains(follower), mustReport, minInsync, flushMessages);
    }

    @Override
    public String toString() {
        return "%s, leader epoch %d, partition epoch %d, replicas %s, ISR %s, ELR %s, min.insync.replicas %d%s"
                .formatted(partition.hasLeader() ? "leader " + partition.leader() : "no leader",
                        partition.leaderEpoch(), partition.partitionEpoch(), partition.replicas(),
                        partition.isr(), partition.eligibleLeaderReplicas(), minInsync,
                        image.brokers().all().stream().filter(BrokerImage::isFenced)
                                .map(each -> ", " + each.id() + " is fenced").collect(Collectors.joining()));
    }
}
