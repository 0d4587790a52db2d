package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.BackupContext;
import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.LeaderReports;
import io.tidemark.broker.backup.job.LedPartition;
import io.tidemark.broker.backup.job.PointStep;
import io.tidemark.broker.backup.job.TransientFailure;
import io.tidemark.broker.backup.store.BlockAddress;
import io.tidemark.broker.backup.store.BlockKind;
import io.tidemark.broker.backup.store.BlockWriter;
import io.tidemark.broker.backup.store.SavedOffsets;
import io.tidemark.broker.coordinator.CoordinatorRuntime;
import io.tidemark.broker.transaction.state.StoredTransaction;
import io.tidemark.broker.transaction.state.TransactionState;
import io.tidemark.broker.transaction.state.TransactionsState;
import io.tidemark.common.id.Era;
import io.tidemark.common.id.RegistryTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.port.Clock;
import io.tidemark.replication.log.LogPin;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/**
 * This broker's part of one cut. It notes what it leads, in the order of its methods; whether that was all, and still
 * current, the coordinator checks afterwards. Used by one thread.
 */
final class LocalCut {
    /** How long retention and compaction wait for the upload of a cut. */
    private static final long MAX_PIN_MS = 600_000;
    private static final int MARKER_POLL_MS = 2;
    private static final int LOG_POLL_MS = 10;

    /** How long a cut waits for the logs of new and undeleted topics. */
    private static final int MAX_OPENING_MS = 30_000;

    private final BackupContext context;
    private final CutSources sources;
    private final PointStep attempt;
    private final ClusterImage prepared;
    private Set<Uuid> topics;
    private final long unpinAtMs;
    private final List<PinnedLog> logs = new ArrayList<>();
    private final List<SavedOffsets> shareOffsets;
    private OffsetSnapshot offsets;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    /** Does all that may be slow before commits are paused. No transaction changes a share group's offsets. */
    LocalCut(BackupContext context, CutSources sources, PointStep attempt, BackupJob job) throws IOException {
        this.context = context;
        this.sources = sources;
        this.attempt = attempt;
        prepared = context.image();
        topics = TopicScope.savedIds(prepared, attempt.getExcludedTopics());
        unpinAtMs = context.clock().monotonicMs() + MAX_PIN_MS;
        offsets = OffsetSnapshot.take(job, sources.groups(), context);
        // A deleted topic may be back before the ends are noted.
        shareOffsets = offsets.readShareOffsets(job, sources.shares(),
                Stream.concat(topics.stream(), prepared.deletions().keptById().keySet().stream())
                        .collect(Collectors.toSet()));
        awaitDecidedCommits(job); // one that hangs must not make the others wait
    }

    boolean isOf(PointStep step) {
        return step.getAttempt() == attempt.getAttempt();
    }

    /** Returns once each transaction of these coordinators has all its commit markers, or none. */
    void pauseCommits(BackupJob job) throws IOException {
        CutSources.<Boolean>query(job,
                done -> sources.commits().pause(attempt.getAttempt(), attempt.getMaxPauseMs(), done));
        awaitDecidedCommits(job);
    }

    private void awaitDecidedCommits(BackupJob job) throws IOException {
        long deadlineMs = context.clock().monotonicMs() + attempt.getMaxPauseMs();
        for (Set<StoredTransaction> left = decidedCommits(job); !left.isEmpty(); left
                .retainAll(decidedCommits(job))) {
            if (context.clock().monotonicMs() > deadlineMs)
                throw new TransientFailure("A commit has not reached all its partitions within "
                        + "backup.commit.pause.max.ms: check 'tidemark cluster status'.");
            job.pause(MARKER_POLL_MS);
        }
    }

    private Set<StoredTransaction> decidedCommits(BackupJob job) throws IOException {
        return CutSources.<TransactionsState>query(job, sources.commits()::states).stream()
                .flatMap(each -> each.open().values().stream())
                .filter(each -> each.state() == TransactionState.PREPARE_COMMIT)
                .collect(Collectors.toCollection(HashSet::new));
    }

    void noteOffsets(BackupJob job) throws IOException {
        Set<LedPartition> withShareOffsets = Set.copyOf(offsets.partitions());
        offsets = OffsetSnapshot.take(job, sources.groups(), context);
        if (!withShareOffsets.equals(Set.copyOf(offsets.partitions())))
            throw new TransientFailure("A group coordinator has moved.");
    }

    void noteEnds(BackupJob job, KnownCopies copies, long metadataEndOffset) throws IOException {
        ClusterImage image = context.awaitImage(job, "the topics of the restore point",
                each -> each.endOffset() >= metadataEndOffset);
        topics = TopicScope.savedIds(image, attempt.getExcludedTopics());
        // Its offsets may have arrived after they were noted.
        if (topics.stream().anyMatch(prepared.mirrors()::isBeingRestored))
            throw new TransientFailure("A topic was restored during the restore point.");
        pin(job, copies, id -> !id.topic().equals(RegistryTopic.NAME));
        pinOpeningLogs(job, copies, image);
    }

