/**
 * The command {@code tidemark metadata}, which shows the cluster's metadata from a controller's disk. The package
 * {@code io.tidemark.controller.inspect} reads and interprets the files; {@code io.tidemark.common.metadata.tree}
 * builds the tree. The commands that replace that metadata, {@code adopt} and {@code quorum recover}, are here too.
 *
 * <p>Runs on the process's main thread. The tree is built while it is printed, a line at a time.
 */
@NullMarked
package io.tidemark.deploy.metadata;

import org.jspecify.annotations.NullMarked;
