package io.tidemark.broker.group.state;

import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetEpoch;
import io.tidemark.broker.group.topology.StreamsTopology;
import io.tidemark.broker.group.topology.Tasks;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A record of a streams group (KIP-1071). A value of null deletes what the key names. */
public sealed interface StreamsGroupRecord extends GroupRecord {
    /** The group's epoch, which rises with each change of its members, their application or its topics. */
    record StreamsEpochChanged(String groupId, @Nullable StreamsEpoch value) implements StreamsGroupRecord {}

    /** The application that the members run. */
    record TopologyChanged(String groupId, @Nullable StreamsTopology value) implements StreamsGroupRecord {}

    /** What a member has said of itself. */
    record StreamsMemberChanged(String groupId, String memberId, @Nullable StreamsMember value)
            implements
                StreamsGroupRecord {}

    /** The group's epoch for which the tasks have been distributed; the last record of a new distribution. */
    record TargetTasksCompleted(String groupId, @Nullable TargetEpoch value) implements StreamsGroupRecord {}

    /** The tasks that a member should have. */
    record TargetTasksChanged(String groupId, String memberId, @Nullable Tasks value)
            implements
                StreamsGroupRecord {}

    /** The tasks that a member has. */
    record MemberTasksChanged(String groupId, String memberId, @Nullable MemberTasks value)
            implements
                StreamsGroupRecord {}

    /**
     * An epoch of a group.
     *
     * @param topicsHash a hash over the partitions of all topics of the application
     * @param validatedTopologyEpoch the epoch of the application whose topics are all there; -1 if some are missing
     * @param configs those by which tasks are distributed
     */
    record StreamsEpoch(int epoch, long topicsHash, int validatedTopologyEpoch,
            SortedMap<String, String> configs) {
        public StreamsEpoch {
            configs = Collections.unmodifiableSortedMap(new TreeMap<>(configs));
        }
    }
}
