package io.tidemark.testing.model.cluster;

/** What counts towards the faults of a {@link SearchScope}. Operators' actions do too, since they cannot go on for ever. */
public enum Disturbance {
    /** A process is killed. Its staged batches are lost, and its machine keeps what it has written. */
    KILL,
    /** A machine loses power, and any number of the records that it has not synced. */
    POWER_FAILURE,
    /** All machines do so at once. */
    BLACKOUT,
    /** The controller fences a broker that is still running. */
    FENCING,
    /** A broker hands its partition over, and restarts. */
    SHUTDOWN,
    /** The lag time of one or both followers is over. */
    LAG,
    /** A proposal times out, before or after the controller has decided it. In the first case it may still arrive. */
    LATE_PROPOSAL,
    /** A follower gives up a fetch, which may still arrive. */
    LATE_FETCH,
    /** An operator sets {@code min.insync.replicas} to another value. */
    MIN_INSYNC_CHANGE,
    /** An operator turns the syncs of the topic off or on, with {@code flush.messages}. */
    FLUSH_CHANGE,
    /** An operator starts or cancels a reassignment. */
    REASSIGNMENT,
    /** The preferred leader is elected. */
    PREFERRED_ELECTION
}
