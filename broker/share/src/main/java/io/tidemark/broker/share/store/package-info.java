/**
 * The client side of the share coordinators: the members' coordinators and the partitions' leaders use it to store the
 * state of share partitions, wherever its coordinator is.
 *
 * <pre>
 *   initialize, read, summarize, delete -------------> {@code CoordinatorCalls} -> {@code CoordinatorLink} -> here: {@code ShareCoordinators}
 *   write -> {@code OrderedWrites}: one at a time ------^  combine and repeat                       -> another broker: {@code BrokerCalls}
 *            for each share partition
 * </pre>
 *
 * <p><b>Order.</b> A write begins when the one before it is over. If a response is lost, the request may still be on its
 * way; {@link io.tidemark.broker.share.state.RequestOrder} lets the coordinator refuse it when it arrives too late.
 *
 * <p><b>Threads.</b> Everything is owned by one shard, except {@link io.tidemark.broker.share.store.CoordinatedStateStore},
 * which is thread-safe.
 */
@NullMarked
package io.tidemark.broker.share.store;

import org.jspecify.annotations.NullMarked;
