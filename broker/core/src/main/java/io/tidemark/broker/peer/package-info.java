/**
 * Requests of this broker to other brokers and to itself, in Kafka's protocol, on the inter-broker listener.
 *
 * <pre>
 *   a caller on any thread -> {@link io.tidemark.broker.peer.BrokerCalls} -> {@link io.tidemark.broker.peer.PendingCalls} -> the other broker
 * </pre>
 *
 * <p><b>Failures.</b> Nothing is retried here. When a connection closes, all its pending requests fail, and the next
 * request opens a new one. The caller decides whether to retry.
 *
 * <p><b>Order.</b> A broker answers the requests of a connection in their order, so a slow request delays those
 * behind it. Requests that may be slow therefore use their own {@code BrokerCalls}, and so their own connections.
 */
@NullMarked
package io.tidemark.broker.peer;

import org.jspecify.annotations.NullMarked;
