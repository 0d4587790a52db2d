package io.tidemark.broker.group.streams;

/** The names of the timers of streams groups. */
sealed interface StreamsTimer {
    /** Checks whether a member's session has expired. */
    record Session(String groupId, String memberId) implements StreamsTimer {}

    /** Removes a member that has not given up tasks in time. */
    record Revocation(String groupId, String memberId, int epoch) implements StreamsTimer {}

    /** Ends the time in which a new group waits for further members. */
    record FirstMembers(String groupId) implements StreamsTimer {}
}
