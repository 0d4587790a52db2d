package io.tidemark.common.admin.groups;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.id.RedriveGroup;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.PolicyViolationException;

/** Reads the committed offsets of a group, and computes new ones from them. */
public final class GroupOffsets {
    private GroupOffsets() {}

    /** The committed offsets; empty for a group that does not exist. */
    public static Map<TopicPartition, OffsetAndMetadata> committed(ClusterClient clusterClient, String group)
            throws CommandException {
        return await(clusterClient, clusterClient.admin().listConsumerGroupOffsets(group));
    }

    /**
     * Adds a number to the committed offsets of partitions, each of which must have one.
     *
     * @param remedy how the command sets an offset, for the error
     */
    public static Map<TopicPartition, Long> shifted(Collection<TopicPartition> partitions,
            Map<TopicPartition, OffsetAndMetadata> committed, long by, String remedy)
            throws CommandException {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (TopicPartition partition : partitions) {
            OffsetAndMetadata from = committed.get(partition);
            if (from == null)
                throw new CommandException(
                        "The group has no offset in " + partition + " that could be shifted; " + remedy);
            offsets.put(partition, from.offset() + Math.min(by, Long.MAX_VALUE - from.offset()));
        }
        return offsets;
    }

    /** Deletes a group with its offsets. Kafka's three requests for that are one in the protocol, for all kinds. */
    public static void deleteGroup(ClusterClient clusterClient, String group) throws CommandException {
        try {
            clusterClient.await(clusterClient.admin().deleteConsumerGroups(List.of(group)).all());
        } catch (CommandException e) {
            if (e.getCause() instanceof PolicyViolationException
                    && RedriveGroup.shareGroupOf(group).isPresent())
                throw new CommandException(RedriveGroup.NOT_DELETABLE, e);
            throw e;
        }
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
