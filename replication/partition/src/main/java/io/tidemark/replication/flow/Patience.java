package io.tidemark.replication.flow;

/**
 * How far a write can be held back for replication before its client would discard records.
 *
 * @param graceMs for how long its partition may hold writers back without any limit
 * @param intervalMs after that time, how long it may wait behind the previous write of its connection
 */
public record Patience(long graceMs, long intervalMs) {}
