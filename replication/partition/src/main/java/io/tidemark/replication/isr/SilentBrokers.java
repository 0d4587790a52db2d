package io.tidemark.replication.isr;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.port.Shard;
import java.util.LinkedHashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brokers that have kept a produce request waiting for too long, in any partition of the shard, and that have fetched
 * nothing from the shard since. A client has a bounded number of requests in flight, so its writes to further
 * partitions arrive only after the first ones are answered: without this set each such wave would wait for the same
 * hung broker again. A broker stays in the set for {@code replica.lag.time.max.ms} at most. Owned by the shard.
 */
final class SilentBrokers {
    private static final Logger LOG = LoggerFactory.getLogger(SilentBrokers.class);

    private final Shard shard;
    private final long replicaLagTimeMaxMs;
    private final Set<IsrTracker.Listener> leaders = new LinkedHashSet<>();
    private BrokerIds silent = BrokerIds.NONE;

    SilentBrokers(Shard shard, long replicaLagTimeMaxMs) {
        this.shard = shard;
        this.replicaLagTimeMaxMs = replicaLagTimeMaxMs;
    }

    /** Registers a leader, which then checks its ISR whenever a broker is found silent. */
    void add(IsrTracker.Listener leader) {
        leaders.add(leader);
    }

    void remove(IsrTracker.Listener leader) {
        leaders.remove(leader);
    }

    /**
     * Adds a broker that has kept a produce request waiting for too long. If it is new, all leaders check whether they have
     * requests that wait for it.
     */
    void markSilent(int brokerId) {
        if (silent.contains(brokerId))
            return;
        silent = silent.plus(brokerId);
        LOG.info("Broker {} has stopped fetching from {}; removing it from the ISRs whose writers wait",
                brokerId, shard);
        shard.execute(() -> leaders.forEach(IsrTracker.Listener::checkSilentFollowers));
        shard.schedule(replicaLagTimeMaxMs, () -> markActive(brokerId));
    }

    /** Removes a broker, because it has fetched something or its time is up. */
    void markActive(int brokerId) {
        silent = silent.minus(brokerId);
    }

    /** Clears the set, because this broker itself was stalled. */
    void clear() {
        silent = BrokerIds.NONE;
    }

    boolean contains(int brokerId) {
        return silent.contains(brokerId);
    }

    boolean isAnyIn(BrokerIds isr) {
        return silent.containsAny(isr);
    }
}
