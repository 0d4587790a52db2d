package io.tidemark.broker.group.streams;

import io.tidemark.broker.group.assignor.StateOffsets;
import io.tidemark.broker.group.consumer.SubscribedPartitions;
import io.tidemark.broker.group.member.MemberReports;
import io.tidemark.broker.group.state.StoredStreamsGroup;
import io.tidemark.broker.group.topology.StreamsTopology;
import io.tidemark.broker.group.topology.TaskId;
import io.tidemark.broker.group.topology.Tasks;
import io.tidemark.broker.group.topology.TopologyPlan;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicsImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.EndpointToPartitions;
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

    /** The endpoints of the members of a group as it was at some time, and their {@link EndpointPartitions#epoch}. */
    record Endpoints(StoredStreamsGroup group, TopologyPlan plan, List<EndpointToPartitions> all, int epoch) {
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

    /** Returns the endpoints of the members; see {@link EndpointPartitions}. */
    Endpoints endpoints(StoredStreamsGroup group, TopologyPlan plan) {
        Endpoints last = endpoints;
        if (last != null && last.areOf(group, plan))
            return last;
        List<EndpointToPartitions> all = EndpointPartitions.of(group, plan);
        Endpoints next = new Endpoints(group, plan, all, EndpointPartitions.epoch(all));
        endpoints = next;
        return next;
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
