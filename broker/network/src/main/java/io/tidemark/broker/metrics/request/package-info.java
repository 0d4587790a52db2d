/**
 * Counts the requests of clients and the time that they take, on the shard of each connection: the connection passes
 * each response that it sends to {@link io.tidemark.broker.metrics.request.RequestMeters}, with the times that it has
 * read anyway.
 */
@NullMarked
package io.tidemark.broker.metrics.request;

import org.jspecify.annotations.NullMarked;
