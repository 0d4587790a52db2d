/**
 * Transactions: records in several partitions, and offsets of a group, that are committed or aborted together (KIP-98,
 * with the changes of KIP-890).
 *
 * <pre>
 *   producer -- InitProducerId, EndTxn --> coordinator: the leader of the id's partition of __transaction_state
 *      |                                      ^   |
 *      |                    AddPartitionsToTxn |   | markers, once the decision is committed
 *      |                                      |   v
 *      +-- records, offsets --> {@link io.tidemark.broker.transactional.TransactionVerification} --> partitions, on their leaders
 * </pre>
 *
 * <p>A transaction has ended when the coordinator's record with the decision is committed; then the producer gets its
 * response. The markers only carry the decision to the partitions. They are sent until all partitions have them, by the
 * next coordinator if necessary. A partition is added to a transaction before its first record is appended, so every
 * partition gets its marker.
 *
 * <p>From transaction version 2 on, each transaction ends with a new producer epoch: a delayed request of the producer or
 * of a coordinator has an old epoch and is refused (KAFKA-17754).
 */
@NullMarked
package io.tidemark.broker.transaction;

import org.jspecify.annotations.NullMarked;
