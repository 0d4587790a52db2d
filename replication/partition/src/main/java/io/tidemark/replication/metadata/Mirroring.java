package io.tidemark.replication.metadata;

import io.tidemark.common.metadata.record.MirrorBounds;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import java.util.Collections;
import java.util.Comparator;

/**
 * The state of a partition that is, or once was, copied from another cluster. It does not change within a leader epoch.
 *
 * @param isReadOnly whether it is still copied
 * @param era the era in which the writes of this cluster begin
 * @param countsAsCompacted whether its source may have compacted it, whatever the cleanup policy is now
 */
public record Mirroring(boolean isReadOnly, int era, MirrorBounds bounds, boolean countsAsCompacted) {
    /** Returns the state of one partition of a topic. */
    public static Mirroring of(MirroredTopicChanged topic, int partition) {
        MirrorBounds none = MirrorBounds.newBuilder().setPartition(partition).build();
        int found = Collections.binarySearch(topic.getBoundsList(), none,
                Comparator.comparingInt(MirrorBounds::getPartition));
        return new Mirroring(!topic.getPromoted(), topic.getEra(), found < 0 ? none : topic.getBounds(found),
                topic.getTombstoneHorizonMs() > 0);
    }
}
