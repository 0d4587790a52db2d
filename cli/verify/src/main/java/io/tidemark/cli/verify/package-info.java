/**
 * The command that verifies a user's own cluster, and the processes that load a cluster under test. The workload, the
 * history and the checker have packages of their own.
 *
 * <p>Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.verify;

import org.jspecify.annotations.NullMarked;
