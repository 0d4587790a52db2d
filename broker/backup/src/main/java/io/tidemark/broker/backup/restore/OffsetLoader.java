package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.job.BackupContext;
import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.LeaderReports;
import io.tidemark.broker.backup.job.RestoreStep;
import io.tidemark.broker.backup.job.StepResult;
import io.tidemark.broker.backup.job.TransientFailure;
import io.tidemark.broker.backup.store.BlockKind;
import io.tidemark.broker.backup.store.PartitionId;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.SavedOffsets;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.share.ShareGroups;
import io.tidemark.broker.peer.RetryPolicy;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.replication.objectstore.DamagedObjectException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Commits the saved offsets of the groups that this broker coordinates. Used once, by the thread of its job. */
final class OffsetLoader {
    private static final int MAX_IN_FLIGHT = 64;
    private static final int MAX_NAMED_GROUPS = 10;

    private record PendingCommit(String group, CompletableFuture<Errors> outcome) {}

    private final BackupContext context;
    private final GroupCoordinators groups;
    private final BackupJob job;
    private final Deque<PendingCommit> inFlight = new ArrayDeque<>();

    OffsetLoader(BackupContext context, GroupCoordinators groups, BackupJob job) {
        this.context = context;
        this.groups = groups;
        this.job = job;
    }

    /**
     * Returns the partitions of the offsets topic whose groups have their offsets.
     *
     * @param targets the topics here, by their ids in the point
     */
    StepResult load(RestorePoint point, RestoreStep step, Map<String, TopicImage> targets, ClusterImage image)
            throws IOException {
        TopicImage own = image.topics().topic(Topic.GROUP_METADATA_TOPIC_NAME);
        if (own == null)
            return StepResult.getDefaultInstance();
        IntPredicate isLed = number -> own.partitions().get(number).leader() == context.brokerId();
        IntactBlocks blocks = new IntactBlocks(context.reader(point.getHistory()));
        Map<PartitionId, Long> ends = ends(blocks, point, LogLimits.of(step.getLimitsList()));
        Set<String> damage = blocks.forEach(BlockKind.OFFSETS, point.getOffsetsList(), SavedOffsets.parser(),
                saved -> {
                    TopicImage topic = targets.get(saved.getTopicId());
                    if (topic != null
                            && isLed.test(TopicsImage.partitionOf(saved.getGroup(),
                                    own.partitions().size())))
                        commit(clamped(saved, ends), topic);
                });
        awaitAllBut(0);
        if (!damage.isEmpty() && step.getOnDamage() != RestoreStep.OnDamage.SKIP)
            throw new DamagedObjectException(damage.iterator().next()
                    + " It has offsets of groups. To restore the topics without these, use --skip-damaged.");
        return StepResult.newBuilder().addAllSkippedBlocks(damage)
                .addAllPartitions(IntStream.range(0, own.partitions().size()).filter(isLed)
                        .mapToObj(
                                number -> LeaderReports.of(new TopicIdPartition(own.id(), number, own.name()),
                                        own.partitions().get(number).leaderEpoch()))
                        .toList())
                .build();
    }

    /** Returns the share groups of this broker for which {@link #load} would fail because of their members. */
    StepResult check(RestorePoint point, RestoreStep step) throws IOException {
        Set<String> subscribed = new TreeSet<>();
        new IntactBlocks(context.reader(point.getHistory())).forEach(BlockKind.OFFSETS,
                point.getOffsetsList(),
                SavedOffsets.parser(), saved -> {
                    String topic = step.getNamesBySavedIdMap().get(saved.getTopicId());
                    if (saved.getShare() && topic != null && subscribed.size() < MAX_NAMED_GROUPS
                            && isSubscribed(saved.getGroup(), topic))
                        subscribed.add(saved.getGroup());
                });
        return StepResult.newBuilder().addAllSubscribedGroups(subscribed).build();
    }

    /** Returns false for the group of another broker. */
    private boolean isSubscribed(String group, String topic) throws IOException {
        job.checkCancelled();
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        groups.<Boolean>submit(group,
                (_, step, done) -> done.accept(ShareGroups.isSubscribed(group, topic, step)),
                _ -> false, result::complete);
        return BackupJob.await(result);
    }

    private static Map<PartitionId, Long> ends(IntactBlocks blocks, RestorePoint point, LogLimits limits)
            throws IOException {
        Map<PartitionId, Long> ends = new HashMap<>();
        blocks.forEachLog(point, log -> ends.put(PartitionId.of(log), limits.limitOf(log).getEndOffset()));
        return ends;
    }

