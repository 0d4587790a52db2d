/**
 * A small non-blocking client of Kafka's protocol that acts as the users of the HTTP listener: links to brokers, the leaders
 * of topics, retries, and the bounds on all of these. The gateway's event loop owns all state.
 */
@NullMarked
package io.tidemark.broker.rest.client;

import org.jspecify.annotations.NullMarked;
