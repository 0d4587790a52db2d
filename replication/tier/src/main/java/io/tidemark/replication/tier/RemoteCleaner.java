package io.tidemark.replication.tier;

import io.tidemark.common.port.IoSupplier;
import io.tidemark.replication.compaction.LogCleaning;
import io.tidemark.replication.compaction.LogCleaningAbortedException;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Compaction;
import io.tidemark.replication.objectstore.DamagedObjectException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when the remote part of a log is compacted, by the same settings as the local part, and holds the
 * {@link RemoteCompaction} that runs. Owned by the shard, which does not call it while a step runs.
 */
final class RemoteCleaner {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteCleaner.class);

    private final ShardTier shared;
    private final TopicIdPartition partition;
    private final RemotePartition objects;
    private @Nullable RemoteCompaction running;
    private long pausedUntilMs;

    RemoteCleaner(ShardTier shared, TopicIdPartition partition, RemotePartition objects) {
        this.shared = shared;
        this.partition = partition;
        this.objects = objects;
    }

    /** Returns whether a compaction runs; begins one if it is due and no other one runs on the node. */
    boolean hasWork(RemoteLog log, LogConfig config, boolean mayBegin) {
        long nowMs = shared.clock().agreedMs();
        boolean isAllowed = config.compaction().isOn() && config.tiering().isCopying()
                && nowMs >= pausedUntilMs;
        if (running != null && (running.isDone() || !isAllowed))
            abort();
        if (running == null && isAllowed && mayBegin)
            begin(log, config, nowMs);
        return running != null;
    }

    private void begin(RemoteLog log, LogConfig config, long nowMs) {
        Compaction compaction = config.compaction();
        List<RemoteSegment> dirty = log.segmentsFrom(log.cleaned().endOffset()).stream()
                .takeWhile(each -> compaction.minLagMs() <= 0
                        || nowMs - Math.max(each.maxTimestampMs(),
                                compaction.isFromArrival() ? each.arrivalMs() : 0) >= compaction.minLagMs())
                .toList();
        long expiredBelow = log.cleaned().expiredBelow(compaction.deleteRetentionMs(), nowMs);
        if ((expiredBelow == 0 && !isDirtyEnough(log, dirty, compaction, nowMs))
                || !shared.compactions().tryAcquire())
            return;
        long firstOffset = Math.max(log.cleaned().endOffset(), log.startOffset());
        long endOffset = dirty.isEmpty() ? firstOffset : dirty.getLast().endOffset();
        running = new RemoteCompaction(shared.store(), objects, shared.reads().files(),
                new RemoteCompaction.Plan(firstOffset, endOffset, expiredBelow, nowMs,
                        config.rolling().segmentBytes(), shared.keyTableBytes().getAsLong()));
    }

    private static boolean isDirtyEnough(RemoteLog log, List<RemoteSegment> dirty, Compaction config,
            long nowMs) {
        if (dirty.isEmpty())
            return false;
        long dirtyBytes = sizeOf(dirty);
        long cleanBytes = sizeOf(log.between(0, dirty.getFirst().baseOffset()));
        return nowMs - dirty.getFirst().maxTimestampMs() > config.maxLagMs()
                || (double) dirtyBytes >= config.minCleanableRatio() * (double) (cleanBytes + dirtyBytes);
    }

    private static long sizeOf(List<RemoteSegment> segments) {
        return segments.stream().mapToLong(RemoteSegment::size).sum();
    }

    /** Returns the next step of the compaction that runs. After a failure of the store it is repeated. */
    IoSupplier<RemoteLog> nextStep(RemoteLog log) {
        RemoteCompaction compaction = Objects.requireNonNull(running);
        int unique = shared.randomness().nextInt(Integer.MAX_VALUE);
        long retryAtMs = shared.clock().agreedMs() + LogCleaning.RETRY_DELAY_MS;
        return () -> {
            try {
                return step(compaction, log, unique);
            } catch (LogCleaningAbortedException | DamagedObjectException | NoSuchFileException
                    | KafkaException e) {
                LOG.warn("Failed to compact {} in remote storage; retrying later: {}", partition,
                        e.getMessage());
                pausedUntilMs = retryAtMs;
                return log;
            }
        };
    }

    private RemoteLog step(RemoteCompaction compaction, RemoteLog log, int unique) throws IOException {
        RemoteLog after = compaction.step(log, unique);
        shared.copies().copied(compaction.takeProcessedBytes());
        if (compaction.isDone())
            LOG.info("Compacted {} in remote storage up to offset {}: removed {} bytes",
                    partition,
                    after.cleaned().endOffset(), compaction.removedBytes());
        return after;
    }

    /** Ends the compaction that runs, if any; the segments that it has replaced stay so. */
    void abort() {
        RemoteCompaction ended = running;
        running = null;
        if (ended != null)
            shared.transfers().execute(() -> {
                ended.close();
                shared.compactions().release();
            });
    }
}
