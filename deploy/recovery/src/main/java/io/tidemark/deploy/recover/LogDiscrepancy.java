package io.tidemark.deploy.recover;

/** A kind of difference between the recovered metadata and the brokers' logs. */
enum LogDiscrepancy {
    NEW_TOPIC("newTopic",
            "Topics that only the logs know are served again, without their configs and with unlimited"
                    + " retention. Set their configs, or delete those that were deleted on purpose"),

    DELETED("deleted",
            "Topics were deleted since. 'tidemark topics undelete' brings them back, until you confirm"),
    UNDELETED("undeleted", "Topics were undeleted since, and are served"),
    MAYBE_UNDELETED("maybeUndeleted",
            "Topics stay deleted, but some logs suggest an undelete. If you need them, undelete them before you confirm"),
    NEW_PARTITION("newPartition", "Partitions that only the logs know are served again"),

    TIERED("tiered",
            "Topics have segments in remote storage, and use it again with unlimited retention. Set their retention"
                    + " and their local retention"),

    MOVED("moved", "Partitions get the replicas where their logs are"),

    REASSIGNING("reassigning", "Reassignments are stopped with both old and new replicas. Run them again"),

    MISSING_REPLICA("missingReplica",
            "Partitions have lost replicas, and with them the records that only those had"),

    NO_LOG("noLog",
            "Partitions have no log on any broker, and stay without a leader. Delete their topics, or let them"
                    + " begin empty with 'tidemark elect unclean'"),

    UNUSED_LOG("unusedLog", "Logs are kept but not served, since the assigned replicas are at least as long"),

    CONFLICT("conflict",
            "Logs are kept but not served, since their name, topic id or number conflicts with other logs");

    /** A fixed name for programs. */
    final String code;

    final String description;

    LogDiscrepancy(String code, String description) {
        this.code = code;
        this.description = description;
    }
}
