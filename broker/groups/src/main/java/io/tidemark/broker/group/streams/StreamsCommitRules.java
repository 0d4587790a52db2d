package io.tidemark.broker.group.streams;

import io.tidemark.broker.group.state.GroupMembers.Committer;
import io.tidemark.broker.group.state.MemberTasks;
import io.tidemark.broker.group.state.StoredStreamsGroup;
import io.tidemark.broker.group.topology.StreamsTopology;
import io.tidemark.broker.group.topology.Subtopology;
import io.tidemark.broker.group.topology.TaskId;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.Errors;

/** Which offsets the members of a streams group may commit and read. Pure functions. */
final class StreamsCommitRules {
    private StreamsCommitRules() {}

    /**
     * Checks a commit. A member may be some epochs behind, if it has had the tasks that read all these partitions since:
     * then nobody else can have processed them.
     */
    static Errors mayCommit(StoredStreamsGroup group, Committer committer) {
        Errors error = mayFetch(group, committer);
        StreamsTopology topology = group.topology();
        if (error != Errors.STALE_MEMBER_EPOCH || committer.topics().isEmpty() || topology == null)
            return error;
        MemberTasks tasks = group.tasks(committer.memberId());
        for (OffsetCommitRequestTopic topic : committer.topics()) {
            Subtopology reader = topology.reader(topic.name());
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                Integer since = reader == null ? null
                        : tasks.activeSince().get(new TaskId(reader.id(), partition.partitionIndex()));
                if (since == null || committer.generation() < since
                        || committer.generation() > tasks.epoch())
                    return Errors.STALE_MEMBER_EPOCH;
            }
        }
        return Errors.NONE;
    }

    /** Checks the member and its epoch. Only a group without members serves clients that are none. */
    static Errors mayFetch(StoredStreamsGroup group, Committer committer) {
        if (group.members().isEmpty())
            return committer.generation() < 0 ? Errors.NONE : Errors.UNKNOWN_MEMBER_ID;
        if (!group.members().containsKey(committer.memberId()))
            return Errors.UNKNOWN_MEMBER_ID;
        return group.tasks(committer.memberId()).epoch() == committer.generation() ? Errors.NONE
                : Errors.STALE_MEMBER_EPOCH;
    }
}
