/**
 * A broker's client of the controllers: finds the active controller, registers the broker and keeps its session alive,
 * replicates the metadata, and forwards commands.
 *
 * <pre>
 *   {@link io.tidemark.controller.client.ControllerClient} all of it together, for a node
 *     {@code ControllerSession}    Starting -> Registering -> Registered -> Running -> ShuttingDown -> Stopped
 *     {@code MetadataPuller}   committed entries and snapshots -> ClusterImage -> {@link io.tidemark.controller.client.MetadataListener}
 *     {@code CommandForwarder} Kafka's requests -> the active controller -> {@link io.tidemark.common.task.Outcome}
 *       {@code ControllerChannel}  calls to the active controller, and the search for it
 *         {@code ControllerCalls}  (port) calls to a node by its id
 * </pre>
 *
 * <p><b>Finding the active controller.</b> Each response names the active controller, as far as the responding one
 * knows it. When none is known, or the known one fails or falls silent, hellos are sent to all voters in parallel,
 * every few tens of milliseconds. A controller that reports itself as active is trusted; reports by others about a
 * controller that has just failed are not. A controller of an older epoch than the latest known one is never followed.
 *
 * <p><b>Certainty.</b> A broker acts only on committed metadata, which it gets by pulls. A command that was sent and
 * has no response may have been executed. {@link io.tidemark.controller.call.RepeatPolicy} lets most commands of
 * clients be sent again: the controller looks for the receipt of an earlier attempt, so they take effect once. For any
 * other command, or if the receipt may be missing, the caller gets an unknown outcome.
 *
 * <p><b>Threads.</b> Everything is confined to one shard of the broker; listeners are called on it. Only the parsing
 * of snapshots runs on a pool, and returns its result as a task. Images and deltas are safe on any thread.
 */
@NullMarked
package io.tidemark.controller.client;

import org.jspecify.annotations.NullMarked;