    /** A client may commit any offset. One beyond the end would skip the records that are written after the restore. */
    private static SavedOffsets clamped(SavedOffsets saved, Map<PartitionId, Long> ends) {
        SavedOffsets.Builder valid = saved.toBuilder().clearEntries();
        for (SavedOffsets.Entry each : saved.getEntriesList()) {
            Long end = ends.get(new PartitionId(Uuid.fromString(saved.getTopicId()), each.getPartition()));
            if (end != null)
                valid.addEntries(each.toBuilder().setOffset(Math.min(each.getOffset(), end)));
        }
        return valid.build();
    }

    /** A share group takes one change at a time. */
    private void commit(SavedOffsets saved, TopicImage topic) throws IOException {
        if (saved.getEntriesCount() == 0)
            return;
        awaitAllBut(saved.getShare() ? 0 : MAX_IN_FLIGHT - 1);
        CompletableFuture<Errors> outcome = new CompletableFuture<>();
        groups.<Errors>submit(saved.getGroup(), (machine, step, done) -> {
            // After another run has finished the topic, the group may have read on.
            if (!context.image().mirrors().isBeingRestored(topic.id()))
                done.accept(Errors.NONE);
            else if (saved.getShare())
                machine.shares().restoreOffsets(shareRequest(saved, topic),
                        response -> done.accept(errorOf(response)), step);
            else
                machine.offsets().commits().restore(commitRequest(saved, topic),
                        response -> done.accept(errorOf(response)), step);
        }, error -> error, outcome::complete);
        inFlight.add(new PendingCommit(saved.getGroup(), outcome));
    }

    private void awaitAllBut(int count) throws IOException {
        job.checkCancelled();
        while (inFlight.size() > count) {
            PendingCommit oldest = inFlight.remove();
            Errors error = BackupJob.await(oldest.outcome());
            String message = "Failed to restore the offsets of the group " + oldest.group() + ": " + error
                    + ".";
            if (RetryPolicy.isRetriable(error))
                throw new TransientFailure(message);
            if (error != Errors.NONE)
                throw new IOException(message + (error == Errors.NON_EMPTY_GROUP ? " Stop its members." : "")
                        + " To restore the records without any offsets, use --skip-offsets.");
        }
    }

    /** Leaves out the leader epochs: a restored log lacks those whose records are gone, which looks like a truncation. */
    private static OffsetCommitRequestData commitRequest(SavedOffsets saved, TopicImage topic) {
        return new OffsetCommitRequestData().setGroupId(saved.getGroup()).setTopics(List.of(
                new OffsetCommitRequestTopic().setName(topic.name()).setTopicId(topic.id())
                        .setPartitions(saved.getEntriesList().stream()
                                .map(each -> new OffsetCommitRequestPartition()
                                        .setPartitionIndex(each.getPartition())
                                        .setCommittedOffset(each.getOffset())
                                        .setCommittedMetadata(each.getMetadata()))
                                .toList())));
    }

    private static AlterShareGroupOffsetsRequestData shareRequest(SavedOffsets saved, TopicImage topic) {
        AlterShareGroupOffsetsRequestData request = new AlterShareGroupOffsetsRequestData()
                .setGroupId(saved.getGroup());
        request.topics().add(new AlterShareGroupOffsetsRequestTopic().setTopicName(topic.name())
                .setPartitions(saved.getEntriesList().stream()
                        .map(each -> new AlterShareGroupOffsetsRequestPartition()
                                .setPartitionIndex(each.getPartition()).setStartOffset(each.getOffset()))
                        .toList()));
        return request;
    }

    private static Errors errorOf(OffsetCommitResponseData response) {
        return firstError(response.topics().stream().flatMap(each -> each.partitions().stream())
                .map(each -> each.errorCode()));
    }

    private static Errors errorOf(AlterShareGroupOffsetsResponseData response) {
        return firstError(Stream.concat(Stream.of(response.errorCode()),
                response.responses().stream().flatMap(each -> each.partitions().stream())
                        .map(each -> each.errorCode())));
    }

    private static Errors firstError(Stream<Short> codes) {
        return codes.map(Errors::forCode).filter(each -> each != Errors.NONE).findFirst().orElse(Errors.NONE);
    }
}
