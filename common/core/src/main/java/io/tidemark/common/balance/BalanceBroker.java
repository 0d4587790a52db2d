package io.tidemark.common.balance;

import org.jspecify.annotations.Nullable;

/**
 * A broker that replicas lie on or can move to.
 *
 * @param rack the rack; all brokers without one count as one rack, as for new partitions
 * @param roomBytes the most bytes that may be copied to it; {@link Long#MAX_VALUE} if unknown
 */
public record BalanceBroker(int id, @Nullable String rack, BrokerRole role, long roomBytes) {}
