/**
 * Tests of the distribution and of its commands.
 */
@NullMarked
package io.tidemark.testing.system.commands;

import org.jspecify.annotations.NullMarked;
