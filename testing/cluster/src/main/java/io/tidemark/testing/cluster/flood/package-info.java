/**
 * Real clients that write as fast as their default settings allow, for benchmarks and fault runs. A {@code FloodProcess}
 * runs the writers of one library. They write one {@code Flood} at a time, and note the outcome of each record in a
 * {@code FloodLedger}. {@code FloodAudit} then compares the topic with that ledger.
 */
@NullMarked
package io.tidemark.testing.cluster.flood;

import org.jspecify.annotations.NullMarked;
