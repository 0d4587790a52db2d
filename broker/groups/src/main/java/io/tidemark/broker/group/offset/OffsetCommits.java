package io.tidemark.broker.group.offset;

import io.tidemark.broker.coordinator.AppendCallback;
import io.tidemark.broker.coordinator.AppendErrors;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.committed.OffsetTable;
import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupMembers;
import io.tidemark.broker.group.state.GroupMembers.Committer;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupRecord.OffsetCommitted;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.transactional.TransactionalProducer;
import io.tidemark.common.metadata.image.ClusterImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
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
    private final GroupBudgets budgets;
    private final Predicate<Uuid> isMirrored;
    private final Supplier<ClusterImage> images;

    OffsetCommits(int metadataMaxBytes, GroupMembers members, GroupBudgets budgets,
            Predicate<Uuid> isMirrored, Supplier<ClusterImage> images) {
        this.images = images;
        this.isMirrored = isMirrored;
        this.metadataMaxBytes = metadataMaxBytes;
        this.members = members;
        this.budgets = budgets;
    }

    /**
     * Stores offsets, all of them or none, except those whose metadata is too long, and those that the budget has no room
     * for, which get INVALID_COMMIT_OFFSET_SIZE. The caller translates
     * GROUP_ID_NOT_FOUND, which is new in version 9 of OffsetCommit, to ILLEGAL_GENERATION for older clients.
     *
     * @param callback called once they are committed
     */
    public void commit(OffsetCommitRequestData request, Consumer<OffsetCommitResponseData> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        commit(request, mayCommit(request, step), Origin.CLIENT, step::append, callback, step);
    }

    /** As {@link #commit}, for the offsets that a mirror has read from its source. */
    public void copy(OffsetCommitRequestData request, Consumer<OffsetCommitResponseData> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        commit(request, mayCommit(request, step), Origin.MIRROR, step::append, callback, step);
    }

    /** As {@link #copy}, for the offsets of a restore point. The group may have members, which read other topics. */
    public void restore(OffsetCommitRequestData request, Consumer<OffsetCommitResponseData> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        commit(request, checkGroupId(request, step), Origin.MIRROR, step::append, callback, step);
    }

    /**
     * As {@link #commit}, within a producer's transaction: the offsets take effect once it commits. A member of the
     * group may commit until the next generation begins; a request without member information is always accepted.
     * If the budget has no room for them, all offsets get TRANSACTION_ABORTABLE.
     *
     * @param producer whose transaction is open and includes this partition
     */
    public void commit(OffsetCommitRequestData request, TransactionalProducer producer,
            Consumer<OffsetCommitResponseData> callback, CoordinatorStep<GroupsState, GroupRecord> step) {
        Errors error = isOfMember(request) ? mayCommit(request, step) : checkGroupId(request, step);
        // A member that has not sent SyncGroup yet has read nothing of its new assignment: these offsets are of its
        // last one.
        commit(request, error == Errors.REBALANCE_IN_PROGRESS ? Errors.NONE : error, Origin.TRANSACTION,
                (records, then) -> step.appendInTransaction(producer.id(), producer.epoch(), records, then),
                callback, step);
    }

    private static boolean isOfMember(OffsetCommitRequestData request) {
        return request.generationIdOrMemberEpoch() >= 0 || !request.memberId().isEmpty()
                || request.groupInstanceId() != null;
    }

    private enum Origin {
        CLIENT, TRANSACTION, MIRROR
    }

    /** Appends records as {@link CoordinatorStep#append} does. */
    private interface Appender {
        void append(List<GroupRecord> records, AppendCallback<GroupsState, GroupRecord> then);
    }

    private void commit(OffsetCommitRequestData request, Errors error, Origin origin,
            Appender appender,
            Consumer<OffsetCommitResponseData> callback, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (error != Errors.NONE) {
            callback.accept(response(request, (_, _) -> error));
            return;
        }
        boolean isTransactional = origin == Origin.TRANSACTION;
        List<OffsetCommitted> requested = records(request, origin, step);
        OffsetAdmission admission = new OffsetAdmission(budgets, step.newest(), request.groupId(), requested);
        List<OffsetCommitted> admitted = isTransactional ? admission.admittedInTransaction()
                : admission.admitted();
        Set<TopicPartition> refused = refused(requested, admitted);
        Errors overBudget = isTransactional ? Errors.TRANSACTION_ABORTABLE
                : Errors.INVALID_COMMIT_OFFSET_SIZE;
        Consumer<Errors> respond = ofAppend -> callback.accept(response(request, (topic, partition) -> {
            if (isMetadataTooLarge(partition))
                return Errors.OFFSET_METADATA_TOO_LARGE;
            return refused.contains(new TopicPartition(topic, partition.partitionIndex())) ? overBudget
                    : ofAppend;
        }));
        List<GroupRecord> displaced = new OffsetPlaces(images.get()).displacedBy(admitted, step.newest());
        if (!displaced.isEmpty())
            step.appendInParts(displaced, (_, _) -> {});
        if (admitted.isEmpty())
            respond.accept(Errors.NONE);
        else
            appender.append(Collections.unmodifiableList(admitted), (failure, _) -> respond
                    .accept(AppendErrors.toClient(failure, Errors.INVALID_COMMIT_OFFSET_SIZE)));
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

    private List<OffsetCommitted> records(OffsetCommitRequestData request, Origin origin,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        long nowMs = step.wallMs();
        long expiresMs = expireTimestampMs(request.retentionTimeMs(), nowMs);
        List<OffsetCommitted> records = new ArrayList<>();
        for (OffsetCommitRequestTopic topic : request.topics()) {
            boolean isOnCopy = origin != Origin.MIRROR && isMirrored.test(topic.topicId());
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                if (isMetadataTooLarge(partition))
                    continue;
                TopicPartition id = new TopicPartition(topic.name(), partition.partitionIndex());
                long lastCopied = isOnCopy ? lastCopied(step.newest().offsets(request.groupId()), id)
                        : CommittedOffset.NOT_ON_COPY;
                records.add(new OffsetCommitted(request.groupId(), id,
                        new CommittedOffset(partition.committedOffset(),
                                partition.committedLeaderEpoch(), metadata(partition), nowMs, expiresMs,
                                topic.topicId(), lastCopied)));
            }
        }
        return records;
    }

    private static long lastCopied(OffsetTable stored, TopicPartition partition) {
        CommittedOffset before = stored.get(partition);
        if (before == null)
            return -1;
        return before.isOnCopy() ? before.lastCopiedOffset() : Math.max(-1, before.offset());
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

    private static Set<TopicPartition> refused(List<OffsetCommitted> requested,
            List<OffsetCommitted> admitted) {
        if (admitted.size() == requested.size())
            return Set.of();
        Set<TopicPartition> refused = new HashSet<>();
        requested.forEach(each -> refused.add(each.partition()));
        admitted.forEach(each -> refused.remove(each.partition()));
        return Collections.unmodifiableSet(refused);
    }

    private static OffsetCommitResponseData response(OffsetCommitRequestData request,
            BiFunction<String, OffsetCommitRequestPartition, Errors> partitionError) {
        OffsetCommitResponseData response = new OffsetCommitResponseData();
        for (OffsetCommitRequestTopic topic : request.topics()) {
            OffsetCommitResponseTopic topicResponse = new OffsetCommitResponseTopic().setName(topic.name())
                    .setTopicId(topic.topicId());
            for (OffsetCommitRequestPartition partition : topic.partitions())
                topicResponse.partitions().add(new OffsetCommitResponsePartition()
                        .setPartitionIndex(partition.partitionIndex())
                        .setErrorCode(partitionError.apply(topic.name(), partition).code()));
            response.topics().add(topicResponse);
        }
        return response;
    }
}
