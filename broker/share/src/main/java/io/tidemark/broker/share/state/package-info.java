/**
 * The share coordinator: stores which records of share groups are to be delivered again, and which are done. It runs on the runtime in
 * {@code broker.coordinator}, with a state machine for each partition of {@code __share_group_state} that this broker leads.
 *
 * <pre>
 *   broker.share.store, broker.api.share -> {@link io.tidemark.broker.share.state.ShareCoordinators}
 *                -> {@link io.tidemark.broker.share.state.StateRequest}s -> {@code ShareStateMachine}
 *                -> snapshots and updates in the log, which {@code StateLogPruning} keeps short
 * </pre>
 *
 * <p><b>Threads.</b> A state machine is owned by the shard of its partition.
 */
@NullMarked
package io.tidemark.broker.share.state;

import org.jspecify.annotations.NullMarked;
