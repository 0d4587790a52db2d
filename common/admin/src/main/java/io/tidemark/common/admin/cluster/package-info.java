/**
 * Connects to a cluster, explains the failures of Kafka's clients, and reads topics, offsets, settings and the status
 * of nodes. A call blocks until the cluster has responded or a timeout passes.
 */
@NullMarked
package io.tidemark.common.admin.cluster;

import org.jspecify.annotations.NullMarked;
