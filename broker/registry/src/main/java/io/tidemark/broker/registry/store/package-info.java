/**
 * Keeps the registry in the topic {@code _schemas}. Every node follows its committed records, and any node writes: it
 * decides on its own image, and the partition's leader appends the records only if the log still ends where that image
 * does. So there is no writer to elect, and one that is behind is refused.
 *
 * <p><b>Threads.</b> The metadata's event loop owns the state. Replaying and deciding run on a pool.
 */
@NullMarked
package io.tidemark.broker.registry.store;

import org.jspecify.annotations.NullMarked;
