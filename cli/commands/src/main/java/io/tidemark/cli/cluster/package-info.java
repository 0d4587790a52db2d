/**
 * Connects commands to a cluster: the options, Kafka's clients, and messages for their exceptions. Called by a
 * command's main thread; blocks until the cluster has responded or a timeout passes.
 */
@NullMarked
package io.tidemark.cli.cluster;

import org.jspecify.annotations.NullMarked;
