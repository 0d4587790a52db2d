package io.tidemark.broker.group.assignor;

import io.tidemark.broker.group.topology.StreamsTopology;
import io.tidemark.broker.group.topology.Tasks;
import io.tidemark.broker.group.topology.TopologyPlan;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * The tasks of a Kafka Streams application, and the members to distribute them to.
 *
 * @param members by their ids
 * @param standbys how many copies of each stateful task there should be besides the active one
 * @param rackTags the names of client tags in which the copies of a task should differ
 * @param warmups how many members at once may build up the state of a task before they get it; with 0, tasks move at once
 * @param acceptableLag how many records of a changelog a member may lack that gets the active task
 */
public record ApplicationMembers(TopologyPlan plan, SortedMap<String, Runner> members, int standbys,
        List<String> rackTags, int warmups, long acceptableLag) {
    /**
     * A member.
     *
     * @param processId members of one process share a state directory, so only one of them can have a task
     * @param before the tasks that it was to have until now
     * @param offsets what it has said of its state
     */
    public record Runner(String processId, Map<String, String> clientTags, Tasks before,
            StateOffsets offsets) {}

    /** The application. */
    StreamsTopology topology() {
        return plan.topology();
    }
}
