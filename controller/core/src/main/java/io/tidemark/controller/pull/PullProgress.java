package io.tidemark.controller.pull;

/**
 * The progress of a node at its last pull, which describe-quorum reports for observers (KIP-836).
 *
 * @param nodeId the node that pulls
 * @param endOffset the end offset of its image
 * @param lastPullMs the time of its last pull, in milliseconds since 1970
 * @param lastCaughtUpMs when it last had all committed entries, in milliseconds since 1970; -1 if never
 */
public record PullProgress(int nodeId, long endOffset, long lastPullMs, long lastCaughtUpMs) {
    /** The node never had all committed entries. */
    public static final long NEVER = -1;
}
