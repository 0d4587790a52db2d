/**
 * The pages of the cluster as a whole. Their fast parts ask only the serving node, so they show a failure at once and
 * work without a quorum. The diagnosis, which asks all nodes and may wait for them, is loaded beside those.
 */
@NullMarked
package io.tidemark.broker.console.cluster;

import org.jspecify.annotations.NullMarked;
