/**
 * {@code tidemark quorum}: shows the controllers that vote, and adds and removes them one at a time (KIP-853).
 * {@link io.tidemark.cli.quorum.QuorumState} decides what a change would mean for the majority before it is requested.
 * Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.quorum;

import org.jspecify.annotations.NullMarked;
