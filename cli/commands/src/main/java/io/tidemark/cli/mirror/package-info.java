/**
 * {@code tidemark mirror}: defines mirrors, shows their progress, and promotes, verifies and reverses them. Owned by
 * the command's main thread.
 */
@NullMarked
package io.tidemark.cli.mirror;

import org.jspecify.annotations.NullMarked;
