/**
 * Applies the client quotas to requests (KIP-13, KIP-124, KIP-219, KIP-599).
 *
 * <pre>
 *   ApiRouter --> {@link io.tidemark.broker.quota.RequestQuotas quotas} --> access control --> handler
 *                    |-- charges {@link io.tidemark.common.quota.UsageMeter meters}, which all shards share
 *                    |-- writes the delay into the response, which is sent at once
 *                    `-- mutes the connection for as long
 * </pre>
 *
 * <p>Requests between brokers, which their handlers identify, are exempt. While no quota is set, a request costs one
 * volatile read more.
 *
 * <p><b>Threads.</b> A request is charged on the shard of its connection. No shard waits for another: a meter consists
 * of atomic numbers. The limits are replaced by the shard that applies the metadata.
 */
@NullMarked
package io.tidemark.broker.quota;

import org.jspecify.annotations.NullMarked;
