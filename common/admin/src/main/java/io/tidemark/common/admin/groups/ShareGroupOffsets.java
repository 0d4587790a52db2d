package io.tidemark.common.admin.groups;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.TopicPartitions;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/** The offsets at which a share group starts: it is done with all records before them. */
public final class ShareGroupOffsets {
    /** Longer than an election, and shorter than a broker waits for the coordinator of a state. */
    private static final int LATE_RESPONSE_MS = 5_000;

    private ShareGroupOffsets() {}

    /**
     * The start of each partition that the group has been assigned; empty where nothing was fetched yet.
     *
     * @param timeoutMs for the response; null for the client's default
     */
    public static Map<TopicPartition, Optional<SharePartitionOffsetInfo>> read(ClusterClient clusterClient,
            String group, @Nullable Integer timeoutMs) throws CommandException {
        KafkaFuture<Map<TopicPartition, SharePartitionOffsetInfo>> response = clusterClient.admin()
                .listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()),
                        new ListShareGroupOffsetsOptions().timeoutMs(timeoutMs))
                .partitionsToOffsetInfo(group);
        if (isLate(response))
            requireStateLeaders(clusterClient);
        Map<TopicPartition, Optional<SharePartitionOffsetInfo>> offsets = new HashMap<>();
        clusterClient.await(response)
                .forEach((partition, info) -> offsets.put(partition, Optional.ofNullable(info)));
        return offsets;
    }

    private static boolean isLate(KafkaFuture<?> response) {
        return new CompletableFuture<Boolean>()
                .completeOnTimeout(true, LATE_RESPONSE_MS, TimeUnit.MILLISECONDS)
                .applyToEither(response.toCompletionStage().handle((_, _) -> false), isLate -> isLate).join();
    }

    /**
     * Fails if a partition of the state topic has no leader. The broker would wait for one, and then report errors for
     * the affected partitions, which the admin client drops from its result without notice.
     */
    private static void requireStateLeaders(ClusterClient clusterClient) throws CommandException {
        TopicDescription topic;
        try {
            topic = clusterClient.topic(Topic.SHARE_GROUP_STATE_TOPIC_NAME);
        } catch (CommandException withoutRight) {
            return;
        }
        if (!topic.partitions().stream().allMatch(TopicPartitions::hasLeader))
            throw new CommandException(
                    ("The state of the share group is unavailable: %1$s has partitions without a "
                            + "leader; 'tidemark explain topic %1$s' says why").formatted(topic.name()));
    }

    /** The same in the form of committed offsets, without the partitions that have none. */
    public static Map<TopicPartition, OffsetAndMetadata> starts(ClusterClient clusterClient, String group)
            throws CommandException {
        Map<TopicPartition, OffsetAndMetadata> starts = new HashMap<>();
        read(clusterClient, group, null).forEach((partition, stored) -> stored
                .ifPresent(info -> starts.put(partition, new OffsetAndMetadata(info.startOffset()))));
        return starts;
    }

    /** Sets starts; the records in front of them are not delivered any more, and those behind them again. */
    public static void set(ClusterClient clusterClient, String group,
            Map<TopicPartition, OffsetAndMetadata> starts) throws CommandException {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        starts.forEach(
                (partition, offset) -> offsets.put(partition, Objects.requireNonNull(offset).offset()));
        clusterClient.await(clusterClient.admin().alterShareGroupOffsets(group, offsets).all());
    }
}
