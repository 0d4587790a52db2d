package io.tidemark.controller.lifecycle;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.port.Clock;
import java.util.HashMap;
import java.util.Map;

/** Since when each broker has worked without being replaced. Owned by the controller's shard; one entry for each broker. */
final class BrokerReturns {
    private static final long AWAY = Long.MAX_VALUE;

    private final Clock clock;
    private final Map<Integer, Long> workingSinceMs = new HashMap<>();

    BrokerReturns(Clock clock) {
        this.clock = clock;
    }

    void onHeartbeat(BrokerImage broker, boolean isStalled) {
        workingSinceMs.putIfAbsent(broker.id(), Long.MIN_VALUE);
        if (broker.isFenced())
            onReplaced(broker.id());
        else if (!isStalled)
            workingSinceMs.replace(broker.id(), AWAY, clock.monotonicMs());
    }

    /** Records that a broker loses leaders for being silent or stalled. */
    void onReplaced(int brokerId) {
        workingSinceMs.put(brokerId, AWAY);
    }

    boolean hasWorkedFor(int brokerId, long ms) {
        return workingSinceMs.getOrDefault(brokerId, AWAY) <= clock.monotonicMs() - ms;
    }

    void forget() {
        workingSinceMs.clear();
    }
}
