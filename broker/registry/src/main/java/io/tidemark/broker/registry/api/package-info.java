/**
 * The REST API. {@link io.tidemark.broker.registry.api.RegistryApplication} finds a call's route on the listener's event
 * loop, waits for an image that is up to date, and runs the route on the registry's pool. A route gets a subject only by
 * naming the right that it needs on it.
 */
@NullMarked
package io.tidemark.broker.registry.api;

import org.jspecify.annotations.NullMarked;
