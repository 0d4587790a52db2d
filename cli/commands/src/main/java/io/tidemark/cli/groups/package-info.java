/**
 * {@code tidemark groups}: shows groups of all kinds and their lag, resets their offsets, and deletes them. Each command
 * sends a few requests, and prints after it has all responses. Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.groups;

import org.jspecify.annotations.NullMarked;
