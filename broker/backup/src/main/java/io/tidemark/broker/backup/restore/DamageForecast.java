package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.LogGap;
import io.tidemark.broker.backup.job.StepResult;
import io.tidemark.broker.backup.store.LogExtent;
import io.tidemark.broker.backup.store.PartitionId;
import io.tidemark.broker.backup.store.SavedLog;
import io.tidemark.broker.backup.store.SavedRange;
import io.tidemark.broker.backup.store.TransferWindow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;

/**
 * Finds the gaps that the objects known as lost would leave in a restore. It reads these objects again, since they may
 * have been put back. Used by the thread of its job.
 */
record DamageForecast(IntactBlocks blocks, Set<String> lostObjects, TransferWindow downloads, BackupJob job) {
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
                        .setEndOffset(Math.min(extent.getEndOffset(), range.endOffset())).setObjectCount(1)
                        .setCause(cause).build());
            }
        });
    }
}
