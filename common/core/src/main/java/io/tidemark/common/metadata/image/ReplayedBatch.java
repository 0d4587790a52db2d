package io.tidemark.common.metadata.image;

/**
 * The result of replaying an entry of the log.
 *
 * @param delta the difference to the image after the entry
 * @param followed whether the batch followed the previous one and was replayed; if not, the delta is empty
 */
public record ReplayedBatch(ClusterDelta delta, boolean followed) {
    public ClusterImage after() {
        return delta.after();
    }
}
