/**
 * Records and queues over HTTP. The gateway is a client of its own cluster: it sends Kafka's requests on links that are
 * delegated to the user, so each broker's ACLs, quotas, validation and audit log apply as to any other client.
 *
 * <p>{@code RestApplication} passes a call to a route of {@code write}, {@code read}, {@code queue} or {@code describe}.
 * The pool {@code rest-worker} parses, encodes and renders. The event loop {@code rest-0} owns the links of {@code client}
 * and all that waits. The listener's own loop only moves bytes. Reads and queues have a second gateway with its own links,
 * on {@code rest-read-0} and {@code rest-read-worker}.
 */
@NullMarked
package io.tidemark.broker.rest;

import org.jspecify.annotations.NullMarked;
