/**
 * Measures the latency of a node's disks. {@link io.tidemark.broker.latency.DiskLatency} wraps the node's disk; each
 * thread that uses the disk updates the meters, and any other may read them, also while an operation hangs.
 * {@link io.tidemark.broker.latency.SlowDiskExchange} shares the results with other nodes through the controllers.
 */
@NullMarked
package io.tidemark.broker.latency;

import org.jspecify.annotations.NullMarked;
