/**
 * The model check of the controllers: three controllers and five brokers, with production code on simulated ports, in a
 * simulated environment with all kinds of faults that a seed can produce.
 *
 * <p>{@link io.tidemark.controller.model.ClusterHistory} replays the committed entries once for all nodes and checks
 * the invariants, small classes named for their claims. {@link io.tidemark.controller.model.CommandOutcomes} has the
 * commands that were sent and their outcomes, and compares them with the committed entries.
 *
 * <p>{@link io.tidemark.controller.model.ScaleCluster} has the same controllers with a hundred brokers, and counts what
 * single events cost them.
 *
 * <p>All of it belongs to the test's thread.
 */
@NullMarked
package io.tidemark.controller.model;

import org.jspecify.annotations.NullMarked;
