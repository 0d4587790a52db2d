/**
 * Compares a declared state with a cluster, and changes the cluster to match. One planner for each kind of resource
 * adds its differences to a {@link io.tidemark.common.admin.reconcile.StatePlan}, which sends them in stages. Nothing
 * is stored between two runs: each plan follows from the cluster as it is, so the next run finishes one that was
 * killed. Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.common.admin.reconcile;

import org.jspecify.annotations.NullMarked;
