package io.tidemark.replication.mutation;

import io.tidemark.replication.directory.CreationCrashWorld;
import io.tidemark.replication.log.CleanStartCrashWorld;
import io.tidemark.replication.log.DeletionCrashWorld;
import io.tidemark.replication.log.LogSeedRunners;
import io.tidemark.sim.mutation.Mutation;
import java.util.List;
import java.util.stream.Stream;

/** Bugs that the simulations of logs must detect. */
final class LogMutations {
    private static final String LOG = "io.tidemark.replication.log.";
    private static final String DIRECTORY = "io.tidemark.replication.directory.";
    private static final String COMPACTION = "io.tidemark.replication.compaction.";

    private static final List<Mutation> OF_CREATION = List.of(
            new Mutation("a flush does not sync the creation", CreationCrashWorld.class, 0,
                    LOG + "LogFlush",
                    "changes.creation().sync();", ""),
            new Mutation("a truncation does not sync the creation", CreationCrashWorld.class, 71,
                    LOG + "UnsyncedChanges",
                    "creation.sync();", ""),
            new Mutation("a log start offset is checkpointed before the creation is synced",
                    CreationCrashWorld.class, 12,
                    DIRECTORY + "LogCheckpoints",
                    "log.logStartOffset() > 0", "false"),
            new Mutation("a start takes the creation of a killed process for synced",
                    CreationCrashWorld.class, 15,
                    DIRECTORY + "LogDirectoryLoader",
                    "checkpointedOffsets.mayBeOfNewLog()", "false"),
            new Mutation("a clean stop does not sync the creation of a retired log", CreationCrashWorld.class,
                    27,
                    DIRECTORY + "LogDirectoryLoader",
                    "syncCreation(each.getValue());", ""),
            new Mutation("records without a topic id get the present one", CreationCrashWorld.class, 9,
                    DIRECTORY + "TornLogs",
                    " || !PartitionMetadata.isReadable(disk, log)", ""),
            new Mutation("a new log that a power failure has taken counts as lost", CreationCrashWorld.class,
                    14,
                    DIRECTORY + "PreviousRun",
                    "!hasAllWrites()", "false"));

    private static final List<Mutation> OF_RECOVERY = List.of(
            new Mutation("a flush omits a segment that was closed at the recovery point",
                    LogSeedRunners.Crashes.class, 272, LOG + "LogFlushing",
                    "segments.get(i + 1).baseOffset() < offsets.recoveryPoint())",
                    "segments.get(i + 1).baseOffset() <= offsets.recoveryPoint())"),
            new Mutation("recovery begins after the segment that ends at the recovery point",
                    LogSeedRunners.Crashes.class, 571, LOG + "LogRecovery",
                    "checkpointedOffsets.recoveryPoint() - 1", "checkpointedOffsets.recoveryPoint()"),
            new Mutation("recovery takes a follower's first gap for damage",
                    LogSeedRunners.CompactedFollower.class, 3,
                    LOG + "LogAppender", "if (batch.baseOffset() > nextOffset)", "if (false)"),
            new Mutation("a flush of many segments syncs none of them", LogSeedRunners.Crashes.class, 1,
                    LOG + "LogFlush", "disk.syncFileSystem(path)", "true"),
            new Mutation("a flush ends with its first slice", LogSeedRunners.Crashes.class, 6,
                    LOG + "LogFlush", "return false;", "return true;"),
            new Mutation("a flush does not sync its snapshots", LogSeedRunners.Crashes.class, 2,
                    LOG + "LogFlush", "unsynced.add(fileOf(each).temporary())", "{}"),
            new Mutation("a flush does not sync the snapshots of a recovery", LogSeedRunners.Crashes.class,
                    34,
                    LOG + "LogFlushing", "if (i + 1 < segments.count()) //", "if (false) //"),
            new Mutation("a truncation is not synced", LogSeedRunners.Crashes.class, 41,
                    LOG + "LogTruncation",
                    "        segment.openLog(true).file().force();\n", ""),
            new Mutation("the recovery point covers what was appended during the flush",
                    LogSeedRunners.Crashes.class, 3, LOG + "LogFlushing",
                    "offsets.advanceRecoveryPoint(flush.upTo());",
                    "offsets.advanceRecoveryPoint(offsets.logEndOffset());"));

    private static final List<Mutation> OF_RETENTION = List.of(
            new Mutation("retention looks at the oldest record of a segment", LogSeedRunners.Crashes.class,
                    42,
                    LOG + "LogRetention", "segment.timestamps().newestMs()",
                    "segment.timestamps().oldestMs()"),
            new Mutation("retention.bytes removes one segment too many", LogSeedRunners.Crashes.class, 19,
                    LOG + "LogRetention", "excess >= segments.get(n).size()", "excess > 0"),
            new Mutation("retention removes records that are not replicated", LogSeedRunners.Crashes.class,
                    45,
                    LOG + "LogRetention", "Math.min(offsets.highWatermark(), durableUpTo())",
                    "durableUpTo()"),
            new Mutation("the renames of removed segments are not synced",
                    LogSeedRunners.Crashes.class, 32, LOG + "SegmentDeletion",
                    "disk.syncDirectory(files.directory());\n        for (long", "for (long"),
            new Mutation("a clean start deletes removed segments in any order", CleanStartCrashWorld.class,
                    0, LOG + "ClosedLogState", "new SegmentDeletion(files, removed, firstKept).mark();",
                    ""),
            new Mutation("recovery leaves a gap among removed segments", DeletionCrashWorld.class, 13,
                    LOG + "LogRecovery", "SegmentDeletion.recover(files, names, logs)", "false"));

    private static final List<Mutation> OF_COMPACTION = List.of(
            new Mutation("tombstones are removed with the first compaction", LogSeedRunners.Compaction.class,
                    0,
                    COMPACTION + "CompactionRecordFilter",
                    "areTombstonesDue = horizonMs != RecordBatch.NO_TIMESTAMP && nowMs >= horizonMs;",
                    "areTombstonesDue = nowMs >= horizonMs;"),
            new Mutation("an aborted record replaces the committed one of its key",
                    LogSeedRunners.Compaction.class,
                    0, COMPACTION + "KeyScan", "} else if (!metadata.isAborted(batch)) {", "} else {"),
            new Mutation("the batch for which the key table has no room counts as scanned",
                    LogSeedRunners.Compaction.class, 3, COMPACTION + "KeyScan",
                    "endOffset = batch.baseOffset();",
                    "endOffset = batch.nextOffset();"));

    static final List<Mutation> ALL = Stream
            .of(OF_CREATION, OF_RECOVERY, OF_RETENTION, OF_COMPACTION, JournalMutations.ALL)
            .flatMap(List::stream).toList();

    private LogMutations() {}
}
