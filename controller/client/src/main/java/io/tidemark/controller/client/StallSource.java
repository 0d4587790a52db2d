package io.tidemark.controller.client;

import io.tidemark.controller.call.StallReport;
import org.jspecify.annotations.Nullable;

/** Tells how well a broker's shards and disks work. Called on the broker's shard; must not block. */
public interface StallSource {
    /** Returns the report for the next heartbeat, or null if no heartbeat may be sent yet. */
    @Nullable
    StallReport report();

    /** Begins to write to each of the broker's disks, unless that is under way. Later reports have the result. */
    default void probeDisks() {}
}
