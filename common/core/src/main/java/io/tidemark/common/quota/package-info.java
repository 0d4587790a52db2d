/**
 * The arithmetic of client quotas (KIP-13, KIP-124, KIP-546, KIP-612), which brokers and controllers share: which limit
 * applies to whom ({@link io.tidemark.common.quota.ClientLimits}), and how long somebody must wait who exceeds it
 * ({@link io.tidemark.common.quota.WindowedRate}).
 *
 * <p>Threads: limits are immutable. A meter is updated by all shards at once, without a lock, so a client whose
 * connections belong to several shards has one exact rate.
 */
@NullMarked
package io.tidemark.common.quota;

import org.jspecify.annotations.NullMarked;
