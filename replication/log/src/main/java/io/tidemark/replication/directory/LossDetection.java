package io.tidemark.replication.directory;

import io.tidemark.replication.log.LogRecovery;
import io.tidemark.replication.log.LogRecovery.CheckpointedOffsets;
import io.tidemark.replication.log.PartitionLog;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the logs that a start has found with what the directories had recorded of them, and adds those that lack
 * records to the {@link LostLogs} and the {@link RecordLosses}. Runs before any checkpoint is written again. Stateless.
 */
final class LossDetection {
    private static final Logger LOG = LoggerFactory.getLogger(LossDetection.class);

    /** The maximal number of partitions in a log message. */
    private static final int MAX_NAMED = 20;

    private LossDetection() {}

    /**
     * Checks a log that was opened. A power failure may take everything above the durable offset, and the controllers
     * expect that; any other stop must leave all that was stored.
     */
    static void checkOpened(LogDirectory directory, TopicPartition partition, PartitionLog log,
            LogRecovery recovery) {
        CheckpointedOffsets recorded = directory.previousRun().checkpointedOffsets(partition);
        boolean isClean = directory.wasCleanlyStopped();
        long committed = directory.previousRun().hasAllWrites() ? recorded.highWatermark() : 0;
        long expected = Math.max(committed, recovery.durableOffset());
        long end = log.logEndOffset();
        if (end < committed && (isClean || end == log.logStartOffset()))
            directory.lost().addMissing(partition, expected);
        else if (end < expected)
            directory.lost().addShortened(partition, expected);
        else if (recovery.hasCutWrittenBatches())
            directory.lost().addShortened(partition, LostLogs.UNKNOWN_END);
    }

    /** Checks the logs that are not in their directory, which may have been moved to another, and logs all losses. */
    static void checkAll(Collection<LogDirectory> directories) {
        for (LogDirectory directory : directories) {
            Map<TopicPartition, CheckpointedOffsets> missing = directory.previousRun().takeMissing();
            missing.forEach((partition, recorded) -> {
                long expected = Math.max(recorded.highWatermark(), recorded.recoveryPoint());
                // After a crash the checkpoints lag, so a log that they show as empty may have had records.
                if (expected > 0
                        || (!directory.wasCleanlyStopped() && endOffset(directories, partition).isEmpty()))
                    directory.lost().addMissing(partition, expected);
            });
            directory.lost().losses().entrySet().removeIf(
                    each -> each.getValue().isUndoneAt(endOffset(directories, each.getKey()).orElse(0)));
            report(directory);
            for (TopicPartition each : directory.lost().partitions())
                directory.losses().addPending(each, RecordLoss.Cause.FILES,
                        endOffset(directories, each).orElse(0),
                        missing.getOrDefault(each, directory.previousRun().checkpointedOffsets(each))
                                .highWatermark());
            if (!directory.previousRun().hasAllWrites())
                suspectAll(directory);
        }
    }

    /** The checkpoints lag, so even a log that reaches its high watermark may have lost acknowledged records. */
    private static void suspectAll(LogDirectory directory) {
        directory.logs().forEach((partition, log) -> directory.losses().addPending(partition,
                RecordLoss.Cause.POWER_FAILURE, log.logEndOffset(),
                directory.previousRun().checkpointedOffsets(partition).highWatermark()));
    }

    /** The greatest end offset among a partition's logs; empty if it has none. */
    private static OptionalLong endOffset(Collection<LogDirectory> directories, TopicPartition partition) {
        return directories.stream().map(each -> each.logs().get(partition)).filter(Objects::nonNull)
                .mapToLong(PartitionLog::logEndOffset).max();
    }

    private static void report(LogDirectory directory) {
        Collection<TopicPartition> lost = directory.lost().partitions();
        if (lost.isEmpty())
            return;
        String first = lost.stream().limit(MAX_NAMED).map(TopicPartition::toString).sorted()
                .collect(Collectors.joining(", "));
        LOG.error(
                "Records are missing from {} since it was last used: {} ({} in all). Files were deleted"
                        + " or are damaged",
                directory.path(), first, lost.size());
    }
}
