package io.tidemark.testing.faults.machine;

/** What some faults need on the machines of the nodes. */
public enum Equipment {
    /** A file system for each node. */
    DISKS,
    /** File systems that can lose what was not synced. */
    POWER_SWITCH,
    /** File systems whose writes can be blocked. */
    DISK_FREEZE,
    /** An object store that can be made to fail. */
    STORE_SWITCH,
    /** A wall clock for each node. */
    CLOCKS,
    /** Rules that drop packets. */
    PACKET_FILTER,
    /** A limit on what a node sends. */
    RATE_LIMITS,
    /** Random loss of packets. */
    PACKET_LOSS,
    /** A queue that holds packets back. */
    PACKET_DELAY
}
