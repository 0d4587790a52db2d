package io.tidemark.common.admin.health;

/** What a partition can do for clients, the worst first. */
public enum PartitionCondition {
    /** No leader: no reads and no writes. */
    NO_LEADER("noLeader", "without leader"),
    /** Its leader does not respond, and no other has taken over yet. */
    LEADER_DOWN("leaderDown", "with a leader that does not answer"),
    /** Too few replicas are in sync for acks=all. */
    BELOW_MIN_ISR("belowMinIsr", "below min.insync.replicas"),
    /** A replica counts as in sync though its broker is gone, and no controller can remove it: acks=all waits. */
    WRITES_WAIT("writesWait", "with acks=all writes that wait"),
    /** One more failure stops writes with acks=all. */
    AT_MIN_ISR("atMinIsr", "at min.insync.replicas without reserve"),
    /** A replica is out of sync; the others have a reserve. */
    UNDER_REPLICATED("underReplicated", "under-replicated"),
    /** All replicas are in sync. */
    IN_SYNC("inSync", "in sync");

    private final String code;
    private final String words;

    PartitionCondition(String code, String words) {
        this.code = code;
        this.words = words;
    }

    /** Its name for programs. */
    public String code() {
        return code;
    }

    /** How partitions in this condition are called in a count, such as "3 without leader". */
    public String words() {
        return words;
    }

    Severity severity() {
        return switch (this) {
            case NO_LEADER, LEADER_DOWN, BELOW_MIN_ISR, WRITES_WAIT -> Severity.OUTAGE;
            case AT_MIN_ISR, UNDER_REPLICATED -> Severity.DEGRADED;
            case IN_SYNC -> Severity.NOTICE;
        };
    }
}
