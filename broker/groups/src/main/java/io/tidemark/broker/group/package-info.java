/**
 * The group coordinator: members, assignments and committed offsets.
 *
 * <pre>
 *   broker.api -> {@code GroupStateMachine} of the group's partition of __consumer_offsets
 *                     -> classic: joins, assignments, sessions        -> records -> broker.coordinator
 *                     -> offset: commit, fetch, expiration            -> records -> broker.coordinator
 * </pre>
 *
 * <p>{@code state} has the contents of the log; {@code classic} has the rebalance protocol that all clients support
 * (JoinGroup, SyncGroup); {@code offset} has the committed offsets, which are the same for all protocols, and
 * {@code committed} their layout in memory; {@code budget} decides what new state a node has room for. The other protocols
 * are packages beside {@code classic}.
 *
 * <p><b>Threads.</b> A state machine is owned by the shard of its partition.
 */
@NullMarked
package io.tidemark.broker.group;

import org.jspecify.annotations.NullMarked;
