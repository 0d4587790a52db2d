package io.tidemark.replication.repair;

/** A scrub on demand. Called on the shard that runs it. */
public interface ScrubRun {
    ScrubProgress progress();

    /** Ends it early; repairs that have begun are completed. */
    void cancel();
}
