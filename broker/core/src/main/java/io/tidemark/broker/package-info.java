/**
 * The broker and the process around it: the network of client listeners ({@code net}), the handlers of Kafka's
 * requests ({@code api}), the coordinators of groups and transactions, the replicas, and the node that starts and
 * stops them all ({@code node}).
 *
 * <p>Connections and partitions belong to shards. A request is split by the shards that own its partitions, and its
 * response is assembled from their results. The module may use everything except {@code deploy} and {@code cli}.
 */
@NullMarked
package io.tidemark.broker;

import org.jspecify.annotations.NullMarked;
