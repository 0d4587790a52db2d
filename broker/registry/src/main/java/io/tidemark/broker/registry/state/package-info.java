/**
 * The content of the registry: an immutable {@link io.tidemark.broker.registry.state.RegistryImage}, and the records
 * that lead from one image to the next. Every node builds the same image from the same records. Nothing here parses a
 * schema, so a shard may use it.
 */
@NullMarked
package io.tidemark.broker.registry.state;

import org.jspecify.annotations.NullMarked;
