package io.tidemark.broker.group.offset;

import io.tidemark.broker.coordinator.AppendCallback;
import io.tidemark.broker.coordinator.AppendErrors;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.broker.group.state.CommittedOffset;
import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupMembers;
import io.tidemark.broker.group.state.GroupMembers.Committer;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.ValueInterner;
import io.tidemark.broker.transactional.TransactionalProducer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** Handles OffsetCommit and TxnOffsetCommit. */
public final class OffsetCommits {
    /** The {@code retentionTimeMs} of a request that uses the broker's retention. */
    private static final long DEFAULT_RETENTION = -1;

    private final int metadataMaxBytes;
    private final GroupMembers members;
    private final ValueInterner recurring = new ValueInterner();

    OffsetCommits(int metadataMaxBytes, GroupMembers members) {
        this.metadataMaxBytes = metadataMaxBytes;
        this.members = members;
    }

    /**
     * Stores offsets, all of them or none, except those whose metadata is too long. The caller translates
     * GROUP_ID_NOT_FOUND, which is new in version 9 of OffsetCommit, to ILLEGAL_GENERATION for older clients.
     *
     * @param callback called once they are committed
     */
    public void commit(OffsetCommitRequestData request, Consumer<OffsetCommitResponseData> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        commit(request, mayCommit(request, step), step::append, callback, step);
    }

    /**
     * As {@link #commit}, within a producer's transaction: the offsets take effect once it commits. A member of the
     * group may commit until the next generation begins; a request without member information is always accepted.
     *
     * @param producer whose transaction is open and includes this partition
     */
    public void commit(OffsetCommitRequestData request, TransactionalProducer producer,
            Consumer<OffsetCommitResponseData> callback, CoordinatorStep<GroupsState, GroupRecord> step) {
        Errors error = isOfMember(request) ? mayCommit(request, step) : checkGroupId(request, step);
        // A member that has not sent SyncGroup yet has read nothing of its new assignment: these offsets are of its
        // last one.
        commit(request, error == Errors.REBALANCE_IN_PROGRESS ? Errors.NONE : error,
                (records, then) -> step.appendInTransaction(producer.id(), producer.epoch(), records, then),
                callback, step);
    }

    private static boolean isOfMember(OffsetCommitRequestData request) {
        return request.generationIdOrMemberEpoch() >= 0 || !request.memberId().isEmpty()
                || request.groupInstanceId() != null;
    }

    /** Appends records as {@link CoordinatorStep#append} does. */
    private interface Appender {
        void append(List<GroupRecord> records, AppendCallback<GroupsState, GroupRecord> then);
    }

    private void commit(OffsetCommitRequestData request, Errors error, Appender appender,
            Consumer<OffsetCommitResponseData> callback, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (error != Errors.NONE) {
            callback.accept(response(request, _ -> error));
            return;
        }
        List<GroupRecord> records = records(request, step.wallMs());
        if (records.isEmpty())
            callback.accept(response(request, partition -> partitionError(partition, Errors.NONE)));
        else
            appender.append(records, (failure, _) -> callback
                    .accept(response(request, partition -> partitionError(partition,
                            AppendErrors.toClient(failure, Errors.INVALID_COMMIT_OFFSET_SIZE)))));
    }

    private Errors mayCommit(OffsetCommitRequestData request,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        Errors error = checkGroupId(request, step);
        return error != Errors.NONE ? error
                : members.mayCommit(request.groupId(), new Committer(request.memberId(),
                        request.groupInstanceId(), request.generationIdOrMemberEpoch(), request.topics()),
                        step);
    }

    private static Errors checkGroupId(OffsetCommitRequestData request,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        if (step.newest().kind(request.groupId()) == GroupKind.SHARE)
            return Errors.GROUP_ID_NOT_FOUND;
        return FieldWriter.fits(request.groupId()) ? Errors.NONE : Errors.INVALID_GROUP_ID;
    }

    private List<GroupRecord> records(OffsetCommitRequestData request, long nowMs) {
        long expiresMs = expireTimestampMs(request.retentionTimeMs(), nowMs);
        List<GroupRecord> records = new ArrayList<>();
        for (OffsetCommitRequestTopic topic : request.topics()) {
            String name = recurring.intern(topic.name());
            Uuid topicId = recurring.intern(topic.topicId());
            for (OffsetCommitRequestPartition partition : topic.partitions())
                if (!isMetadataTooLarge(partition))
                records.add(new GroupRecord.OffsetCommitted(request.groupId(),
                        new TopicPartition(name, partition.partitionIndex()),
                        new CommittedOffset(partition.committedOffset(),
                                partition.committedLeaderEpoch(), metadata(partition), nowMs, expiresMs,
                                topicId)));
        }
        return records;
    }

    /** Requests of versions 2 to 4 may set the retention of an offset. */
    private static long expireTimestampMs(long retentionMs, long nowMs) {
        if (retentionMs == DEFAULT_RETENTION)
            return CommittedOffset.NO_TIMESTAMP;
        return retentionMs > Long.MAX_VALUE - nowMs ? Long.MAX_VALUE : nowMs + retentionMs;
    }

    private static String metadata(OffsetCommitRequestPartition partition) {
        return Objects.requireNonNullElse(partition.committedMetadata(), "");
    }

    /** The setting's name says bytes, but Kafka compares characters, too. */
    private boolean isMetadataTooLarge(OffsetCommitRequestPartition partition) {
        return metadata(partition).length() > metadataMaxBytes || !FieldWriter.fits(metadata(partition));
    }

    private Errors partitionError(OffsetCommitRequestPartition partition, Errors ofRecords) {
        return isMetadataTooLarge(partition) ? Errors.OFFSET_METADATA_TOO_LARGE : ofRecords;
    }

    private static OffsetCommitResponseData response(OffsetCommitRequestData request,
            Function<OffsetCommitRequestPartition, Errors> partitionError) {
        OffsetCommitResponseData response = new OffsetCommitResponseData();
        for (OffsetCommitRequestTopic topic : request.topics()) {
            OffsetCommitResponseTopic topicResponse = new OffsetCommitResponseTopic().setName(topic.name())
                    .setTopicId(topic.topicId());
            for (OffsetCommitRequestPartition partition : topic.partitions())
                topicResponse.partitions().add(new OffsetCommitResponsePartition()
                        .setPartitionIndex(partition.partitionIndex())
                        .setErrorCode(partitionError.apply(partition).code()));
            response.topics().add(topicResponse);
        }
        return response;
    }
}
