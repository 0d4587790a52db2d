package io.tidemark.cli.groups;

import io.tidemark.cli.CommandException;
import io.tidemark.cli.cluster.ClusterClient;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** Reads the committed offsets of a group. */
public final class GroupOffsets {
    private GroupOffsets() {}

    /** The committed offsets; empty for a group that does not exist. */
    public static Map<TopicPartition, OffsetAndMetadata> committed(ClusterClient clusterClient, String group)
            throws CommandException {
        try {
            Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>(clusterClient
                    .await(clusterClient.admin().listConsumerGroupOffsets(group)
                            .partitionsToOffsetAndMetadata()));
            offsets.values().removeIf(Objects::isNull);
            return offsets;
        } catch (CommandException e) {
            if (e.getCause() instanceof GroupIdNotFoundException)
                return Map.of();
            throw e;
        }
    }
}
