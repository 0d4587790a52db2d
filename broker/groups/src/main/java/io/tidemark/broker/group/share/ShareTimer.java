package io.tidemark.broker.group.share;

/** The names of the timers of share groups. */
sealed interface ShareTimer {
    /** Checks whether a member's session has expired. */
    record Session(String groupId, String memberId) implements ShareTimer {}

    /** Deletes states again that the group does not need any more. */
    record CleanUp(String groupId) implements ShareTimer {}
}
