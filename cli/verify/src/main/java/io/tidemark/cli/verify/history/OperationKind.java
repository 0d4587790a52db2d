package io.tidemark.cli.verify.history;

/** What an operation does. */
public enum OperationKind {
    /** Sends one record outside of a transaction. */
    SEND,
    /** Sends and reads records, and commits offsets, in one transaction. {@code OK} means committed. */
    TRANSACTION,
    /** Reads the next records. */
    POLL,
    /** Commits the offsets of a group. */
    COMMIT,
    /** Chooses the partitions to read and the offsets to begin at. */
    ASSIGN,
    /** Joins a group that reads topics. */
    SUBSCRIBE,
    /** The group has given partitions to the client, with the offsets at which it begins. */
    GAINED,
    /** The group has taken partitions from the client, or the client has lost them. */
    LOST,
    /**
     * Reads a partition from its first record to its last one after all faults have ended. Has a step for the partition
     * also if there are no records.
     */
    FINAL_READ,
    /** Creates a topic. */
    CREATE_TOPIC,
    /** Deletes a topic. */
    DELETE_TOPIC,
    /** Lists those topics that exist of all that the run has created. */
    LIST_TOPICS,
    /** Adds partitions to a topic. */
    ADD_PARTITIONS,
    /** Moves replicas to other brokers. */
    MOVE_REPLICAS,
    /** Declares that topics are compacted, and that their records have the keys of {@link RecordKeys}. */
    USE_KEYS,
    /** Receives records as the member of a share group, in any order. */
    ACQUIRE,
    /** Acknowledges records of one partition as processed, so that their share group never delivers them again. */
    ACCEPT,
    /** Reads the start offsets of a share group: it has finished with all records before them. */
    SHARE_OFFSETS,
    /**
     * Adds a fault, from its beginning until it is removed. Its detail is the kind of fault, a colon, and what it was.
     */
    FAULT
}
