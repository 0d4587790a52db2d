package io.tidemark.testing.faults.machine;

/** What some faults need on the machines of the nodes. */
public enum Equipment {
    /** A file system for each node. */
    DISKS,
    /** A wall clock for each node. */
    CLOCKS,
    /** A limit on what a node sends. */
    RATE_LIMITS,
    /** Random loss of packets. */
    PACKET_LOSS;

    /** Whether it is part of a node's network, which containers have as well. */
    public boolean isOfNetwork() {
        return this == RATE_LIMITS || this == PACKET_LOSS;
    }
}
