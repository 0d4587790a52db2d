/**
 * Checks the project's own sources for violations of rules that no compiler checks. The sources are parsed with javac's
 * parser, so that a word in a comment does not count as a call.
 */
@NullMarked
package io.tidemark.testing.rules;

import org.jspecify.annotations.NullMarked;
