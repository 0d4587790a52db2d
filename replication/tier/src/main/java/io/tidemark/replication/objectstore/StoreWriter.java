package io.tidemark.replication.objectstore;

import java.io.IOException;

/**
 * This broker as a writer into the store. Ids and leader epochs cannot tell a cluster from a copy of its disks, so each
 * claim of a partition carries the token of the process that made it. Thread-safe.
 */
public interface StoreWriter {
    /**
     * Identifies the process that has written something.
     *
     * @param writerId the same for all processes on one set of log directories
     * @param runId drawn at random by each process
     */
    record Token(String clusterId, String writerId, String runId) {}

    /**
     * Checks that the store is the one that this broker has used before, and returns the token of this process. Blocks.
     *
     * @throws ReplacedLeaderException if a copy of this broker has taken its place
     */
    Token verify() throws IOException;

    /** Fails if the last check has found a copy of this broker in its place. Does not block. */
    void requireNotReplaced() throws ReplacedLeaderException;

    /**
     * Returns until when this broker must allow for being a machine image of another one, since its disks were mounted
     * anew. Known after {@link #verify}.
     */
    long mayBeCopyUntilMs();

    /** Returns whether a token is that of this process, or of an earlier one on its disks. */
    boolean isOwn(Token token);

    /** Returns whether a token is known to be that of a broker of another cluster. Blocks. */
    boolean isOfAnotherCluster(Token token) throws IOException;
}
