/**
 * Registration, heartbeats and fencing of brokers, on the active controller.
 *
 * <pre>
 *            registers (a sweep)              heartbeats, caught up (a sweep)
 *   unknown --------------------&gt; fenced --------------------------------------&gt; unfenced
 *                                   ^  ^                                             |   | requests shutdown
 *                                   |  '---- silent, gone, requested (a sweep) ------'   v
 *                                   '------- handed over, gone (a sweep) ----- in controlled shutdown
 * </pre>
 *
 * <p>Each arrow is a {@link io.tidemark.controller.decision.Sweep}, since it concerns all partitions of the broker. One
 * runs for each broker at a time, and one of a higher priority replaces one of a lower priority ({@code BrokerSweeps}):
 * while a process registers, the previous incarnation need not be fenced.
 *
 * <p><b>Gone or silent.</b> When the connection closes on which a broker sent its last request, the controller probes
 * the broker's port, and repeats that for a while as long as connections are accepted, since a process that dies may
 * close its port last. If the port refuses connections, the process is gone, and is fenced at once. Otherwise the
 * broker has the rest of its session ({@code broker.session.timeout.ms}); after that it is checked a second time before
 * it is fenced, since this process itself may have been paused. A controller that becomes active has no connections
 * yet: it starts a new session for every unfenced broker, and probes each one. The session of the broker in the same
 * process as the previous active controller ({@code FormerController}) starts at the last contact with that controller.
 *
 * <p><b>Two processes with one id.</b> The second one is registered as soon as the first has no connection, or its
 * session has timed out; until then it gets DUPLICATE_BROKER_REGISTRATION, and tries again. Later requests of the first
 * one get STALE_BROKER_EPOCH.
 *
 * <p><b>Caught up</b> is a broker whose image has all that was committed at its previous heartbeat; at its first
 * heartbeat: its registration. The heartbeat has the image's end offset in {@code currentMetadataOffset}.
 *
 * <p><b>Controlled shutdown</b>: the broker hands over its leadership and leaves the ISRs; then it waits, for a bounded
 * time, until all unfenced brokers have replayed that; then it is fenced, and the response to its heartbeat lets it
 * exit.
 *
 * <p>Responses depend on committed metadata alone and are sent at once, except that to a registration. While all
 * brokers send heartbeats, nothing is written and one timer is set.
 *
 * <p><b>Threads.</b> Everything here belongs to the controller's shard.
 */
@NullMarked
package io.tidemark.controller.lifecycle;

import org.jspecify.annotations.NullMarked;
