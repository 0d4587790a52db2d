package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.committed.OffsetTable;
import io.tidemark.broker.mirror.port.SyncFailure;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.mirror.MirrorFinding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A group's offsets on their way from the source to a coordinator here.
 *
 * @param offsets by the partitions here
 */
record CopiedOffsets(String group, Map<TopicIdPartition, OffsetFetchResponsePartition> offsets) {
    /** Takes the offsets of the topics that have copies. */
    static CopiedOffsets of(String group, OffsetFetchResponseData response, Map<String, TopicImage> copies) {
        Errors error = Errors.forCode(response.errorCode());
        if (error != Errors.NONE)
            throw new SyncFailure(
                    "Failed to read its offsets: " + error + "." + (error == Errors.GROUP_AUTHORIZATION_FAILED
                            ? " " + SyncFailure.grant("Describe", "--group '*'") : ""));
        Map<TopicIdPartition, OffsetFetchResponsePartition> offsets = new LinkedHashMap<>();
        for (OffsetFetchResponseTopic topic : response.topics()) {
            TopicImage copy = copies.get(topic.name());
            for (OffsetFetchResponsePartition each : topic.partitions()) {
                if (copy != null && each.partitionIndex() >= 0
                        && each.partitionIndex() < copy.partitions().size()
                        && (each.committedOffset() >= 0 || each.errorCode() != Errors.NONE.code()))
                    offsets.put(new TopicIdPartition(copy.id(), each.partitionIndex(), copy.name()), each);
            }
        }
        return new CopiedOffsets(group, offsets);
    }

    boolean isUnstable() {
        return offsets.values().stream()
                .anyMatch(each -> each.errorCode() == Errors.UNSTABLE_OFFSET_COMMIT.code());
    }

    /** Reports offsets that the copy can never reach. The source's ends must have been read after the offsets. */
    void reportBeyond(Map<TopicPartition, Long> sourceEnds, SyncFindings findings) {
        offsets.forEach((partition, offset) -> {
            long end = sourceEnds.getOrDefault(partition.topicPartition(), Long.MAX_VALUE);
            if (end >= 0 && offset.committedOffset() > end)
                findings.block("group", group,
                        "Its offset %d is beyond the end of %s at the source, %d: reset it there."
                                .formatted(offset.committedOffset(), partition.topicPartition(), end));
        });
    }

    /**
     * Leaves out the partitions in which a client has committed here, unless the group has since got at least as far
     * at the source.
     *
     * @param kept gets a finding for each partition that keeps another offset than the source's
     */
    CopiedOffsets withoutOwnCommits(OffsetTable stored, Consumer<MirrorFinding> kept) {
        Map<TopicIdPartition, OffsetFetchResponsePartition> rest = new LinkedHashMap<>(offsets);
        offsets.forEach((partition, offset) -> {
            CommittedOffset own = stored.get(partition.topicPartition());
            if (own == null || !own.isOnCopy())
                return;
            boolean hasChanged = offset.committedOffset() != own.lastCopiedOffset();
            if (hasChanged && offset.committedOffset() >= own.offset())
                return;
            rest.remove(partition);
            if (offset.committedOffset() != own.offset())
                kept.accept(MirrorFinding
                        .newBuilder().setKind("group").setName(group).setBlocking(hasChanged).setMessage(
                                ("It keeps the offset that it has committed here in %s, and has %s at the source. If it has moved, use"
                                        + " 'tidemark mirror alter --exclude-groups'; if not, delete it here to get the source's offsets.")
                                        .formatted(partition.topic(), hasChanged
                                                ? "also committed a lower one" : "not committed since"))
                        .build());
        });
        return new CopiedOffsets(group, rest);
    }

