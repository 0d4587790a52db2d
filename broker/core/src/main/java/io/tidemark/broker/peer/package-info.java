/**
 * The client inside the broker: its requests to other brokers and to itself, in Kafka's protocol, on the inter-broker
 * listener.
 *
 * <pre>
 *   {@link io.tidemark.broker.peer.BrokerClient}   finds the leader or the coordinator, retries, and writes batches
 *   {@link io.tidemark.broker.peer.RetryPolicy}    says which errors are retried, and after which pause
 *   {@link io.tidemark.broker.peer.BrokerCalls}    sends a request to a broker once, from any thread
 *   {@link io.tidemark.broker.net.link.RequestQueue}   queues the requests of one connection, and times them out
 * </pre>
 *
 * <p><b>Failures.</b> When a connection closes, all its pending requests fail, and the next request opens a new one.
 *
 * <p><b>Separate connections.</b> A broker answers the requests of a connection in their order. If a request waits for
 * one whose response is behind its own, neither ends before a timeout: a transactional write waits for its verification,
 * and that for the markers of the last transaction. So each kind of request has its own {@code BrokerCalls}, and with it
 * its own connections. That also keeps a request that waits for records or replicas from delaying those of other kinds.
 */
@NullMarked
package io.tidemark.broker.peer;

import org.jspecify.annotations.NullMarked;
