package io.tidemark.controller.client;

import io.tidemark.common.metadata.image.ClusterDelta;

/** Receives committed metadata, on the shard of the broker that pulls it. Must not block or throw. */
@FunctionalInterface
public interface MetadataListener {
    /**
     * Called when the image has advanced, by one entry of the log or by a snapshot that replaces it. Each delta begins
     * where the previous one ended; the first begins with
     * {@link io.tidemark.common.metadata.image.ClusterImage#EMPTY}. Also called when only the offset has changed.
     */
    void onDelta(ClusterDelta delta);
}
