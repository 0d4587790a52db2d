/**
 * Lets Kafka's clients run inside a broker, as a user of the console. They have no sockets and no credentials: their
 * frames travel over links between brokers, each of which the receiving broker has bound to that user first.
 *
 * <p>One event loop owns the links. Clients pass their requests to it as tasks, and poll a queue for the results.
 */
@NullMarked
package io.tidemark.broker.console.link;

import org.jspecify.annotations.NullMarked;
