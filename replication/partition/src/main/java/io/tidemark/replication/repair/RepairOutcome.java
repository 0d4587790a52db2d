package io.tidemark.replication.repair;

/** The outcome of a repair. */
public enum RepairOutcome {
    /** The records were restored. */
    HEALED,
    /** Nothing is damaged, or not any more. */
    INTACT,
    /** No replica has an intact copy. */
    NO_COPY,
    /** A replica that may have an intact copy cannot be reached now. The repair is tried again. */
    UNAVAILABLE
}
