/**
 * The handlers of requests about share groups (KIP-932).
 *
 * <p>Records: consumers fetch and acknowledge them with the leaders of their partitions, in {@code broker.share.session}
 * and {@code broker.share.partition}.
 *
 * <p>The state of share partitions: brokers send these requests to the coordinators on other brokers, which are in
 * {@code broker.share.state}. {@link io.tidemark.broker.share.api.ShareStateApi} has what their handlers have in common.
 *
 * <p>{@link io.tidemark.broker.share.api.ShareService} joins the module to the node, and lists the handlers.
 *
 * <p><b>Threads.</b> A request starts on the shard of its connection, and is processed on the shards that own the
 * coordinators.
 */
@NullMarked
package io.tidemark.broker.share.api;

import org.jspecify.annotations.NullMarked;
