package io.tidemark.broker.node;

/** A state of a broker in which it refuses valid requests. */
enum RequestObstacle {
    /** The coordinators' logs end with a record that is not committed yet. */
    LOADING,
    /** Another broker leads the coordinators' partitions. */
    MOVED,
    /** The coordinators' topics do not exist yet. */
    NOT_CREATED,
    /** The coordinators' logs have a record that cannot be read. */
    UNAVAILABLE,
    /** Another broker has the only replica of the partition. */
    NO_REPLICA,
    /** This broker follows another one for the partition. */
    FOLLOWER,
    /** The only log directory has failed. */
    OFFLINE,
    /** No controller has received the forwarded request. */
    NOT_FORWARDED,
    /** The controller has not responded to the forwarded request. */
    UNANSWERED,
    /** The client has no rights. */
    NO_RIGHTS,
    /** The client has all rights to groups and transactional ids, and no others. */
    NO_TOPIC_RIGHTS,
    /** The memory budgets of all state that requests create are full. */
    NO_MEMORY,
    /** The queue of the I/O threads is full. */
    IO_FULL;

    boolean affectsCoordinators() {
        return this == LOADING || this == MOVED || this == NOT_CREATED || this == UNAVAILABLE;
    }
}
