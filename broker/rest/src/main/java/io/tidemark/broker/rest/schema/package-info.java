/**
 * Finds and registers schemas for the gateway. It calls this node's registry as the user, so the registry's rights and audit
 * log apply, and takes the parsed schemas from the registry's cache.
 */
@NullMarked
package io.tidemark.broker.rest.schema;

import org.jspecify.annotations.NullMarked;
