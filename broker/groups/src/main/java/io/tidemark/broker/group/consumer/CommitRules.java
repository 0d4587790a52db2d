package io.tidemark.broker.group.consumer;

import io.tidemark.broker.group.state.ConsumerMember;
import io.tidemark.broker.group.state.GroupMembers.Committer;
import io.tidemark.broker.group.state.MemberAssignment;
import io.tidemark.broker.group.state.StoredConsumerGroup;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.Errors;

/** Which offsets the members of a consumer group may commit and read. Pure functions. */
final class CommitRules {
    private CommitRules() {}

    /**
     * Checks a commit. A member may be some epochs behind, if it has had all these partitions since: then nobody else
     * can have read them.
     */
    static Errors mayCommit(StoredConsumerGroup group, Committer committer, TopicsImage topics) {
        Errors error = mayFetch(group, committer);
        boolean isOtherEpoch = error == Errors.STALE_MEMBER_EPOCH || error == Errors.ILLEGAL_GENERATION;
        if (!isOtherEpoch || committer.topics().isEmpty())
            return error;
        MemberAssignment assignment = group.assignment(committer.memberId());
        for (OffsetCommitRequestTopic topic : committer.topics()) {
            TopicImage known = topics.topic(topic.name());
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                int since = known == null ? -1
                        : Math.max(assignment.assigned().epoch(known.id(), partition.partitionIndex()),
                                assignment.revoking().epoch(known.id(), partition.partitionIndex()));
                if (since < 0 || committer.generation() < since
                        || committer.generation() > assignment.epoch())
                    return error;
            }
        }
        return Errors.NONE;
    }

    /** Checks the member and its epoch. Only a group without members serves clients that are none. */
    static Errors mayFetch(StoredConsumerGroup group, Committer committer) {
        if (group.members().isEmpty())
            return committer.generation() < 0 ? Errors.NONE : Errors.UNKNOWN_MEMBER_ID;
        ConsumerMember member = group.members().get(committer.memberId());
        if (member == null)
            return Errors.UNKNOWN_MEMBER_ID;
        if (group.assignment(committer.memberId()).epoch() == committer.generation())
            return Errors.NONE;
        return member.classic() == null ? Errors.STALE_MEMBER_EPOCH : Errors.ILLEGAL_GENERATION;
    }
}
