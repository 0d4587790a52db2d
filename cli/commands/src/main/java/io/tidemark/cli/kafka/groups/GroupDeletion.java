package io.tidemark.cli.kafka.groups;

import io.tidemark.cli.groups.TopicSelection;
import io.tidemark.cli.kafka.KafkaTable;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.text.ConsoleText;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.DeleteConsumerGroupOffsetsResult;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** Deletes groups, or a group's offsets in some topics. */
final class GroupDeletion {
    private static final int NAME_WIDTH = 15;
    private static final int PARTITION_WIDTH = 10;
    private static final String DONE = "Successful";

    private record DeletedOffset(TopicPartition partition, String status) {}

    private final ClusterClient clusterClient;
    private final PrintWriter out;

    GroupDeletion(ClusterClient clusterClient, PrintWriter out) {
        this.clusterClient = clusterClient;
        this.out = out;
    }

    /** Deletes groups, and reports the result; returns whether all are deleted. */
    boolean deleteGroups(List<String> groups) {
        List<String> deleted = new ArrayList<>();
        Map<String, String> failed = new TreeMap<>();
        for (Map.Entry<String, KafkaFuture<Void>> each : clusterClient.admin().deleteConsumerGroups(groups)
                .deletedGroups().entrySet()) {
            String status = status(each.getValue());
            if (status.equals(DONE))
                deleted.add(each.getKey());
            else
                failed.put(each.getKey(), status);
        }
        String names = ConsoleText.sanitize("'" + String.join("', '", deleted) + "'");
        if (failed.isEmpty()) {
            out.println("Deletion of requested consumer groups (" + names + ") was successful.");
            return true;
        }
        failed.forEach((group, status) -> out
                .println(ConsoleText.sanitize("* Group '" + group + "' could not be deleted. " + status)));
        if (!deleted.isEmpty())
            out.println("These consumer groups were deleted successfully: " + names);
        return false;
    }

    /** Deletes the offsets of a group, and reports the result; returns whether all are deleted. */
    boolean deleteOffsets(String group, List<String> topics) throws CommandException {
        Set<TopicPartition> partitions = TopicSelection.partitions(clusterClient, topics);
        DeleteConsumerGroupOffsetsResult result = clusterClient.admin().deleteConsumerGroupOffsets(group,
                partitions);
        List<DeletedOffset> offsets = partitions.stream()
                .map(each -> new DeletedOffset(each, status(result.partitionResult(each)))).toList();
        boolean isDone = offsets.stream().allMatch(each -> each.status().equals(DONE));
        if (isDone)
            out.println(
                    "Request succeeded for deleting offsets from group " + ConsoleText.sanitize(group) + ".");
        out.println();
        new KafkaTable<DeletedOffset>().column("TOPIC", NAME_WIDTH, each -> each.partition().topic())
                .column("PARTITION", PARTITION_WIDTH, each -> each.partition().partition())
                .column("STATUS", 0, DeletedOffset::status).print(out, offsets);
        return isDone;
    }

    private String status(KafkaFuture<Void> result) {
        try {
            clusterClient.await(result);
            return DONE;
        } catch (CommandException e) {
            return "Error: " + e.getMessage();
        }
    }
}
