package io.tidemark.replication.flow;

/** Why a write waits for room at the disk or the followers. */
public enum WaitCause {
    /** The replication window is full. */
    REPLICATION,
    /** Its connection has as many unanswered bytes as a writer without idempotence may have, and was not read. */
    IN_DOUBT,
    /** The leader's disk does not keep up. */
    DISK,
    /** The writers are slowed down, so that a follower outside the ISR catches up. */
    CATCH_UP
}
