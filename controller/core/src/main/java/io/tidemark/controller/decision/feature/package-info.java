/**
 * The decision about feature levels, which depend on what all nodes of the cluster support.
 *
 * <p>A pure function. Threads: any; in production the controller's shard.
 */
@NullMarked
package io.tidemark.controller.decision.feature;

import org.jspecify.annotations.NullMarked;
