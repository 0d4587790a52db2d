/**
 * The options and profiles that tell a command how to connect to a cluster and its schema registry, and the wait for a
 * cluster that is not ready yet. Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.cluster;

import org.jspecify.annotations.NullMarked;
