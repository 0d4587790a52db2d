/**
 * Reads where a cluster's replicas are and what load they carry, plans where they should be, and starts and monitors
 * the reassignments. Planning is a pure function, so the same layout and goal give the same plan.
 *
 * <pre>
 *   cluster --ObservedLayout--&gt; ReplicaLayout --PlanGoal--&gt; ReassignmentPlan --Reassignments--&gt; cluster
 * </pre>
 */
@NullMarked
package io.tidemark.common.admin.plan;

import org.jspecify.annotations.NullMarked;
