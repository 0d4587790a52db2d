package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.store.BlockKind;
import io.tidemark.broker.backup.store.BlockReader;
import io.tidemark.broker.backup.store.BlockWriter;
import io.tidemark.broker.backup.store.LogExtent;
import io.tidemark.broker.backup.store.SavedLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The extents of a log while it is copied.
 *
 * <pre>
 *   sealed, sealed | page, page, page | sealed, sealed | packed, packed, packed
 *   the page that    old records        the next page    the tail, until it is
 *   retention has                                        large enough to be sealed
 *   reached
 * </pre>
 */
final class ExtentChain {
    /** So many sealed extents become a page, so that a point need not list them. */
    static final int PAGE_EXTENTS = 32;

    private final long startOffset;
    private final List<LogExtent> extents = new ArrayList<>();

    ExtentChain(long startOffset) {
        this.startOffset = startOffset;
    }

    /** Takes over the extents that have records from the start offset on. */
    void inherit(List<LogExtent> saved, BlockReader blocks) throws IOException {
        for (LogExtent each : saved) {
            if (each.getBaseOffset() >= startOffset)
                extents.add(each);
            else if (each.getEndOffset() > startOffset)
                blocks.expand(each).stream().filter(part -> part.getEndOffset() > startOffset)
                        .forEach(extents::add);
        }
    }

    boolean isEmpty() {
        return extents.isEmpty();
    }

    long endOffset() {
        return extents.isEmpty() ? startOffset : extents.getLast().getEndOffset();
    }

    long bytes() {
        return bytesOf(extents);
    }

    static long bytesOf(List<LogExtent> some) {
        return some.stream().mapToLong(LogExtent::getBytes).sum();
    }

    /** Returns the packed extents at the end, as a view through which they can be removed. */
    List<LogExtent> tail() {
        return last(each -> each.getLayout() == LogExtent.Layout.PACKED);
    }

    private List<LogExtent> last(Predicate<LogExtent> condition) {
        int count = (int) extents.reversed().stream().takeWhile(condition).count();
        return extents.subList(extents.size() - count, extents.size());
    }

    void clear() {
        extents.clear();
    }

    void pack(BatchRun run, int merges, BlockWriter writer) throws IOException {
        extents.add(run.toExtent(LogExtent.Layout.PACKED, writer.pack(BlockKind.BATCHES, run.parts()))
                .setMerges(merges).build());
    }

    void seal(BatchRun run, BlockWriter writer) throws IOException {
        extents.add(
                run.toExtent(LogExtent.Layout.SEALED, writer.seal(BlockKind.BATCHES, run.parts())).build());
        List<LogExtent> sealed = last(
                each -> each.getLayout() == LogExtent.Layout.SEALED && each.getBaseOffset() >= startOffset);
        if (sealed.size() < PAGE_EXTENTS)
            return;
        LogExtent page = sealed.getLast().toBuilder().setLayout(LogExtent.Layout.PAGE)
                .setBaseOffset(sealed.getFirst().getBaseOffset()).setBytes(bytesOf(sealed))
                .setFirstTimestampMs(sealed.getFirst().getFirstTimestampMs())
                .setMaxTimestampMs(
                        sealed.stream().mapToLong(LogExtent::getMaxTimestampMs).max().orElseThrow())
                .setBlock(writer.seal(BlockKind.EXTENTS, BlockWriter.encode(sealed))).build();
        sealed.clear();
        extents.add(page);
    }

    SavedLog toLog(CopiedLog.LogMark mark) {
        return SavedLog.newBuilder().setTopicId(mark.id().topicId().toString())
                .setPartition(mark.id().partition())
                .setLeaderEpoch(mark.leaderEpoch()).setStartOffset(startOffset).setEndOffset(endOffset())
                .addAllExtents(extents).build();
    }
}
