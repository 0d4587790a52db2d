package io.tidemark.broker.group.streams;

import io.tidemark.broker.group.assignor.StateOffsets;
import io.tidemark.broker.group.consumer.SubscribedPartitions;
import io.tidemark.broker.group.member.MemberReports;
import io.tidemark.broker.group.state.StoredStreamsGroup;
import io.tidemark.broker.group.state.StreamsMember;
import io.tidemark.broker.group.topology.StreamsTopology;
import io.tidemark.broker.group.topology.Subtopology;
import io.tidemark.broker.group.topology.TaskId;
import io.tidemark.broker.group.topology.TaskRole;
import io.tidemark.broker.group.topology.Tasks;
import io.tidemark.broker.group.topology.TopologyPlan;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicsImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.EndpointToPartitions;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.TopicPartition;
import org.jspecify.annotations.Nullable;

/** What the coordinator knows of a group with members besides the log and their sessions. */
final class LiveApplication {
    /**
     * An application in the cluster as it was at some time.
     *
     * @param topicsHash a hash over the application's topics; the same on all brokers
     */
    record Planned(TopologyPlan plan, long topicsHash, TopicsImage topics) {
        @SuppressWarnings("ReferenceEquality") // An unchanged image is the same object.
        private boolean isCurrent(StreamsTopology topology, TopicsImage newest) {
            return topics == newest && plan.topology().equals(topology);
        }
    }

    /**
     * Which member answers queries for which partitions, so that applications can send their users there.
     *
     * @param epoch changes with the endpoints and their partitions; 0 without endpoints. Clients send the last one that
     *     they know. It follows from the log, so that a new coordinator returns the same one
     */
    record Endpoints(StoredStreamsGroup group, TopologyPlan plan, List<EndpointToPartitions> all, int epoch) {
        /** Lists the endpoints of all members that have one, with the partitions that their tasks read. */
        private static Endpoints of(StoredStreamsGroup group, TopologyPlan plan) {
            List<EndpointToPartitions> all = new ArrayList<>();
            group.members().forEach((memberId, member) -> {
                StreamsMember.Endpoint endpoint = member.endpoint();
                Tasks tasks = group.tasks(memberId).assigned();
                if (endpoint != null)
                    all.add(new EndpointToPartitions()
                            .setUserEndpoint(new Endpoint().setHost(endpoint.host()).setPort(endpoint.port()))
                            .setActivePartitions(partitions(plan, tasks, TaskRole.ACTIVE))
                            .setStandbyPartitions(
                                    partitions(plan, tasks, TaskRole.STANDBY, TaskRole.WARMUP)));
            });
            int epoch = all.isEmpty() ? 0 : Math.max(1, all.hashCode() & Integer.MAX_VALUE);
            return new Endpoints(group, plan, all, epoch);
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
                    .add(new TopicPartition().setTopic(topic)
                            .setPartitions(numbers.stream().sorted().toList())));
            return all;
        }

        @SuppressWarnings("ReferenceEquality") // Unchanged ones are the same objects.
        private boolean areOf(StoredStreamsGroup newest, TopologyPlan newestPlan) {
            return group == newest && plan == newestPlan;
        }
    }

    private final Map<String, StateOffsets> offsets = new HashMap<>();
    private final Map<String, WarmupProgress> warmups = new HashMap<>();
    private final MemberReports<Tasks> reports = new MemberReports<>();
    private @Nullable Planned planned;
    private @Nullable Endpoints endpoints;
    private @Nullable String shutdownRequester;
    private long firstMembersUntilMs;

    /** Returns the plan for an application. It is only rebuilt when the application or any topic has changed. */
    Planned planned(StreamsTopology topology, ClusterImage image) {
        Planned last = planned;
        if (last != null && last.isCurrent(topology, image.topics()))
            return last;
        long hash = SubscribedPartitions
                .of(image, topology.topics().collect(Collectors.toCollection(TreeSet::new)), false).hash();
        Planned next = new Planned(TopologyPlan.of(topology, image.topics()), hash, image.topics());
        planned = next;
        return next;
    }

    /** Whether the application reads a topic; true also if that is not known yet. */
    boolean reads(String topic) {
        return planned == null || planned.plan().topology().reader(topic) != null;
    }

    /** Returns the endpoints of the members. They are only listed again when the group or its plan has changed. */
    Endpoints endpoints(StoredStreamsGroup group, TopologyPlan plan) {
        if (endpoints == null || !endpoints.areOf(group, plan))
            endpoints = Endpoints.of(group, plan);
        return endpoints;
    }

    MemberReports<Tasks> reports() {
        return reports;
    }

    /**
     * Notes what a member says of its state; what its heartbeat leaves out is as before.
     *
     * @param assigned the tasks that the member has been given
     */
    void report(StreamsHeartbeat heartbeat, Tasks assigned, long acceptableLag, long nowMs) {
        String memberId = heartbeat.body().memberId();
        StateOffsets before = offsets(memberId);
        StateOffsets reported = new StateOffsets(
                Objects.requireNonNullElse(StreamsHeartbeat.offsets(heartbeat.body().taskOffsets()),
                        before.told()),
                Objects.requireNonNullElse(StreamsHeartbeat.offsets(heartbeat.body().taskEndOffsets()),
                        before.ends()));
        Set<TaskId> ended = warmups.computeIfAbsent(memberId, _ -> new WarmupProgress()).update(assigned,
                reported, acceptableLag, nowMs);
        offsets.put(memberId, new StateOffsets(reported.told(), reported.ends(),
                heartbeat.reportsOffsets() ? ended::contains : _ -> true));
    }

    StateOffsets offsets(String memberId) {
        return offsets.getOrDefault(memberId, StateOffsets.NONE);
    }

    /** Forgets a member. */
    void remove(String memberId) {
        offsets.remove(memberId);
        warmups.remove(memberId);
        reports.forget(memberId);
    }

    /** The member that has asked all others to stop; null if none has. */
    @Nullable
    String shutdownRequester() {
        return shutdownRequester;
    }

    void requestShutdown(String memberId) {
        shutdownRequester = memberId;
    }

    /** Lets a new group wait for further members. */
    void awaitMembers(long untilMs) {
        firstMembersUntilMs = untilMs;
    }

    /** Returns for how long the group still waits for its first members; 0 if it does not. */
    long awaitsMembersForMs(long nowMs) {
        return Math.max(0, firstMembersUntilMs - nowMs);
    }
}
