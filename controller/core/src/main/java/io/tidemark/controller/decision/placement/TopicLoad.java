package io.tidemark.controller.decision.placement;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.PartitionImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The load of each broker by a topic's existing partitions.
 *
 * @param replicas the number of replicas of each broker
 * @param leaders of how many partitions each broker is the preferred leader
 */
public record TopicLoad(Map<Integer, Integer> replicas, Map<Integer, Integer> leaders) {
    /** The load of a new topic. */
    public static final TopicLoad NONE = new TopicLoad(Map.of(), Map.of());

    public TopicLoad {
        replicas = Map.copyOf(replicas);
        leaders = Map.copyOf(leaders);
    }

    /** Returns the load of a topic's partitions. */
    public static TopicLoad of(Iterable<PartitionImage> partitions) {
        List<BrokerIds> assignments = new ArrayList<>();
        partitions.forEach(each -> assignments.add(each.replicas()));
        return NONE.plus(assignments);
    }

    /** Returns the load with further partitions, given by their replicas. */
    TopicLoad plus(List<BrokerIds> partitions) {
        Map<Integer, Integer> allReplicas = new HashMap<>(replicas);
        Map<Integer, Integer> allLeaders = new HashMap<>(leaders);
        for (BrokerIds partition : partitions) {
            for (int i = 0; i < partition.size(); i++)
                allReplicas.merge(partition.get(i), 1, Integer::sum);
            allLeaders.merge(partition.get(0), 1, Integer::sum);
        }
        return new TopicLoad(allReplicas, allLeaders);
    }
}
