/**
 * Runs a cluster under faults while clients of the product's workload write down everything that they do, and judges
 * the result. {@code scripts/faults} starts {@link io.tidemark.testing.faults.FaultsMain}; {@code
 * docs/internals/testing.md} says how to use it, and how a fault is added.
 *
 * <p>A {@link io.tidemark.testing.faults.RoundSchedule} makes rounds of faults from a seed, and
 * {@link io.tidemark.testing.faults.FaultRun} goes through them: the faults of a round overlap, each in a thread of its
 * own, and quiet times lie between the rounds. At the end everything heals, all replicas must be in sync again, the
 * nodes stop, and their logs are compared. A test that chooses its own faults uses {@link io.tidemark.testing.faults.FaultCluster}.
 */
@NullMarked
package io.tidemark.testing.faults;

import org.jspecify.annotations.NullMarked;
