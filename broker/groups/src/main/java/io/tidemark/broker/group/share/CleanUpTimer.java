package io.tidemark.broker.group.share;

/** The timer that deletes states again which a group does not need any more. */
record CleanUpTimer(String groupId) {}
