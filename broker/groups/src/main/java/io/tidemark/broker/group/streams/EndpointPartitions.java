package io.tidemark.broker.group.streams;

import io.tidemark.broker.group.state.StoredStreamsGroup;
import io.tidemark.broker.group.state.StreamsMember;
import io.tidemark.broker.group.topology.Subtopology;
import io.tidemark.broker.group.topology.TaskRole;
import io.tidemark.broker.group.topology.Tasks;
import io.tidemark.broker.group.topology.TopologyPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.EndpointToPartitions;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.TopicPartition;

/**
 * Which member answers queries for which partitions, so that applications can send their users there. Pure functions.
 */
final class EndpointPartitions {
    private EndpointPartitions() {}

    /** Returns the endpoints of all members that have one, with the partitions that their tasks read. */
    static List<EndpointToPartitions> of(StoredStreamsGroup group, TopologyPlan plan) {
        List<EndpointToPartitions> all = new ArrayList<>();
        group.members().forEach((memberId, member) -> {
            StreamsMember.Endpoint endpoint = member.endpoint();
            Tasks tasks = group.tasks(memberId).assigned();
            if (endpoint != null)
                all.add(new EndpointToPartitions()
                        .setUserEndpoint(new Endpoint().setHost(endpoint.host()).setPort(endpoint.port()))
                        .setActivePartitions(partitions(plan, tasks, TaskRole.ACTIVE))
                        .setStandbyPartitions(partitions(plan, tasks, TaskRole.STANDBY, TaskRole.WARMUP)));
        });
        return all;
    }

    private static List<TopicPartition> partitions(TopologyPlan plan, Tasks tasks, TaskRole... roles) {
        SortedMap<String, List<Integer>> partitions = new TreeMap<>();
        for (TaskRole role : roles) {
            SortedMap<String, List<Integer>> numbers = tasks.bySubtopology(role);
            for (Subtopology each : plan.topology().subtopologies()) {
                for (String topic : each.inputs()) {
                    List<Integer> read = numbers.getOrDefault(each.id(), List.of()).stream()
                            .filter(number -> number < plan.partitions().getOrDefault(topic, 0)).toList();
                    if (!read.isEmpty())
                        partitions.computeIfAbsent(topic, _ -> new ArrayList<>()).addAll(read);
                }
            }
        }
        List<TopicPartition> all = new ArrayList<>();
        partitions.forEach((topic, numbers) -> all
                .add(new TopicPartition().setTopic(topic).setPartitions(numbers.stream().sorted().toList())));
        return all;
    }

    /**
     * Returns a number that changes with the endpoints and their partitions. Clients send the last one that they know. It
     * follows from the log, so that a new coordinator returns the same one. 0 without endpoints.
     */
    static int epoch(List<EndpointToPartitions> endpoints) {
        return endpoints.isEmpty() ? 0 : Math.max(1, endpoints.hashCode() & Integer.MAX_VALUE);
    }
}
