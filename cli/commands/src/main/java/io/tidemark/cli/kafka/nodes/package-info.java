/**
 * The tools {@code kafka-cluster.sh} and {@code kafka-broker-api-versions.sh}, which describe a cluster's nodes.
 * Containers use them as health checks. Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.kafka.nodes;

import org.jspecify.annotations.NullMarked;
