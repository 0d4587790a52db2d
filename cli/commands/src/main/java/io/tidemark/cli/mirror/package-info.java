/**
 * {@code tidemark mirror}: defines mirrors, shows their progress, and decides when a promotion loses nothing. The
 * commands ask every broker of this cluster and join the answers; the nodes talk to the source. Owned by the command's
 * main thread.
 */
@NullMarked
package io.tidemark.cli.mirror;

import org.jspecify.annotations.NullMarked;
