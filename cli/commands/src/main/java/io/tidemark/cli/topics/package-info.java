/**
 * {@code tidemark topics}: creates, shows, changes and deletes topics. Each command sends a few requests, and prints after it
 * has all responses. Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.topics;

import org.jspecify.annotations.NullMarked;
