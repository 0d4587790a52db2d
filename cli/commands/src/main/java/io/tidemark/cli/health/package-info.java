/**
 * Judges the health of a cluster. An {@link io.tidemark.cli.health.ObservedCluster} contains what was read from the
 * nodes, with failures to read as values; {@link io.tidemark.cli.health.ClusterDiagnosis} and its neighbours derive
 * findings from it. All classes are pure: no I/O, no clock. {@code cli.health.read} reads, and the commands
 * {@code cluster status}, {@code explain} and {@code produce} print.
 */
@NullMarked
package io.tidemark.cli.health;

import org.jspecify.annotations.NullMarked;
