/**
 * {@code tidemark elect}: lets other replicas lead partitions. An unclean election needs the
 * operator's consent, since it can lose records. Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.elect;

import org.jspecify.annotations.NullMarked;
