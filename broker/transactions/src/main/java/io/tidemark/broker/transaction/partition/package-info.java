/**
 * Transactions in the partitions that this broker leads: verifies transactional writes before they are appended, and
 * appends the markers that end transactions.
 *
 * <pre>
 *   records, offsets -> {@link io.tidemark.broker.transaction.partition.TransactionVerifier} --AddPartitionsToTxn--> the coordinator, on any broker
 *                         |  verified
 *                         v
 *                       the partition's log
 *                         ^
 *                         |  after the verifier was notified
 *   the coordinator --WriteTxnMarkers--> {@link io.tidemark.broker.transaction.partition.MarkerAppends}
 * </pre>
 *
 * <p><b>The hazard</b> is a record behind the marker that should have ended its transaction: no other marker would follow,
 * and the last stable offset would never advance. So a response of the coordinator is valid only if no marker of that
 * producer was appended since the request, and this broker has led the partition all the time; otherwise the request is
 * sent again.
 *
 * <p><b>Threads.</b> The state of a partition is owned by its shard.
 */
@NullMarked
package io.tidemark.broker.transaction.partition;

import org.jspecify.annotations.NullMarked;
