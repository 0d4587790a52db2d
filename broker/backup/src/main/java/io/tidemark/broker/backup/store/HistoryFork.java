package io.tidemark.broker.backup.store;

import io.tidemark.common.text.Printable;

/**
 * Says why a cluster has begun a history. It is stored as JSON, before the first point of that history.
 *
 * @param parentHistory with {@code parentNumber}, the cluster's last point before; {@link #NO_PARENT} if it had none
 * @param evidence what has shown that the disks are copies; else empty
 * @param recoveryId that of the cluster's quorum
 * @param retentionMs the cluster's {@code backup.retention.ms}
 */
public record HistoryFork(int format, String history, String parentHistory, long parentNumber, Cause cause,
        String evidence, long recoveryId, long retentionMs, long timeMs) {
    public static final String NO_PARENT = "000000000000";

    private static final int MAX_EVIDENCE_CHARS = 300;

    /** Why a cluster does not continue its history. */
    public enum Cause {
        COPIED_DISKS, RECOVERED_QUORUM, SECOND_WRITER, LOST_POINT
    }

    public PointName parent() {
        return new PointName(parentHistory, parentNumber);
    }

    /** Readers make names of objects from its histories, and quote them. */
    boolean hasValidNames() {
        return parent().isWellFormed() && new PointName(history, 1).isWellFormed();
    }

    public boolean hasParent() {
        return !parentHistory.equals(NO_PARENT);
    }

    /** Whether the cluster that has left may be the original, so that the earlier points are still its own. */
    public boolean claimsParent() {
        return cause == Cause.SECOND_WRITER || cause == Cause.RECOVERED_QUORUM;
    }

    /** Returns a clause about the cluster that has begun the history. */
    public String reason() {
        return switch (cause) {
            case COPIED_DISKS ->
                "it runs on copied or moved disks (" + Printable.of(evidence, MAX_EVIDENCE_CHARS) + ")";
            case RECOVERED_QUORUM -> "its quorum was recovered, and the former cluster may still write";
            case SECOND_WRITER ->
                "a second writer, such as a copy of its disks, had continued after " + parent();
            case LOST_POINT -> "the store lacked its newest point " + parent();
        };
    }
}