    /** Lowers offsets to the high watermarks here; after a failover a higher one would skip new records. */
    CopiedOffsets clamped(Map<TopicIdPartition, Long> highWatermarks, SyncFindings findings) {
        Map<TopicIdPartition, OffsetFetchResponsePartition> clamped = new LinkedHashMap<>();
        List<String> ahead = new ArrayList<>();
        offsets.forEach((partition, offset) -> {
            long end = highWatermarks.getOrDefault(partition, -1L);
            if (offset.errorCode() != Errors.NONE.code()) {
                findings.fail("group", group,
                        "Failed to read its offsets: " + Errors.forCode(offset.errorCode()) + ".");
            } else if (end < 0) {
                findings.fail("group", group,
                        "A leader of " + partition.topic() + " here has not reported its end offset.");
            } else if (offset.committedOffset() > end) {
                ahead.add("%d in %s, whose copy ends at %d".formatted(offset.committedOffset(),
                        partition.topicPartition(), end));
                clamped.put(partition, offset.duplicate().setCommittedOffset(end)
                        .setCommittedLeaderEpoch(CommittedOffset.NO_LEADER_EPOCH));
            } else {
                clamped.put(partition, offset);
            }
        });
        if (!ahead.isEmpty())
            findings.delay("group", group, "Its offset at the source is " + ahead.getFirst()
                    + ". Wait for the copy; if that has no lag, reset the offset at the source.");
        return new CopiedOffsets(group, clamped);
    }

    /** Returns the epochs of the offsets that are beyond these ends, or whose end is not among them. */
    List<EpochEndQuery> epochsNotWithin(Map<EpochEndQuery, Long> ends) {
        List<EpochEndQuery> queries = new ArrayList<>();
        offsets.forEach((partition, offset) -> {
            EpochEndQuery query = new EpochEndQuery(partition, offset.committedLeaderEpoch());
            if (query.leaderEpoch() >= 0 && ends.getOrDefault(query, -1L) < offset.committedOffset())
                queries.add(query);
        });
        return queries;
    }

    /**
     * Removes the epochs by which a consumer would find a truncation here, but not at the source. The copy has other
     * epochs than the source where those of the source's batches do not ascend.
     */
    CopiedOffsets withValidEpochs(Map<EpochEndQuery, Long> endsHere, Map<EpochEndQuery, Long> endsAtSource) {
        Map<TopicIdPartition, OffsetFetchResponsePartition> valid = new LinkedHashMap<>(offsets);
        for (EpochEndQuery each : epochsNotWithin(endsHere)) {
            long atSource = endsAtSource.getOrDefault(each, -1L);
            valid.computeIfPresent(each.partition(),
                    (_, offset) -> atSource >= 0 && atSource < offset.committedOffset() ? offset
                            : offset.duplicate().setCommittedLeaderEpoch(CommittedOffset.NO_LEADER_EPOCH));
        }
        return new CopiedOffsets(group, valid);
    }

    /** Returns the commit of the offsets that differ in one of the tables, or were committed before {@code oldestMs}. */
    OffsetCommitRequestData toCommit(List<OffsetTable> stored, Predicate<Uuid> isReadOnly, long oldestMs) {
        Map<Uuid, OffsetCommitRequestTopic> topics = new LinkedHashMap<>();
        offsets.forEach((partition, offset) -> {
            if (isReadOnly.test(partition.topicId())
                    && !stored.stream().allMatch(
                            table -> isCurrent(table.get(partition.topicPartition()), offset, oldestMs)))
                topics.computeIfAbsent(partition.topicId(),
                        id -> new OffsetCommitRequestTopic().setTopicId(id).setName(partition.topic()))
                        .partitions()
                        .add(new OffsetCommitRequestPartition().setPartitionIndex(partition.partition())
                                .setCommittedOffset(offset.committedOffset())
                                .setCommittedMetadata(offset.metadata())
                                .setCommittedLeaderEpoch(offset.committedLeaderEpoch()));
        });
        return new OffsetCommitRequestData().setGroupId(group).setTopics(List.copyOf(topics.values()));
    }

    private static boolean isCurrent(@Nullable CommittedOffset stored, OffsetFetchResponsePartition wanted,
            long oldestMs) {
        return stored != null && stored.offset() == wanted.committedOffset()
                && stored.leaderEpoch() == wanted.committedLeaderEpoch()
                && stored.commitTimestampMs() >= oldestMs
                && stored.metadata().equals(Objects.requireNonNullElse(wanted.metadata(), ""));
    }
}
