package io.tidemark.broker.group.topology;

/** What a member does with a task. */
public enum TaskRole {
    /** Processes records; one member at a time. */
    ACTIVE,
    /** Keeps a copy of the state, to take over from the active task. */
    STANDBY,
    /** Builds up the state, since it is to get the active task. */
    WARMUP
}
