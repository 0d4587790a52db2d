package io.tidemark.common.config.key;

/** Where a key can be set, and whether it can be changed while the node runs (KIP-226). */
public enum Scope {
    /** Only in the node's file; a change takes a restart. */
    FILE("restart"),
    /** Also at run time, for a single listener of a single broker. */
    LISTENER("per listener"),
    /** Also at run time, for a single broker. */
    BROKER("per broker"),
    /** Also at run time, for a single broker or for all. */
    CLUSTER("cluster"),
    /** Per topic, at run time. */
    TOPIC("per topic"),
    /** Per group, at run time. */
    GROUP("per group"),
    /** Per client metrics subscription, at run time. */
    CLIENT_METRICS("per subscription");

    private final String label;

    Scope(String label) {
        this.label = label;
    }

    /** The text on the reference page. */
    public String label() {
        return label;
    }
}
