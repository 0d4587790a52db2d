package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.PointStep;
import io.tidemark.broker.backup.job.TransientFailure;
import io.tidemark.broker.backup.store.BlockAddress;
import io.tidemark.broker.backup.store.BlockReader;
import io.tidemark.broker.backup.store.LogExtent;
import io.tidemark.broker.backup.store.PartitionId;
import io.tidemark.broker.backup.store.PointCatalog;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.SavedLog;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.ObjectStore;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The copies that the next point may continue: those of the previous point, and what attempts at this one have added.
 * So a failed attempt does not waste its uploads. Changed by one thread; shards read it during a cut.
 */
final class KnownCopies {
    private static final Logger LOG = LoggerFactory.getLogger(KnownCopies.class);

    private record Lineage(PointName point, OptionalLong parentAttempt) {}

    private final ObjectStore store;
    private final Map<PartitionId, SavedLog> copies = new ConcurrentHashMap<>();
    private @Nullable Lineage current;

    /** That of the next point, as long as the copies are exactly those of a finished attempt. */
    private @Nullable Lineage successor;
    private long uploadedBytes;
    /** The first block that was stored for the current point. */
    private @Nullable BlockAddress firstUpload;

    /** The lost objects, to which no copy refers. */
    private Set<Long> avoided = Set.of();

    KnownCopies(ObjectStore store) {
        this.store = store;
    }

    /** Drops the copies that a step must not continue, and reads those of newly led partitions from the store. */
    void prepare(PointStep step, List<PartitionId> led) throws IOException {
        Lineage wanted = new Lineage(pointOf(step),
                step.hasParentAttempt() ? OptionalLong.of(step.getParentAttempt()) : OptionalLong.empty());
        if (!wanted.equals(current) || areUploadsLost(step)) {
            uploadedBytes = 0;
            firstUpload = null;
            if (!wanted.equals(successor))
                copies.clear();
        }
        current = wanted;
        successor = null;
        Set<Long> lost = Set.copyOf(step.getLostObjectsList());
        if (!lost.equals(avoided))
            for (var each : copies.entrySet())
                each.setValue(beforeLoss(each.getValue(), step, lost));
        avoided = lost;
        Set<PartitionId> unknown = led.stream().filter(each -> !copies.containsKey(each))
                .collect(Collectors.toSet());
        if (!unknown.isEmpty() && step.hasParentAttempt())
            load(step, unknown);
        unknown.forEach(each -> copies.putIfAbsent(each, SavedLog.getDefaultInstance()));
    }

    /** They may have gone to a mount point whose file system was mounted only afterwards. */
    private boolean areUploadsLost(PointStep step) throws IOException {
        return firstUpload != null
                && !store.exists(new BlockReader(store, step.getHistory()).objectOf(firstUpload));
    }

    private void load(PointStep step, Set<PartitionId> wanted) throws IOException {
        try {
            RestorePoint parent = new PointCatalog(store).read(pointOf(step).previous());
            if (parent.getAttempt() != step.getParentAttempt())
                throw new TransientFailure("Another broker has replaced the previous restore point.");
            new BlockReader(store, step.getHistory()).forEachLog(parent, log -> {
                if (wanted.contains(PartitionId.of(log)))
                    put(beforeLoss(log, step, avoided));
            });
        } catch (DamagedObjectException e) {
            LOG.warn("Backing up some partitions from their start. {}", e.getMessage());
        }
    }

    /** Returns a copy up to its first extent that needs a lost object, so that the rest is read from the log again. */
    private SavedLog beforeLoss(SavedLog copy, PointStep step, Set<Long> lost) throws IOException {
        if (lost.isEmpty())
            return copy;
        BlockReader blocks = new BlockReader(store, step.getHistory());
        for (int i = 0; i < copy.getExtentsCount(); i++) {
            if (needsAny(copy.getExtents(i), lost, blocks))
                return copy.toBuilder().clearExtents().addAllExtents(copy.getExtentsList().subList(0, i))
                        .setEndOffset(Math.max(copy.getStartOffset(), copy.getExtents(i).getBaseOffset()))
                        .build();
        }
        return copy;
    }

    private static boolean needsAny(LogExtent extent, Set<Long> lost, BlockReader blocks) throws IOException {
        try {
            return lost.contains(extent.getBlock().getObject())
                    || blocks.expand(extent).stream()
                            .anyMatch(each -> lost.contains(each.getBlock().getObject()));
        } catch (DamagedObjectException _) {
            return true;
        }
    }

    /** Forgets all copies; the next step reads those of the previous point from the store. */
    void clear() {
        copies.clear();
        current = null;
        successor = null;
    }

    static PointName pointOf(PointStep step) {
        return new PointName(step.getHistory(), step.getNumber());
    }

    /** Returns the default instance if there is no copy. */
    SavedLog of(TopicIdPartition partition) {
        return copies.getOrDefault(PartitionId.of(partition), SavedLog.getDefaultInstance());
    }

    /** Returns the offset from which the next copy is likely to read a log. */
    long tailOffset(TopicIdPartition partition) {
        SavedLog copy = of(partition);
        return copy.getExtentsList().reversed().stream()
                .takeWhile(each -> each.getLayout() == LogExtent.Layout.PACKED)
                .mapToLong(LogExtent::getBaseOffset).min().orElse(copy.getEndOffset());
    }

    void put(SavedLog copy) {
        copies.put(PartitionId.of(copy), copy);
        if (firstUpload != null || current == null || copy.getExtentsCount() == 0)
            return;
        BlockAddress last = copy.getExtentsList().getLast().getBlock();
        if (last.getPoint() == current.point().number())
            firstUpload = last;
    }

    /** Replaces all copies by those of an attempt. */
    void finish(PointStep step, List<SavedLog> logs) {
        copies.clear();
        logs.forEach(this::put);
        successor = new Lineage(pointOf(step).next(), OptionalLong.of(step.getAttempt()));
    }

    void addUploaded(long bytes) {
        uploadedBytes += bytes;
    }

    /** What all attempts at this point have uploaded. */
    long uploadedBytes() {
        return uploadedBytes;
    }
}
