/**
 * Decisions about topics: creating and deleting them, and adding partitions.
 *
 * <p>An error of one topic in a request concerns that topic alone; the others are handled. All records of one request
 * are one batch, which has to fit into one entry of the log ({@link io.tidemark.controller.decision.BoundedBatch});
 * topics that do not fit are refused.
 *
 * <p><b>A new partition</b> has leader epoch and partition epoch 0. Its ISR has the replicas that can lead: brokers
 * that are fenced, in controlled shutdown or leaving are not in it. The first member leads. The log directories of its
 * replicas are not known yet.
 *
 * <p><b>Replication factor and number of partitions</b>, if the request does not specify them, are the controller's
 * {@code default.replication.factor} and {@code num.partitions}. An internal topic has keys of its own for them. A
 * replication factor that is not set is the number of brokers, up to three.
 *
 * <p>Pure functions. Threads: any; in production the controller's shard.
 */
@NullMarked
package io.tidemark.controller.decision.topic;

import org.jspecify.annotations.NullMarked;
