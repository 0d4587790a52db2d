/**
 * The transaction coordinator: which producer has a transactional id, which partitions are part of the open transaction,
 * and how it ends. It runs on the runtime in {@code broker.coordinator}; its log format is in {@code transaction.state}.
 *
 * <pre>
 *   broker.api -> {@link io.tidemark.broker.transaction.coordinator.TransactionCoordinators} -> {@code TransactionStateMachine} of the id's partition
 *                   {@code InitProducerIdRequests}: InitProducerId                {@code EndTxnRequests}: EndTxn
 *                   {@code TransactionPartitions}: AddPartitionsToTxn              {@code TransactionCompletion}: markers to all partitions
 * </pre>
 *
 * <p><b>Threads.</b> A state machine is owned by the shard of its partition.
 */
@NullMarked
package io.tidemark.broker.transaction.coordinator;

import org.jspecify.annotations.NullMarked;
