package io.tidemark.common.admin.cluster;

/** What a command connects for, which decides how its admin client treats a node that is slow to respond. */
public enum ClientPurpose {
    /** A request without a response is soon sent again, possibly to another node. */
    GENERAL,

    /** As {@link #GENERAL}, but the client begins at a {@link ResponsiveServer}. */
    DIAGNOSIS,

    /**
     * A request has most of the time of its operation: the cluster would take a second one for a new change, and might
     * refuse it because the first has succeeded. That leaves little time for a bootstrap server that hangs, so the client
     * begins at a {@link ResponsiveServer}.
     */
    CHANGE
}
