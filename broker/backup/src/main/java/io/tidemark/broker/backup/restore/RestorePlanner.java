package io.tidemark.broker.backup.restore;

import io.tidemark.broker.access.TopicReaders;
import io.tidemark.broker.backup.job.BackupContext;
import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.LogGap;
import io.tidemark.broker.backup.job.StepResult;
import io.tidemark.broker.backup.store.BlockKind;
import io.tidemark.broker.backup.store.BlockReader;
import io.tidemark.broker.backup.store.LogExtent;
import io.tidemark.broker.backup.store.PartitionId;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.SavedLog;
import io.tidemark.broker.backup.store.SavedRange;
import io.tidemark.broker.backup.store.SavedTopic;
import io.tidemark.broker.backup.store.TransferWindow;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.LostObject;
import io.tidemark.common.status.RestoreArguments;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;

/** Makes the plan of a restore, and checks all that can be checked before anything changes. */
record RestorePlanner(BackupContext context, RestoreArguments arguments, RestoreOutcome outcome,
        BackupJob job) {
    RestorePlan plan(ClusterImage image) throws IOException {
        RestoreSource source = new RestoreSource(context.catalog(), image, arguments);
        RestorePoint point = source.point();
        BlockReader blocks = context.reader(point.getHistory());
        RestorePlan plan = RestorePlan.of(blocks, point, arguments, image);
        if (plan.topics().isEmpty())
            outcome.addDefects(List.of("The restore point " + PointName.of(point)
                    + " has no topics. 'tidemark backup list' shows the others; choose one with --point or --history."));
        requireNoNewReaders(plan, image);
        outcome.addDefects(plan.ignoredOptions(arguments));
        outcome.addEarlierGaps(plan, image);
        plan = outcome.withoutLostTopics(plan);
        if (arguments.hasUntilMs()) {
            Optional<RestorePoint> earlier = source.before(point);
            if (earlier.isPresent())
                plan = withoutDeletedTopics(plan, blocks, earlier.get());
            if (!plan.unfinished().isEmpty())
                plan = limitInTime(plan, blocks, earlier);
        }
        plan = applyRetention(plan, blocks);
        if (arguments.getDryRun())
            forecastDamage(plan, blocks, image);
        return plan;
    }

    private void requireNoNewReaders(RestorePlan plan, ClusterImage image) throws IOException {
        List<PlannedTopic> opened = plan.unfinished().stream()
                .filter(each -> !each.name().equals(each.savedName()) && TopicReaders
                        .areAddedByRenaming(each.savedName(), each.name(), image, context.broker().config()))
                .toList();
        if (!opened.isEmpty())
            throw new IOException("The ACLs would let somebody read " + RestorePlan.namesOf(opened)
                    + " who may not read the original: choose another name with --as, or first give both names"
                    + " the same ACLs for Read.");
    }

    private void forecastDamage(RestorePlan plan, BlockReader blocks, ClusterImage image) throws IOException {
        Set<String> lost = image.backup().getLostObjectsList().stream().map(LostObject::getName)
                .collect(Collectors.toSet());
        if (!lost.isEmpty())
            outcome.addExpectedGaps(
                    new DamageForecast(new IntactBlocks(blocks), lost, context.newDownloads(job), job)
                            .gapsOf(plan),
                    arguments.getSkipDamaged());
    }

    /** The point lacks a topic that was deleted after the previous one, or has a new topic with its name. */
    private RestorePlan withoutDeletedTopics(RestorePlan plan, BlockReader blocks, RestorePoint earlier)
            throws IOException {
        TopicChoice choice = new TopicChoice(arguments);
        Set<String> kept = blocks.topicsOf(plan.point()).stream().map(SavedTopic::getId)
                .collect(Collectors.toSet());
        List<String> deleted = new ArrayList<>();
        Set<String> namesHere = new HashSet<>();
        new IntactBlocks(blocks).forEach(BlockKind.TOPICS, earlier.getTopicsList(), SavedTopic.parser(),
                each -> {
                    if (choice.takes(each.getName()) && !kept.contains(each.getId())) {
                        deleted.add(each.getName());
                        namesHere.add(choice.nameHere(each.getName()));
                    }
                });
        return deleted.isEmpty() ? plan
                : outcome.leaveOut(plan,
                        plan.topics().stream().filter(each -> namesHere.contains(each.name())).toList(),
                        "--until leaves out the topics that were deleted between the two points: "
                                + RestorePlan.listOf(deleted) + ". Restore them with --point "
                                + PointName.of(earlier) + " instead.");
    }

    private RestorePlan limitInTime(RestorePlan plan, BlockReader blocks, Optional<RestorePoint> earlier)
            throws IOException {
        job.enter("Searching the records for the time", 0);
        TimeCut cut = new TimeCut(
                new LogScan(new IntactBlocks(blocks), context.newDownloads(job), arguments.getSkipDamaged(),
                        job),
                arguments.getUntilMs());
        RestorePlan limited = cut.apply(plan,
                earlier.isPresent() ? Optional.of(new SavedRanges(blocks, earlier.get())) : Optional.empty());
        cut.warnings(limited).forEach(outcome::warn);
        return limited;
    }

    /** A topic whose records would expire is refused, and does not hold up the others. */
    private RestorePlan applyRetention(RestorePlan plan, BlockReader blocks) throws IOException {
        long nowMs = context.clock().wallMs();
        RetentionForecast forecast = new RetentionForecast(plan, blocks,
                context.broker().images().settings().of(""), nowMs);
        if (arguments.getKeepExpiring()) {
            if (!forecast.losingAny().isEmpty())
                outcome.warn("The records of " + RestorePlan.namesOf(forecast.losingAny())
                        + " are kept with retention.ms=-1. Set a retention again with 'tidemark configs set'.");
            return plan.keeping(forecast.losingAny());
        }
        List<PlannedTopic> refused = arguments.getAllowExpiry() ? List.of() : forecast.losingMost();
        if (refused.isEmpty()) {
            forecast.warning().ifPresent(outcome::warn);
            return plan;
        }
        if (refused.size() == plan.topics().size())
            throw new IOException(RetentionForecast.refusal(refused));
        return applyRetention(outcome.leaveOut(plan, refused, RetentionForecast.refusal(refused)
                + " They are left out: repeat the command with one of these options and --point "
                + PointName.of(plan.point()) + "."), blocks);
    }

    /**
     * Finds the gaps that the objects known as lost would leave in a restore. It reads these objects again, since they
     * may have been put back. Used by the thread of its job.
     */
    record DamageForecast(IntactBlocks blocks, Set<String> lostObjects, TransferWindow downloads,
            BackupJob job) {
        StepResult gapsOf(RestorePlan plan) throws IOException {
            Map<Uuid, PlannedTopic> topics = plan.unfinished().stream()
                    .collect(Collectors.toMap(PlannedTopic::savedId, each -> each));
            LogGaps gaps = new LogGaps();
            blocks.forEachLog(plan.point(), log -> {
                PlannedTopic topic = topics.get(PartitionId.of(log).topicId());
                if (topic != null && log.getPartition() < topic.partitions().size())
                    probe(topic, log, gaps);
            });
            downloads.drain();
            return gaps.toResult().build();
        }

        private void probe(PlannedTopic topic, SavedLog log, LogGaps gaps) throws IOException {
            job.checkCancelled();
            SavedRange range = topic.partitions().get(log.getPartition());
            blocks.download(log, downloads, new IntactBlocks.ExtentSink() {
                @Override
                public boolean wants(LogExtent extent) {
                    return extent.getBaseOffset() < range.endOffset()
                            && (extent.getLayout() == LogExtent.Layout.PAGE
                                    || lostObjects.contains(blocks.blocks().objectOf(extent.getBlock())));
                }

                @Override
                public void accept(LogExtent extent, ByteBuffer batches) throws IOException {
                    job.checkCancelled();
                }

                @Override
                public void lose(LogExtent extent, String cause) {
                    gaps.add(LogGap.newBuilder().setTopic(topic.name()).setPartition(log.getPartition())
                            .setBaseOffset(extent.getBaseOffset())
                            .setEndOffset(Math.min(extent.getEndOffset(), range.endOffset()))
                            .setObjectCount(1)
                            .setCause(cause).build());
                }
            });
        }
    }
}
