package io.tidemark.broker.group.session;

import io.tidemark.broker.group.state.GroupKind;

/** The names of the timers of members. They have the kind of the group, since a group id can pass to another kind. */
public sealed interface MemberTimer {
    GroupKind kind();

    String groupId();

    /** Checks whether a member's session has expired. */
    record Session(GroupKind kind, String groupId, String memberId) implements MemberTimer {}

    /** Removes a member that has not given up partitions or tasks in time. */
    record Revocation(GroupKind kind, String groupId, String memberId, int epoch) implements MemberTimer {}
}
