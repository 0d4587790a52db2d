/**
 * The command {@code tidemark node}, which runs one node in the foreground until a signal stops it. It prints one line
 * when the node serves; all other output goes to the log.
 */
@NullMarked
package io.tidemark.deploy.node;

import org.jspecify.annotations.NullMarked;
