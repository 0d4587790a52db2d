package io.tidemark.replication.flow;

/** Why a write waits before its append. */
public enum WaitCause {
    /** The replication window is full, or its connection has as many unreplicated writes as it may have. */
    REPLICATION,
    /** The leader's disk does not keep up. */
    DISK,
    /** The writers are slowed down, so that a follower outside the ISR catches up. */
    CATCH_UP
}
