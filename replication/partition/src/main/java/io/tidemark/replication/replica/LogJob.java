package io.tidemark.replication.replica;

/** A job that reads or replaces a replica's log in the background, beside the replica's role. Called on the shard. */
interface LogJob {
    /**
     * Interrupts the job until {@link #resume}.
     *
     * @param whenPaused runs once the job does not use the log any more, at once if it does not use it now
     */
    void pause(Runnable whenPaused);

    /** Continues after the log may have been truncated. A job that does not continue by itself needs no action. */
    default void resume() {}

    /**
     * Ends the job for good.
     *
     * @param isRemoved whether the replica is deleted, as opposed to a broker that stops
     * @param whenStopped runs once the job does not use the log any more
     */
    default void stop(boolean isRemoved, Runnable whenStopped) {
        pause(whenStopped);
    }
}
