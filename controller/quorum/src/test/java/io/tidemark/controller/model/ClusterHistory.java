package io.tidemark.controller.model;

import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ImageReader;
import io.tidemark.common.metadata.image.ImageWriter;
import io.tidemark.common.metadata.image.MalformedSnapshot;
import io.tidemark.common.metadata.image.ReplayedBatch;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.sim.CommittedLog;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Replays the committed entries once: keeps the image at each offset, which the images of all nodes have to equal, and
 * checks the invariants at each.
 */
final class ClusterHistory implements CommittedLog.Observer {
    /** The interval, in entries, at which the image is written to a snapshot and read back. */
    private static final int SNAPSHOT_EVERY = 64;

    private final List<Invariant> invariants;
    private final EffectCounts counts;
    private final List<ClusterImage> images = new ArrayList<>(List.of(ClusterImage.EMPTY));
    private final Map<MetadataRecord.EventCase, Integer> events = new EnumMap<>(
            MetadataRecord.EventCase.class);
    private int notFollowed;

    ClusterHistory(List<Invariant> invariants, EffectCounts counts) {
        this.invariants = List.copyOf(invariants);
        this.counts = counts;
    }

    /** Returns the image after the last entry. */
    ClusterImage newest() {
        return images.getLast();
    }

    /** Returns how many batches all replicas ignored, since one before them was lost. */
    int notFollowed() {
        return notFollowed;
    }

    /** Returns the number of events in the log by kind. */
    Map<MetadataRecord.EventCase, Integer> events() {
        return events;
    }

    @Override
    public void committed(long index, @Nullable MetadataBatch batch) {
        ClusterImage before = newest();
        List<MetadataRecord> records = List.of();
        ClusterDelta delta;
        if (batch == null) {
            delta = before.replay(List.of(), index + 1);
        } else {
            ReplayedBatch replayed = before.replay(batch, index + 1);
            delta = replayed.delta();
            if (replayed.followed())
                records = batch.getRecordsList();
            else
                notFollowed++;
        }
        images.add(delta.after());
        records.forEach(each -> events.merge(each.getEventCase(), 1, Integer::sum));
        ReplayedEntry replayedEntry = ReplayedEntry.of(records, delta);
        counts.add(replayedEntry);
        for (Invariant each : invariants)
            check(each, replayedEntry, index);
        if (index % SNAPSHOT_EVERY == 0)
            requireSameFromSnapshot(delta.after());
    }

    private static void check(Invariant invariant, ReplayedEntry replayedEntry, long index) {
        try {
            invariant.check(replayedEntry);
        } catch (AssertionError broken) {
            throw new AssertionError("%s, at offset %d, by %s: %s".formatted(
                    invariant.getClass().getSimpleName(), index, replayedEntry.records(),
                    broken.getMessage()),
                    broken);
        }
    }

    /**
     * Checks the image of a node.
     *
     * @throws AssertionError if the log yields another image at that offset
     */
    void requireEqual(String node, ClusterImage image) {
        long index = image.endOffset() == 0 ? 0 : image.endOffset() - 1;
        ReplayedEntry.require(index < images.size(), "%s is at %d, but the log ends at %d", node,
                image.endOffset(),
                newest().endOffset());
        ClusterImage expected = images.get((int) index);
        if (!expected.equals(image))
            throw new AssertionError("%s has at %d another image than the log makes: %s, not %s: %s"
                    .formatted(node, image.endOffset(), image, expected,
                            ClusterDelta.between(expected, image)));
    }

    private static void requireSameFromSnapshot(ClusterImage image) {
        ImageReader reader = new ImageReader();
        try {
            for (ImageWriter records = new ImageWriter(image); records.hasNext();)
                reader.accept(records.next());
            ReplayedEntry.require(reader.finish().equals(image), "a snapshot makes another image than %s",
                    image);
        } catch (MalformedSnapshot e) {
            throw new AssertionError("the snapshot of " + image + " cannot be loaded", e);
        }
    }
}
