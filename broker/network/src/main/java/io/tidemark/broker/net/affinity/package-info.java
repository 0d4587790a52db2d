/**
 * Moves a connection to the shard that owns most of the partitions which it uses, so that its requests stay on one
 * thread. {@link io.tidemark.broker.net.affinity.ConnectionHosts} chooses where it begins.
 *
 * <pre>
 *   Produce, Fetch -> {@link io.tidemark.broker.net.affinity.ShardAffinity}: which shard? -> {@link io.tidemark.broker.net.affinity.MovePolicy}: has it time? -> {@link io.tidemark.broker.net.affinity.ConnectionShard}
 * </pre>
 *
 * <p><b>Threads.</b> A connection's state is owned by its {@link io.tidemark.broker.net.affinity.ConnectionShard}, whose
 * tasks and timers follow the channel to its new event loop. So requests may be pending during a move, and their
 * handlers need not know about it.
 */
@NullMarked
package io.tidemark.broker.net.affinity;

import org.jspecify.annotations.NullMarked;
