package io.tidemark.broker.sim;

import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.replication.partition.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;
import org.apache.kafka.common.internals.Topic;

/**
 * A workload of consumers without a group membership, each of which commits offsets for one group. The cluster has
 * only the topic {@code __consumer_offsets}.
 */
final class OffsetCommitters implements Workload {
    private static final int GROUPS = 8;

    private final Map<ClusterBroker.Incarnation, GroupCoordinators> coordinators = new WeakHashMap<>();
    private final List<OffsetCommitter> committers = new ArrayList<>();

    @Override
    public List<String> topics() {
        return List.of(Topic.GROUP_METADATA_TOPIC_NAME);
    }

    @Override
    public boolean losesRecords() {
        return false;
    }

    @Override
    public void onProcessCreated(ClusterBroker.Incarnation incarnation, Executor io) {
        coordinators.put(incarnation, incarnation.coordinateGroups(io));
    }

    /** Returns the group coordinators of a process. */
    GroupCoordinators of(ClusterBroker.Incarnation incarnation) {
        return Objects.requireNonNull(coordinators.get(incarnation));
    }

    @Override
    public void begin(ClusterWorld world) {
        for (int i = 0; i < GROUPS; i++)
            committers.add(new OffsetCommitter(world, this, "group-" + i));
    }

    @Override
    public void stop() {
        committers.forEach(OffsetCommitter::stop);
    }

    @Override
    public void compare(SimulatedPartition partition, List<History.ObservedRecord> log) {}

    /** Checks that the committed offsets of all groups can be fetched. */
    @Override
    public void checkFinalState(ClusterWorld world) {
        committers.forEach(OffsetCommitter::fetchFinalOffset);
        world.runFor(5_000);
        committers.forEach(OffsetCommitter::requireFetched);
    }

    /** Returns the number of acknowledged commits. */
    long acknowledged() {
        return committers.stream().mapToLong(OffsetCommitter::acknowledgedCommits).sum();
    }

    /** Returns the number of successful fetches. */
    long fetched() {
        return committers.stream().mapToLong(OffsetCommitter::fetches).sum();
    }
}
