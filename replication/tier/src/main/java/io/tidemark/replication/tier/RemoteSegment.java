package io.tidemark.replication.tier;

import io.tidemark.common.id.OffsetAndEpoch;
import java.util.List;

/**
 * A segment of a partition in the object store.
 *
 * @param baseOffset its first offset
 * @param endOffset the base offset of the next segment. Batches from there on do not count: they are of a history that an
 *     unclean election has ended
 * @param name the name of its objects, without their suffix, in the partition's folder
 * @param size the size of its batches in bytes; 0 if compaction has left none
 * @param maxTimestampMs the greatest timestamp of a record in it; without any, the time of its upload
 * @param arrivalMs when its last record was written to its uploader's disk; 0 if an earlier release has listed it
 * @param leaderEpochs the leader epochs of its offsets, each with the first offset here
 * @param hasProducers whether there is a snapshot of the producers' states at {@code endOffset}
 */
record RemoteSegment(long baseOffset, long endOffset, String name, int size, long maxTimestampMs,
        long arrivalMs, List<OffsetAndEpoch> leaderEpochs, boolean hasProducers) {
    RemoteSegment {
        if (baseOffset < 0 || endOffset <= baseOffset || size < 0
                || ObjectNames.epochOf(name) == ObjectNames.FOREIGN)
            throw new IllegalArgumentException(
                    "segment " + name + " from " + baseOffset + " to " + endOffset + " with " + size
                            + " bytes");
        leaderEpochs = List.copyOf(leaderEpochs);
    }

    /** Returns its part before an offset, which is after its base offset. */
    RemoteSegment endingAt(long offset) {
        return offset >= endOffset ? this
                : new RemoteSegment(baseOffset, offset, name, size, maxTimestampMs, arrivalMs,
                        leaderEpochs.stream().filter(each -> each.offset() < offset).toList(), false);
    }

    RemoteSegment withoutProducers() {
        return new RemoteSegment(baseOffset, endOffset, name, size, maxTimestampMs, arrivalMs, leaderEpochs,
                false);
    }
}
