package io.tidemark.broker.peer;

import io.tidemark.common.metadata.record.Listener;
import java.util.Optional;

/** Returns the addresses at which brokers reach each other. Called on any shard. */
@FunctionalInterface
public interface BrokerAddresses {
    /** Returns a broker's address on the inter-broker listener, or empty if it is not known. */
    Optional<Listener> of(int brokerId);
}
