/**
 * The members of share groups (KIP-932). The coordinator distributes the partitions, of which several members may have
 * the same one, so that no member waits for another one. What the members have read is not here, but in the state of each
 * partition, which the share coordinators store ({@link io.tidemark.broker.share.ShareStateStore}).
 *
 * <pre>
 *   ShareGroupHeartbeat -> {@link io.tidemark.broker.group.share.ShareGroups}
 *       {@code ShareHeartbeats}  which member, which epoch?        {@code ShareDepartures}  it leaves, or is silent
 *       {@code ShareRebalance}   members or partitions have changed: a new epoch, and new partitions for each member
 *       {@code PartitionStates}  partitions that the group has not read yet: their states come first
 *     -> records -> broker.coordinator -> response, once they are committed
 *                                      -> {@link io.tidemark.broker.group.share.ShareStateRequest} -> the store -> a step of its own
 * </pre>
 *
 * <p><b>State.</b> All of it is in the log ({@link io.tidemark.broker.group.state.StoredShareGroup}), except the sessions
 * of members and the requests to the store that are under way. A new coordinator restarts the sessions, and repeats
 * the requests whose results are not in the log.
 *
 * <p><b>Threads.</b> Called on the shard of the group's partition, during steps; {@code StateCalls} on any thread.
 */
@NullMarked
package io.tidemark.broker.group.share;

import org.jspecify.annotations.NullMarked;
