package io.tidemark.replication.tier;

import io.tidemark.replication.log.LogRestoration;
import io.tidemark.replication.log.LogRestoration.Expected;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.record.DamagedLogException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The leader's own copy of a damaged remote segment, or of its end. It may have several parts, since replicas do not begin
 * their segments at the same offsets. Keeps their files open until it is released.
 */
record SegmentReupload(RemoteSegment damaged, List<LocalSegment> parts) {
    /** How many local segments may replace one remote segment. */
    private static final int MAX_PARTS = 1_000;

    /** Opens the local segments; on the shard. Returns null unless all of them may be uploaded now. */
    static @Nullable SegmentReupload open(PartitionLog log, RemoteSegment damaged)
            throws DamagedLogException {
        List<LocalSegment> parts = new ArrayList<>();
        long from = Math.max(damaged.baseOffset(), log.logStartOffset());
        try {
            while (from < damaged.endOffset()) {
                Expected next = new LogRestoration(log).closedWith(from);
                if (next == null || !log.isDueForUpload(next.segment().baseOffset())
                        || parts.size() == MAX_PARTS)
                    return null;
                LocalSegment part = LocalSegment.open(log, next, from);
                if (part == null)
                    return null;
                parts.add(part);
                from = part.endOffset();
            }
            return parts.isEmpty() ? null : new SegmentReupload(damaged, parts);
        } finally {
            if (from < damaged.endOffset())
                parts.forEach(LocalSegment::release);
        }
    }

    /** Uploads the parts, and stores a manifest that lists them in place of the damaged segment. Blocks. */
    RemoteLog upload(RemotePartition objects, RemoteLog known, long nowMs, int unique) throws IOException {
        List<RemoteSegment> uploaded = new ArrayList<>();
        for (LocalSegment part : parts)
            uploaded.add(objects.upload(part.read(nowMs), unique).endingAt(damaged.endOffset()));
        return objects.save(known.restoredBy(uploaded));
    }

    void release() {
        parts.forEach(LocalSegment::release);
    }
}
