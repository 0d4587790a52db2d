package io.tidemark.broker.group.streams;

/** The timer that ends the time in which a new group waits for further members. */
record FirstMembersTimer(String groupId) {}
