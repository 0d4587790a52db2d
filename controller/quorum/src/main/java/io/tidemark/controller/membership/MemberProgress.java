package io.tidemark.controller.membership;

/**
 * The replication progress of a voter or observer, from the leader's view (KIP-836).
 *
 * @param nodeId the node
 * @param endOffset the offset after the last entry that it has in common with the leader
 * @param lastContactMs the time of its last response, in milliseconds since 1970
 * @param lastCaughtUpMs the last time at which it had all entries of the leader, in milliseconds since 1970;
 *     {@link #NEVER} if never
 */
public record MemberProgress(int nodeId, long endOffset, long lastContactMs, long lastCaughtUpMs) {
    /** The node has never caught up, as far as is known. */
    public static final long NEVER = -1;
}
