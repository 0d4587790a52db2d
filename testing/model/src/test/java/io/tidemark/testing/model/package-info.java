/**
 * Checks the replication protocol in every state that can be reached within stated bounds.
 *
 * <p>{@link io.tidemark.testing.model.ReplicationSearchTest} runs the search of the package {@code search} over the
 * {@code cluster}, whose {@code broker}s and {@code controller} are the product's code.
 * {@link io.tidemark.testing.model.ProtocolBugsTest} shows that it can fail.
 */
@NullMarked
package io.tidemark.testing.model;

import org.jspecify.annotations.NullMarked;
