/**
 * Where a cluster's replicas lie, and plans of where they are to lie instead.
 *
 * <pre>
 *   cluster --{@link io.tidemark.cli.layout.ObservedLayout}--&gt; {@link io.tidemark.cli.layout.ReplicaLayout} --{@link io.tidemark.cli.layout.PlanGoal}--&gt; {@link io.tidemark.cli.layout.ReassignmentPlan}
 * </pre>
 *
 * <p>Planning is a pure function, so the same layout and goal give the same plan. Owned by a command's main thread.
 */
@NullMarked
package io.tidemark.cli.layout;

import org.jspecify.annotations.NullMarked;
