/**
 * Tests of {@code tidemark security}: the files that it writes are those that a node reads, and whose certificates Java
 * and Kafka's clients accept.
 */
@NullMarked
package io.tidemark.testing.system.security;

import org.jspecify.annotations.NullMarked;
