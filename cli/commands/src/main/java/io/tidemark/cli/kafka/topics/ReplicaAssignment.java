package io.tidemark.cli.kafka.topics;

import io.tidemark.common.admin.CommandException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/**
 * The replicas of each partition, as {@code --replica-assignment} has them: {@code 1:2,2:3} puts partition 0 on the
 * brokers 1 and 2, and partition 1 on the brokers 2 and 3. The first replica is the preferred leader.
 */
record ReplicaAssignment(List<List<Integer>> partitions) {
    ReplicaAssignment {
        partitions = List.copyOf(partitions);
    }

    static ReplicaAssignment parse(String text) throws CommandException {
        List<List<Integer>> partitions = new ArrayList<>();
        for (String partition : text.split(",", -1))
            partitions.add(brokers(partition));
        for (List<Integer> brokers : partitions) {
            if (brokers.size() != partitions.getFirst().size())
                throw new CommandException("The partitions of '" + text
                        + "' have different numbers of replicas; all partitions of a topic need the same one");
        }
        return new ReplicaAssignment(partitions);
    }

    private static List<Integer> brokers(String partition) throws CommandException {
        List<Integer> brokers;
        try {
            brokers = Arrays.stream(partition.split(":", -1)).map(String::strip).map(Integer::valueOf)
                    .toList();
        } catch (NumberFormatException e) {
            throw new CommandException("'" + partition
                    + "' is not a list of broker ids; --replica-assignment takes lists such as 1:2,2:3", e);
        }
        if (new HashSet<>(brokers).size() < brokers.size())
            throw new CommandException("'" + partition
                    + "' has a broker twice; a broker can have one replica of a partition only");
        return brokers;
    }

    /** The brokers by partition, for a new topic. */
    Map<Integer, List<Integer>> byPartition() {
        Map<Integer, List<Integer>> byPartition = new HashMap<>();
        for (int partition = 0; partition < partitions.size(); partition++)
            byPartition.put(partition, partitions.get(partition));
        return byPartition;
    }

    /** The brokers of the partitions that a topic does not have yet. */
    List<List<Integer>> from(int firstNew) {
        return partitions.subList(Math.min(firstNew, partitions.size()), partitions.size());
    }
}