    private void pinOpeningLogs(BackupJob job, KnownCopies copies, ClusterImage image) throws IOException {
        long deadlineMs = context.clock().monotonicMs() + MAX_OPENING_MS;
        for (Set<TopicIdPartition> left = openingLogs(image); !left.isEmpty(); left = openingLogs(image)) {
            if (context.clock().monotonicMs() > deadlineMs)
                throw new TransientFailure(
                        "The new or undeleted partition " + left.iterator().next().topicPartition()
                                + " is not ready: check 'tidemark cluster status'.");
            job.pause(LOG_POLL_MS);
            pin(job, copies, left::contains);
        }
    }

    /** Returns the partitions of an image that were not ready to be noted, and are worth waiting for. */
    private Set<TopicIdPartition> openingLogs(ClusterImage image) {
        Set<TopicIdPartition> noted = logs.stream().map(each -> each.mark().id()).collect(Collectors.toSet());
        return image.topics().all().stream()
                .filter(topic -> topics.contains(topic.id()) && !topic.name().equals(RegistryTopic.NAME))
                .flatMap(topic -> IntStream.range(0, topic.partitions().size())
                        .filter(number -> mayBeOpening(topic, number))
                        .mapToObj(number -> new TopicIdPartition(topic.id(), number, topic.name())))
                .filter(each -> !noted.contains(each)).collect(Collectors.toSet());
    }

    /** Whether this broker still leads a partition, as its first leader or after an undelete. */
    private boolean mayBeOpening(TopicImage topic, int number) {
        ClusterImage image = context.image();
        PartitionImage now = image.topics().partition(topic.id(), number);
        int epoch = topic.partitions().get(number).leaderEpoch();
        return now != null && now.leader() == context.brokerId() && now.leaderEpoch() == epoch
                && (epoch == Era.firstEpoch(Era.of(epoch)) || !image.deletions().of(topic.id()).isEmpty());
    }

    /** Returns the partitions that were noted. Schemas come last, so that each record of the point finds its own. */
    List<LedPartition> resumeCommits(BackupJob job, KnownCopies copies) throws IOException {
        List<CoordinatorRuntime.EpochResult<Boolean>> pauses = CutSources.query(job,
                done -> sources.commits().resume(attempt.getAttempt(), done));
        if (!pauses.stream().allMatch(CoordinatorRuntime.EpochResult::value))
            throw new TransientFailure(
                    "The cut has taken longer than backup.commit.pause.max.ms, or a transaction coordinator has moved.");
        pin(job, copies, id -> id.topic().equals(RegistryTopic.NAME));
        List<LedPartition> noted = new ArrayList<>(offsets.partitions());
        pauses.forEach(each -> noted.add(LeaderReports.of(each.partition(), each.leaderEpoch())));
        logs.forEach(each -> noted.add(LeaderReports.of(each.mark().id(), each.mark().leaderEpoch())));
        return noted;
    }

    /** An undeleted log is not ready while it lacks markers that the other partitions of their transactions have. */
    private void pin(BackupJob job, KnownCopies copies, Predicate<TopicIdPartition> isDue)
            throws IOException {
        BooleanSupplier isHeld = heldUntil(isClosed, context.clock(), unpinAtMs);
        logs.addAll(job.<List<PinnedLog>>call(done -> context.broker().replicas().collect(shard -> shard
                .partitions().stream()
                .filter(each -> each.isLeader() && isDue.test(each.id())
                        && topics.contains(each.id().topicId())
                        && sources.interrupted().areReplicated(shard, each))
                .flatMap(
                        each -> PinnedLog.of(each, new LogPin(copies.tailOffset(each.id()), isHeld)).stream())
                .toList(), done)));
    }

    /** Static, since a log may keep its pin for long, and must not keep the cut with it. */
    private static BooleanSupplier heldUntil(AtomicBoolean isClosed, Clock clock, long deadlineMs) {
        return () -> !isClosed.get() && clock.monotonicMs() < deadlineMs;
    }

    List<PinnedLog> logs() {
        return logs;
    }

    List<BlockAddress> writeOffsets(BlockWriter writer) throws IOException {
        List<BlockAddress> blocks = new ArrayList<>(offsets.write(writer, topics));
        blocks.addAll(writer.packAll(BlockKind.OFFSETS, shareOffsets.stream()
                .filter(each -> topics.contains(Uuid.fromString(each.getTopicId()))).iterator()));
        return blocks;
    }

    /** Lets commits, retention and compaction go on. */
    void close() {
        isClosed.set(true);
        sources.commits().resume(attempt.getAttempt(), (_, _) -> {});
    }
}
