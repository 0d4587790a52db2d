package io.tidemark.replication.mutation;

import io.tidemark.replication.log.JournalCrashWorld;
import io.tidemark.sim.mutation.Mutation;
import java.util.List;

/** Bugs of the tails and the journal that lose or revive a record. */
final class JournalMutations {
    private static final String JOURNAL = "io.tidemark.replication.journal.";
    private static final String LOG = "io.tidemark.replication.log.";

    static final List<Mutation> ALL = List.of(
            of("records that are only written count as durable", 0, LOG + "TailCommits",
                    "offsets().advanceStoredOffset(upTo)", "offsets().advanceDurableOffset(upTo)"),
            of("a log that opts out counts records that are only in memory", 3, LOG + "PartitionLog",
                    "isSynced() ? offsets.durableOffset() : offsets.storedOffset()",
                    "isSynced() ? offsets.durableOffset() : offsets.logEndOffset()"),
            of("a high watermark is checkpointed before its records are safe", 383, LOG + "PartitionLog",
                    "Math.min(offset, highWatermark())", "highWatermark()"),
            of("a truncation leaves its log's entries valid", 1, JOURNAL + "LogTail",
                    "if (journaled.contains(path))", "if (false)"),
            of("entries are revoked before their segment is synced", 207, JOURNAL + "LogTail",
                    "writer.forceIfThere(file.path());", ""),
            of("a new log gets the entries of an earlier one", 6, JOURNAL + "ReplayRules",
                    "GenerationMarker.isSet(disk, Objects.requireNonNull(file.getParent()), target.generation)",
                    "true"),
            of("a replay trusts the length of a file", 1, JOURNAL + "ReplayRules",
                    "entry.position() <= size;",
                    "entry.position() <= size && entry.position() + entry.bytes().remaining() > size;"),
            of("a replay writes beyond bytes that were never synced", 7, JOURNAL + "ReplayRules",
                    "entry.position() <= size;", "size >= 0;"),
            of("the journal is emptied before the replay is synced", 1, JOURNAL + "JournalReplay",
                    "fileOf(name).force();", "fileOf(name);"),
            of("a commit counts before the blocks that it syncs in place", 5, JOURNAL + "CommitRounds",
                    "if (parts.decrementAndGet() > 0)", "if (parts.getAndSet(0) == 0)"),
            of("a commit counts before earlier segments are synced", 391, LOG + "TailCommits",
                    "LogFlush.forceIfThere(disk, each);", "each.getParent();"),
            of("a segment is journaled before its name is synced", 2, JOURNAL + "LogTail",
                    "disk.syncDirectory(directory);", ""),
            of("a segment is written before the one that precedes it", 539, JOURNAL + "LogTail",
                    "if (each.equals(file))", "if (true)"),
            of("a frame counts before it is synced", 1, JOURNAL + "JournalFile",
                    "header.positionOf(section) + offset);",
                    "header.positionOf(section) + offset); if (true) return;"),
            of("a checkpoint frees entries whose segment is not synced", 4, JOURNAL + "Journal",
                    "writer.forceIfThere(journaled.path());", ""),
            of("a section is recycled while the header still needs it", 2, JOURNAL + "Journal",
                    "opened().startAt(firstKeptSequence)", "opened()"),
            of("the journal is used before the directory is marked", 0, JOURNAL + "Journal",
                    "writer.markJournal(true);", "writer.markJournal(false);"),
            of("a failed sync is tried again", 50, JOURNAL + "DirectoryWriter",
                    "run(file::force);", "try { file.force(); } catch (IOException e) { file.force(); }"),
            of("the pages of a failed sync stay in the cache", 301, JOURNAL + "DirectoryWriter",
                    "file.evict(0, TailLimits.ceilToBlock(file.size()));", "file.size();"));

    private JournalMutations() {}

    private static Mutation of(String claim, int knownSeed, String type, String original,
            String replacement) {
        return new Mutation(claim, JournalCrashWorld.class, knownSeed, type, original, replacement);
    }
}
