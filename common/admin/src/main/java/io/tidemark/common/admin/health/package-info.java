/**
 * Judges the health of a cluster. An {@link io.tidemark.common.admin.health.ObservedCluster} contains what was read
 * from the nodes, with failures to read as values; {@link io.tidemark.common.admin.health.ClusterDiagnosis} and its
 * neighbours derive findings from it. All classes are pure: no I/O, no clock.
 */
@NullMarked
package io.tidemark.common.admin.health;

import org.jspecify.annotations.NullMarked;
