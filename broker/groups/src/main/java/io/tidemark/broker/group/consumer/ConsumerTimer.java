package io.tidemark.broker.group.consumer;

/** The names of the timers of consumer groups. */
sealed interface ConsumerTimer {

    /** Removes a member with the classic protocol that has not joined again, or not synced, in time. */
    record Rejoin(String groupId, String memberId) implements ConsumerTimer {}

    /** Continues the search for the topics of a regular expression. */
    record Search(String groupId, String expression) implements ConsumerTimer {}
}
