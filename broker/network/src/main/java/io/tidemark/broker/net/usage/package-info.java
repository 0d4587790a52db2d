/**
 * The metrics of what each user uses of this broker: bytes, counted as the quotas count them, and throttled time.
 *
 * <pre>
 *   {@link io.tidemark.broker.net.usage.ConnectionUsage} --> {@link io.tidemark.broker.net.usage.UserUsage} <-- {@link io.tidemark.broker.net.usage.UsageByUser} --> the page of metrics
 * </pre>
 *
 * <p><b>Threads.</b> A connection looks its user up once, on its shard. After that a request costs an atomic addition,
 * without a lock or an allocation. The thread of the metrics reads the sums, and removes idle users.
 */
@NullMarked
package io.tidemark.broker.net.usage;

import org.jspecify.annotations.NullMarked;
