package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.DeletedTopicFailure;
import io.tidemark.broker.backup.store.BlockReader;
import io.tidemark.broker.backup.store.BlockWriter;
import io.tidemark.broker.backup.store.LogExtent;
import io.tidemark.broker.backup.store.SavedLog;
import io.tidemark.replication.objectstore.DamagedObjectException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores what earlier copies of logs lack. It downloads no records: where it merges or moves them, it reads them from
 * the log again. Used by one thread.
 *
 * @param objectBytes the size of a full object; half of it is enough to seal an extent
 */
record LogUploader(BlockReader reader, BlockWriter writer, int objectBytes) {
    /** So many packed extents that were merged equally often become one, like the digits of a counter. */
    static final int MERGE_WIDTH = 8;

    /** A pack is given up once less than this part of it is needed. */
    private static final int SPARSE_ONE_IN = 4;

    private static final Logger LOG = LoggerFactory.getLogger(LogUploader.class);

    /**
     * Stores the records that fill objects of their own.
     *
     * @param stored gets each longer copy once it is in the store
     */
    void copyBulk(CopiedLog log, SavedLog earlier, Consumer<SavedLog> stored) throws IOException {
        ExtentChain chain = inherit(log, earlier);
        sealAll(log, chain, stored);
        report(chain.toLog(log.mark()), stored);
    }

    /** Stores all logs up to their ends, and returns their copies. Those of deleted topics may be absent. */
    List<SavedLog> copyRest(List<CopiedLog> logs, Function<CopiedLog, SavedLog> earlier) throws IOException {
        Map<Long, Long> neededBytes = bytesByPack(logs.stream().map(earlier).toList());
        Predicate<LogExtent> isInSparsePack = extent -> SPARSE_ONE_IN
                * neededBytes.getOrDefault(extent.getBlock().getObject(), 0L) < extent.getPackBytes();
        List<SavedLog> copies = new ArrayList<>();
        for (CopiedLog log : logs) {
            try {
                copies.add(copyRestOf(log, earlier.apply(log), isInSparsePack));
            } catch (DeletedTopicFailure e) {
                LOG.debug("Leaving {} out of the restore point: {}", log.mark().id(), e.getMessage());
            }
        }
        writer.flush();
        Map<Long, Long> packBytes = bytesByPack(copies);
        return copies.stream().map(each -> withPackSizes(each, packBytes)).toList();
    }

    private SavedLog copyRestOf(CopiedLog log, SavedLog earlier, Predicate<LogExtent> isInSparsePack)
            throws IOException {
        ExtentChain chain = inherit(log, earlier);
        int merges = removeRewritten(chain.tail(), chain.endOffset() < log.mark().endOffset(),
                isInSparsePack);
        BatchRun rest = sealAll(log, chain, _ -> {});
        if (rest.bytes() > 0)
            chain.pack(rest, merges, writer);
        return chain.toLog(log.mark());
    }

    /** Returns what is still valid of an earlier copy, and worth keeping. */
    private ExtentChain inherit(CopiedLog log, SavedLog earlier) throws IOException {
        CopiedLog.LogMark mark = log.mark();
        if (earlier.getExtentsCount() == 0 || earlier.getEndOffset() <= mark.startOffset())
            return new ExtentChain(mark.startOffset());
        if (!isPrefix(earlier, log)) {
            LOG.warn("Backing up {} from its start: its log does not continue the last copy",
                    mark.id().topicPartition());
            return new ExtentChain(mark.startOffset());
        }
        // A new leader may have records that the former one had deleted already.
        ExtentChain chain = new ExtentChain(Math.max(mark.startOffset(), earlier.getStartOffset()));
        try {
            chain.inherit(earlier.getExtentsList(), reader);
        } catch (DamagedObjectException e) {
            LOG.warn("Backing up {} from its start. {}", mark.id().topicPartition(), e.getMessage());
            chain.clear();
        }
        if (isBloated(chain.bytes(), mark))
            chain.clear();
        return chain;
    }

    private static boolean isPrefix(SavedLog earlier, CopiedLog log) throws IOException {
        int lastEpoch = earlier.getExtentsList().getLast().getLastEpoch();
        return earlier.getEndOffset() <= log.mark().endOffset()
                && (earlier.getLeaderEpoch() == log.mark().leaderEpoch()
                        || (lastEpoch >= 0 && log.continues(lastEpoch, earlier.getEndOffset())));
    }

    /** Returns whether compaction has removed most of what a copy has. */
    static boolean isBloated(long copyBytes, CopiedLog.LogMark mark) {
        return copyBytes > 2 * mark.bytes();
    }

    /** Removes the extents that are to be stored again with the new records, and returns the merges of the result. */
    private static int removeRewritten(List<LogExtent> tail, boolean hasNewRecords,
            Predicate<LogExtent> isInSparsePack) {
        int kept = (int) tail.stream().takeWhile(isInSparsePack.negate()).count();
        if (kept == tail.size() && !hasNewRecords)
            return 0;
        int merges = kept < tail.size() ? tail.get(kept).getMerges() : 0;
        for (; kept >= MERGE_WIDTH - 1 && tail.get(kept - MERGE_WIDTH + 1).getMerges() <= merges; merges++)
            kept -= MERGE_WIDTH - 1;
        tail.subList(kept, tail.size()).clear();
        return merges;
    }

    /** Extends a chain by sealed extents, and returns the batches at the log's end that are too few for another. */
    private BatchRun sealAll(CopiedLog log, ExtentChain chain, Consumer<SavedLog> stored) throws IOException {
        boolean hasInherited = true;
        while (true) {
            hasInherited &= !chain.isEmpty();
            BatchRun run = BatchRun.read(log, chain.endOffset(), objectBytes);
            if (run.hasGaps() && hasInherited) {
                // The gap may have had the tombstone or the abort marker of an inherited record.
                chain.clear();
            } else if (!isWorthSealing(run, chain)) {
                return run;
            } else if (!chain.tail().isEmpty()) {
                chain.tail().clear();
            } else {
                chain.seal(run, writer);
                report(chain.toLog(log.mark()), stored);
            }
        }
    }

    /** A tail is read again later. If it had gaps, all that precedes it would then be copied again too. */
    private boolean isWorthSealing(BatchRun run, ExtentChain chain) {
        return ExtentChain.bytesOf(chain.tail()) + run.bytes() >= objectBytes / 2
                || (run.hasGaps() && !chain.isEmpty());
    }

    private void report(SavedLog copy, Consumer<SavedLog> stored) throws IOException {
        writer.whenStored(() -> stored.accept(copy));
    }

    private static Map<Long, Long> bytesByPack(List<SavedLog> logs) {
        return logs.stream().flatMap(each -> each.getExtentsList().stream())
                .filter(each -> each.getLayout() == LogExtent.Layout.PACKED)
                .collect(Collectors.toMap(each -> each.getBlock().getObject(), LogExtent::getBytes,
                        Long::sum));
    }

    /** Completes the new packed extents, whose objects were still open when they were added. */
    private static SavedLog withPackSizes(SavedLog log, Map<Long, Long> packBytes) {
        int last = log.getExtentsCount() - 1;
        if (last < 0 || log.getExtents(last).getLayout() != LogExtent.Layout.PACKED
                || log.getExtents(last).getPackBytes() > 0)
            return log;
        LogExtent extent = log.getExtents(last);
        return log.toBuilder().setExtents(last,
                extent.toBuilder()
                        .setPackBytes(packBytes.getOrDefault(extent.getBlock().getObject(), 0L).intValue()))
                .build();
    }
}
