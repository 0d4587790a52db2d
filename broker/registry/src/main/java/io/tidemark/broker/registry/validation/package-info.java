/**
 * Validates produced records against the registry. While a partition's shard reads a batch, {@code ObservedIds} collects
 * its few distinct schema ids, and {@code RegistryValidation} accepts it there if the node's image has them. Every other
 * batch goes to a pool, where a {@code BatchExamination} reads it again, parses schemas and decodes payloads.
 */
@NullMarked
package io.tidemark.broker.registry.validation;

import org.jspecify.annotations.NullMarked;
