package io.tidemark.broker.group.classic;

/** The names of the timers of classic groups. The generation in a name identifies an outdated timer. */
sealed interface GroupTimer {
    /** The group of the timer. */
    String groupId();

    /** Checks whether a member's session has expired. */
    record Session(String groupId, String memberId) implements GroupTimer {}

    /** Expires a member id that its client has not used. */
    record Pending(String groupId, String memberId) implements GroupTimer {}

    /** Ends the wait for members that have not joined again. */
    record JoinDeadline(String groupId, int generation) implements GroupTimer {}

    /** Removes members that have not sent SyncGroup. */
    record SyncDeadline(String groupId, int generation) implements GroupTimer {}

    /** Repeats the append that stores an empty group. */
    record StoreAgain(String groupId, int generation) implements GroupTimer {}
}
