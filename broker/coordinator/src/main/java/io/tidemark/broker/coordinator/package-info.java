/**
 * The runtime of coordinators of any kind. It loads the log of a partition that this broker leads, passes requests to a
 * state machine, appends the resulting records, and responds once they are committed. It is independent of groups; of
 * transactions it only needs the rule that their records take effect when they commit.
 *
 * <pre>
 *   this broker leads -> I/O threads load the log -> {@link io.tidemark.broker.coordinator.StateMachine#begin}
 *   request, timer -> {@link io.tidemark.broker.coordinator.StateMachine} in a {@link io.tidemark.broker.coordinator.CoordinatorStep}
 *                       -> records -> appended with acks=all -> the high watermark passes them -> response
 *   another broker leads -> pending requests fail with NOT_COORDINATOR, and the state machine is dropped
 * </pre>
 *
 * <p><b>State.</b> The state in the log is an immutable value. One function replays the records into it, while loading and
 * after each append ({@link io.tidemark.broker.coordinator.LogFormat}). There are always two such values, which share what
 * is equal: the newest, on which decisions are based, and the committed one, which responses show. State that is not in
 * the log (pending requests) belongs to the state machine and ends with the broker's leadership.
 *
 * <p><b>Memory.</b> The runtime charges the newest state to the budgets of its kind
 * ({@link io.tidemark.broker.coordinator.StateSize}), with a reserve for the partitions that this broker may take over.
 *
 * <p><b>Threads.</b> A coordinator and its state machine are owned by the shard of their partition, and all their callbacks
 * run there. I/O threads read the log and replay it.
 */
@NullMarked
package io.tidemark.broker.coordinator;

import org.jspecify.annotations.NullMarked;
