/**
 * Assembles a controller from the quorum, the active controller and the RPC server.
 *
 * <pre>
 *   port -> {@link io.tidemark.controller.node.ControllerCallServer} -> hello | forwarded requests | pulls
 *   raft -> {@link io.tidemark.controller.node.CommittedFanOut} -> active controller, pulls
 *                                    `-> sweeps after a change of configs
 * </pre>
 *
 * <p><b>Threads.</b> A controller has one event loop, which is both its shard and the thread of its port, a few
 * workers, and JRaft's threads. Starting and closing block; everything else is confined to the shard.
 */
@NullMarked
package io.tidemark.controller.node;

import org.jspecify.annotations.NullMarked;
