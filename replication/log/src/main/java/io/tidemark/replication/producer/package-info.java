/**
 * The states of a log's idempotent and transactional producers (KIP-98, KIP-360, KIP-890): epochs, sequence numbers and
 * open transactions, with their snapshots, and the index of aborted transactions.
 *
 * <p>{@link io.tidemark.replication.producer.ProducerStates} is a function of the batches in the log. A leader checks
 * each batch against it before the append; every replica updates it afterwards, and computes the last stable offset
 * from it. Snapshots make it unnecessary to read the log from its start. The formats of snapshots and indexes are
 * Kafka's.
 *
 * <p><b>Ownership.</b> All of it belongs to the shard of the partition; reading and writing the files blocks.
 */
@NullMarked
package io.tidemark.replication.producer;

import org.jspecify.annotations.NullMarked;
