package io.tidemark.cli.redrive;

import io.tidemark.cli.CommandException;
import io.tidemark.cli.cluster.ClusterClient;
import io.tidemark.cli.groups.kind.GroupOffsets;
import io.tidemark.cli.groups.kind.ShareGroupOffsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Reads which dead letters of a share group earlier runs have handled. */
final class RedriveProgress {
    private RedriveProgress() {}

    /**
     * Returns the progress in those partitions that have some.
     *
     * @param isStable whether to wait for the end of a transaction that could change it
     */
    static Map<TopicPartition, HandledLetters> read(ClusterClient clusterClient, String shareGroup,
            List<TopicPartition> partitions, boolean isStable) throws CommandException {
        String group = ShareGroupOffsets.redriveGroup(shareGroup);
        Map<TopicPartition, HandledLetters> progress = new HashMap<>();
        ListConsumerGroupOffsetsResult request = clusterClient.admin().listConsumerGroupOffsets(
                Map.of(group, new ListConsumerGroupOffsetsSpec().topicPartitions(partitions)),
                new ListConsumerGroupOffsetsOptions().requireStable(isStable));
        for (Map.Entry<TopicPartition, OffsetAndMetadata> each : GroupOffsets.await(clusterClient, request)
                .entrySet())
            progress.put(each.getKey(), parse(group, each.getKey(), each.getValue()));
        return progress;
    }

    private static HandledLetters parse(String group, TopicPartition partition, OffsetAndMetadata committed)
            throws CommandException {
        try {
            return HandledLetters.of(committed);
        } catch (IllegalArgumentException e) {
            throw new CommandException("The offset of the group '" + group + "' in " + partition + " is "
                    + e.getMessage() + "; 'tidemark groups reset " + group + "' sets another one", e);
        }
    }
}
