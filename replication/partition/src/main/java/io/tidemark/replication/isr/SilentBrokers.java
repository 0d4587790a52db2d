package io.tidemark.replication.isr;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.replica.ReplicationLimits;
import java.util.LinkedHashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client has a bounded number of requests in flight, so its writes arrive in waves, and each wave would wait for the same
 * hung broker again. So the leaders of a shard share the brokers that any of them has found silent. Owned by the shard.
 */
final class SilentBrokers {
    private static final Logger LOG = LoggerFactory.getLogger(SilentBrokers.class);

    private final Shard shard;
    private final ReplicationLimits limits;
    private final Set<IsrTracker.Listener> leaders = new LinkedHashSet<>();

    /** Invariant: none of them has fetched from this shard since it was added, at most one lag time ago. */
    private BrokerIds silent = BrokerIds.NONE;

    SilentBrokers(Shard shard, ReplicationLimits limits) {
        this.shard = shard;
        this.limits = limits;
    }

    /** Registers a leader, which then checks its members whenever a broker is found silent. */
    void add(IsrTracker.Listener leader) {
        leaders.add(leader);
    }

    void remove(IsrTracker.Listener leader) {
        leaders.remove(leader);
    }

    boolean contains(int brokerId) {
        return silent.contains(brokerId);
    }

    boolean isAnyIn(BrokerIds isr) {
        return silent.containsAny(isr);
    }

    void markSilent(int brokerId) {
        if (silent.contains(brokerId))
            return;
        silent = silent.plus(brokerId);
        LOG.info("Broker {} has stopped fetching from {}; removing it from the ISRs whose writers wait",
                brokerId, shard);
        shard.execute(() -> leaders.forEach(IsrTracker.Listener::checkAwaitedMembers));
        shard.schedule(limits.replicaLagTimeMaxMs(), () -> markActive(brokerId));
    }

    void markActive(int brokerId) {
        silent = silent.minus(brokerId);
    }

    /** Called when this broker was stalled itself. */
    void clear() {
        silent = BrokerIds.NONE;
    }
}
