/**
 * The routes that describe the cluster, in the shapes of Confluent's REST Proxy, and the OpenAPI file. They ask this broker
 * for metadata as the user, and keep no state.
 */
@NullMarked
package io.tidemark.broker.rest.describe;

import org.jspecify.annotations.NullMarked;
