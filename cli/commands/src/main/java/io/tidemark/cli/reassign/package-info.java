/**
 * {@code tidemark reassign}: plans where replicas are to lie, moves them, and shows how far that is.
 *
 * <p>The cluster copies; {@link io.tidemark.cli.reassign.PlanExecution} only starts some partitions at a time, so that
 * not everything is copied at once. When it ends early, what it started goes on. Owned by the command's main thread; a
 * shutdown hook only asks it to stop.
 */
@NullMarked
package io.tidemark.cli.reassign;

import org.jspecify.annotations.NullMarked;
