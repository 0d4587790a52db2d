package io.tidemark.common.admin.health;

/** How much a finding matters. */
public enum Severity {
    /** Clients cannot read or write something now, or the metadata cannot change. */
    OUTAGE,
    /** Clients are served, but a reserve is lost or about to be: the next failure may become an outage. */
    DEGRADED,
    /** Nothing is lost or about to be; the operator may want to act at a convenient time. */
    NOTICE;

    /** Whether a cluster with only such findings counts as well. */
    public boolean isWell() {
        return this == NOTICE;
    }
}
