/**
 * Implements the controller's quorum with JRaft: committed entries are replayed into the image and passed to the
 * controller's shard; the image is saved as snapshots; proposals become entries.
 *
 * <pre>
 *   shard --propose(term)--> {@link io.tidemark.controller.raft.RaftQuorum} --Task(expected term)--> JRaft --> log, followers
 *   shard &lt;--onCommitted, onLeaderStart ...-- {@link io.tidemark.controller.raft.QuorumEventQueue} &lt;-- {@link io.tidemark.controller.raft.MetadataStateMachine} &lt;--onApply-- JRaft
 * </pre>
 *
 * <p><b>Threads.</b> JRaft has its own threads. The state machine is confined to one of them, which blocks only when
 * the shard does not keep up with the entries ({@link io.tidemark.controller.raft.QuorumEventQueue#MAX_WAITING_BYTES}); a
 * pool writes snapshots, from an immutable image. Methods that take one of JRaft's locks are called by a worker, never
 * by a shard.
 *
 * <p><b>Failures.</b> During the start a damaged log or snapshot is a refusal,
 * {@link io.tidemark.controller.raft.RaftRefused}. After that, a committed entry that is malformed or contradicts the
 * image, and any error that makes JRaft stop a node, are broken invariants and end the process.
 */
@NullMarked
package io.tidemark.controller.raft;

import org.jspecify.annotations.NullMarked;
