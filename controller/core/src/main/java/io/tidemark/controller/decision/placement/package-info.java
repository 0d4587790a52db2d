/**
 * Assigns the replicas of new partitions to brokers.
 *
 * <pre>
 *   image --{@link io.tidemark.controller.decision.placement.UsableBroker}s--> quotas of each broker --> sets of replicas --> preferred leaders
 * </pre>
 *
 * <p>An earlier rule takes precedence over a later one:
 *
 * <ol>
 *   <li>The replicas of a partition are on different brokers.
 *   <li>No rack has more replicas of a partition than necessary: one, where there are as many racks as replicas;
 *       else the least number with which the racks hold all replicas. A small rack's brokers may therefore
 *       have more replicas than others. Racks whose brokers are all down count too.
 *   <li>A broker that is fenced, in controlled shutdown or leaving gets a replica only where no ready one can
 *       take it.
 *   <li>Brokers have equally many replicas of the topic, existing ones included: within one where the
 *       racks allow it.
 *   <li>Brokers are the preferred leader (the first replica) of equally many partitions.
 *   <li>The rest is random, so that the partitions of a dead broker have their other replicas on
 *       all other brokers, and many small topics are balanced together.
 * </ol>
 *
 * <p>All brokers without a rack count as one rack, since they may be in the same one. If no broker has a rack, racks
 * are ignored.
 *
 * <p>Pure functions of the image and the randomness; the same seed gives the same placement. Threads: any; in
 * production the controller's shard.
 */
@NullMarked
package io.tidemark.controller.decision.placement;

import org.jspecify.annotations.NullMarked;
