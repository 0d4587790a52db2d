package io.tidemark.broker.group.consumer;

/** The names of the timers of consumer groups. */
sealed interface ConsumerTimer {
    /** Checks whether a member's session has expired. */
    record Session(String groupId, String memberId) implements ConsumerTimer {}

    /** Removes a member that has not given up partitions in time. */
    record Revocation(String groupId, String memberId, int epoch) implements ConsumerTimer {}

    /** Removes a member with the classic protocol that has not joined again, or not synced, in time. */
    record Rejoin(String groupId, String memberId) implements ConsumerTimer {}

    /** Continues the search for the topics of a regular expression. */
    record Search(String groupId, String expression) implements ConsumerTimer {}
}
