/**
 * Runs the commands of {@code docs/operations/operations.md} as an operator types them, so that the page stays true.
 */
@NullMarked
package io.tidemark.testing.system.operations;

import org.jspecify.annotations.NullMarked;
