package io.tidemark.common.metadata.image;

import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.SnapshotHeader;
import org.jspecify.annotations.Nullable;

/**
 * Builds an image from the records of a snapshot, as {@link ImageWriter} wrote them. Call {@link #accept} for each
 * record in order, then {@link #finish}. Owned by one thread; for one snapshot.
 */
public final class ImageReader {
    private SnapshotHeader header = SnapshotHeader.getDefaultInstance();
    private @Nullable ImageReplay replay;
    private long records;
    private boolean ended;

    /**
     * Replays the next record.
     *
     * @throws MalformedSnapshot if the record is not valid at this position
     */
    public void accept(MetadataRecord record) throws MalformedSnapshot {
        if (ended)
            throw new MalformedSnapshot("a snapshot continues after its footer", null);
        ImageReplay current = replay;
        if (current == null)
            begin(record);
        else if (record.hasSnapshotFooter())
            end(record.getSnapshotFooter().getRecords());
        else
            replay(current, record);
    }

    /**
     * Returns the image after the last record.
     *
     * @throws MalformedSnapshot if records are missing
     */
    public ClusterImage finish() throws MalformedSnapshot {
        if (replay == null || !ended)
            throw new MalformedSnapshot("a snapshot is truncated after " + records + " records", null);
        ClusterImage image = replay.finish(header.getEndOffset()).after();
        if (image.epoch() != header.getEpoch())
            throw new MalformedSnapshot("the records of a snapshot are of epoch %d, its header is of epoch %d"
                    .formatted(image.epoch(), header.getEpoch()), null);
        return image;
    }

    private void begin(MetadataRecord record) throws MalformedSnapshot {
        if (!record.hasSnapshotHeader())
            throw new MalformedSnapshot("a snapshot does not begin with its header", null);
        header = record.getSnapshotHeader();
        if (header.getEndOffset() < 0)
            throw new MalformedSnapshot("a snapshot ends at the offset " + header.getEndOffset(), null);
        replay = ImageReplay.ofSnapshot(header);
    }

    private void end(long expected) throws MalformedSnapshot {
        if (expected != records)
            throw new MalformedSnapshot(
                    "a snapshot of " + expected + " records has " + records + " of them", null);
        ended = true;
    }

    private void replay(ImageReplay current, MetadataRecord record) throws MalformedSnapshot {
        records++;
        try {
            current.replay(record);
        } catch (ContradictingRecord e) {
            throw new MalformedSnapshot("record " + records + " of a snapshot contradicts those before it: "
                    + e.getMessage(), e);
        }
    }
}
