/**
 * Starts and stops a node. The start opens the parts in an order in which the node serves only when it is ready; the
 * stop closes them in an order that loses no data.
 *
 * <pre>
 *   addresses reserved -> controller, if it has that role -> cluster id -> logs open -> registered -> metadata applied
 *                      -> unfenced -> listeners accept connections: the node serves
 *   stop: another controller active -> backlog copied by the followers -> partitions led by others
 *               -> listeners closed -> shards stopped -> logs closed cleanly -> controller stopped
 * </pre>
 *
 * <p>The addresses are reserved first, since the broker registers with them, and since an operator should learn
 * immediately if another process uses one. The listeners accept connections only when the broker's own metadata image
 * shows it unfenced. Earlier, responses would come from incomplete metadata, and a client whose connection is
 * accepted but not served would not try another node. The controllers probe the broker's port to detect that it has
 * stopped, but only while it is unfenced.
 *
 * <p>{@code Node} responds to requests for metrics and health before the first of these steps and after the
 * last one. Without its port the node serves clients all the same.
 *
 * <p>{@code BrokerNode} has that order. What a broker does between its start and its stop is divided into services; a
 * new one is a line in the list of {@code BrokerServices}.
 *
 * <p>A {@link io.tidemark.common.task.StopRequest} cancels the start in each of these states; the node is then closed
 * as in any other stop.
 *
 * <p><b>Threads.</b> Starting and stopping block the thread that runs the node. In between, the shards own the state.
 */
@NullMarked
package io.tidemark.broker.node;

import org.jspecify.annotations.NullMarked;
