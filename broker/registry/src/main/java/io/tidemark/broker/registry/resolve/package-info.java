/**
 * Turns what the registry stores into parsed schemas: follows references within limits, and caches the results. Safe on
 * any thread, but too slow for a shard or an event loop.
 */
@NullMarked
package io.tidemark.broker.registry.resolve;

import org.jspecify.annotations.NullMarked;
