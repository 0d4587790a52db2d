package io.tidemark.common.metadata.image;

/** What the metadata records of {@code tidemark quorum recover}, which makes a new quorum from a possibly stale image. */
public final class QuorumRecovery {
    /** The id in a cluster that was never recovered. */
    public static final long NONE = 0;

    /**
     * The config of all brokers that a recovery sets, and whose deletion confirms it. It is no defined key, so neither a
     * file nor a request can set it.
     */
    public static final String UNCONFIRMED_CONFIG = "quorum.recovery.unconfirmed";

    /** The last sentence of each message about a missing majority. */
    public static final String ADVICE = "If most controllers have lost their disks for good, 'tidemark quorum recover'"
            + " makes a new quorum; see quorum-recovery.md.";

    private QuorumRecovery() {}

    /**
     * Returns the id of the last recovery, or {@link #NONE}. It is the offset at which the new quorum's log begins, and
     * is above all offsets of former quorums.
     */
    public static long id(ClusterImage image) {
        return image.formed().getRecoveryId();
    }

    /** Whether the image may be stale, so that its settings and what it lacks are no reason to delete anything. */
    public static boolean isUnconfirmed(ClusterImage image) {
        return id(image) != NONE
                && image.configs().of(ConfigResource.CLUSTER_DEFAULT).value(UNCONFIRMED_CONFIG) != null;
    }
}
