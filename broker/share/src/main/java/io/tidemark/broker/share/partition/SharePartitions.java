package io.tidemark.broker.share.partition;

import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.api.RequestedPartitions;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.share.DeadLetters;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareStateStore;
import io.tidemark.broker.share.order.Decoders;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** All share partitions that this broker leads and that sessions use. Thread-safe. */
public final class SharePartitions {
    private final ReplicaHost host;
    private final MetadataCache images;
    private final ShareGroupConfigs configs;
    private final Map<ShardReplicas, ShardSharePartitions> byShard = new HashMap<>();

    /**
     * @param randomness used on the shards; thread-safe
     * @param budget that of sessions, since a share partition is in memory only while one uses it
     */
    public SharePartitions(ReplicaHost host, MetadataCache images, Clock clock, Randomness randomness,
            ShareStateStore store, DeadLetters deadLetters, MemoryBudget budget, Decoders decoders) {
        this.host = host;
        this.images = images;
        configs = new ShareGroupConfigs(images, deadLetters);
        for (ShardReplicas each : host.shards())
            byShard.put(each,
                    new ShardSharePartitions(each, images, new SharePartition.Ports(each.shard(), clock,
                            randomness, store, deadLetters, configs, budget, decoders)));
    }

    /** Returns a partition with its topic's name; null if this broker does not know it. */
    public @Nullable TopicIdPartition find(SharePartitionId id) {
        return RequestedPartitions.find(images.get().topics().topic(id.topicId()), id.partition());
    }

    /** Returns the name of a topic; null if this broker does not know it. */
    public @Nullable String topicName(Uuid topicId) {
        TopicImage topic = images.get().topics().topic(topicId);
        return topic == null ? null : topic.name();
    }

    /** Returns why this broker does not know a partition. */
    public Errors errorOf(SharePartitionId id) {
        return images.get().topics().topic(id.topicId()) == null ? Errors.UNKNOWN_TOPIC_ID
                : Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }

    /** Returns the metadata of a partition; null if this broker does not know it. */
    public @Nullable PartitionImage image(SharePartitionId id) {
        return images.get().topics().partition(id.topicId(), id.partition());
    }

    /** As {@link ReplicaHost#isHandedOver}. */
    public boolean isHandedOver(TopicIdPartition partition) {
        return host.isHandedOver(partition);
    }

    /** As {@link MetadataCache#isReplacedWhileStuck}. */
    public boolean isReplacedWhileStuck() {
        return images.isReplacedWhileStuck();
    }

    /** Returns the share partitions of the shard that owns a partition. */
    public ShardSharePartitions of(TopicIdPartition partition) {
        return of(host.of(partition.topicPartition()));
    }

    private ShardSharePartitions of(ShardReplicas replicas) {
        return Objects.requireNonNull(byShard.get(replicas));
    }

    /** Runs a task on the shard that owns a partition; see {@link ReplicaHost#dispatch}. */
    public void dispatch(TopicIdPartition partition, Consumer<ShardSharePartitions> task, Runnable rejected) {
        host.dispatch(partition.topicPartition(), on -> task.accept(of(on)), rejected);
    }

    /** Takes back what a session has of partitions, since it has ended or may not read them. */
    public void leave(long session, List<SharePartitionId> left) {
        forEachOpen(left, each -> each.leave(session));
    }

    /** Notes that a session takes no more records of partitions. It keeps those that it has. */
    public void stopReading(long session, List<SharePartitionId> forgotten) {
        forEachOpen(forgotten, each -> each.stopReading(session));
    }

    /** Runs an action for share partitions, each on its shard. */
    private void forEachOpen(List<SharePartitionId> ids, Consumer<SharePartition> action) {
        for (SharePartitionId each : ids) {
            TopicIdPartition found = find(each);
            // What was in flight of a deleted topic is gone with its log.
            if (found != null)
                dispatch(found, on -> on.forEachOpen(each.groupId(), List.of(found), action), () -> {
                    // The broker is stopping, or overloaded: the locks expire.
                });
        }
    }

    public MetricSource metrics() {
        return this::addBacklogs;
    }

    /** Sums up the {@link Backlog} of each share group on this broker. A group without one has no series. */
    private void addBacklogs(MetricPage page) throws InterruptedException {
        MetricFamily blocked = page.gauge("tidemark_share_blocked_records",
                "Records that wait for an earlier record of their key.", "group");
        MetricFamily backingOff = page.gauge("tidemark_share_backing_off_records",
                "Records that wait for a retry.", "group");
        MetricFamily full = page.gauge("tidemark_share_full_partitions",
                "Partitions in which so many records wait that no further ones are read.", "group");
        Map<String, List<Backlog>> byGroup = new TreeMap<>();
        for (ShardSharePartitions shard : byShard.values())
            shard.readBacklogs().forEach(
                    each -> byGroup.computeIfAbsent(each.getKey(), _ -> new ArrayList<>())
                            .add(each.getValue()));
        byGroup.forEach((group, backlogs) -> {
            blocked.add(backlogs.stream().mapToLong(Backlog::blocked).sum(), group);
            backingOff.add(backlogs.stream().mapToLong(Backlog::backingOff).sum(), group);
            full.add(backlogs.stream().filter(Backlog::isFull).count(), group);
        });
    }

    /** Returns the longest pause that a consumer may choose. */
    public int longestDelayMs(String groupId) {
        return configs.of(groupId).backoff().maxChosenMs();
    }

    /** Returns how long consumers of a group may keep records. */
    public int lockMs(String groupId) {
        return configs.of(groupId).lockMs();
    }

    /**
     * Looks up what groups have in flight in the partitions that this broker leads.
     *
     * @param callback called once, on any thread
     */
    public void summarize(List<String> groupIds, Consumer<Map<SharePartitionId, InFlightSummary>> callback) {
        FanOut.<ShardSharePartitions, Map<SharePartitionId, InFlightSummary>>run(byShard.values(),
                (on, found) -> on.shard().dispatch(() -> found.accept(on.summaries(Set.copyOf(groupIds))),
                        () -> found.accept(Map.of())),
                parts -> {
                    Map<SharePartitionId, InFlightSummary> all = new HashMap<>();
                    parts.forEach(all::putAll);
                    callback.accept(all);
                });
    }
}
