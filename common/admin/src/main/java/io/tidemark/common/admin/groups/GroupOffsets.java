package io.tidemark.common.admin.groups;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** Reads the committed offsets of a group. */
public final class GroupOffsets {
    private GroupOffsets() {}

    /** The committed offsets; empty for a group that does not exist. */
    public static Map<TopicPartition, OffsetAndMetadata> committed(ClusterClient clusterClient, String group)
            throws CommandException {
        return await(clusterClient, clusterClient.admin().listConsumerGroupOffsets(group));
    }

    /** Waits for the offsets of one group. Omits partitions without one; a group that does not exist has none. */
    public static Map<TopicPartition, OffsetAndMetadata> await(ClusterClient clusterClient,
            ListConsumerGroupOffsetsResult request) throws CommandException {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>(clusterClient
                .awaitUnless(GroupIdNotFoundException.class, request.partitionsToOffsetAndMetadata())
                .orElse(Map.of()));
        offsets.values().removeIf(Objects::isNull);
        return offsets;
    }
}
