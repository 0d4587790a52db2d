package io.tidemark.controller.lifecycle;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.task.Outcome.Answered;
import io.tidemark.controller.decision.partition.LoseDirectoriesSweep;
import io.tidemark.controller.lifecycle.BrokerSweeps.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a sweep when a heartbeat reports failed log directories (KIP-858). A sweep that was replaced by another one is
 * started again by a later heartbeat, and so is one of the previous active controller: it finds what is left. Owned by
 * the controller's shard.
 */
final class OfflineLogDirectories {
    private static final Logger LOG = LoggerFactory.getLogger(OfflineLogDirectories.class);

    /** The directories that were swept for one registration of a broker. */
    private record Swept(long brokerEpoch, Set<Uuid> directories) {}

    private final BrokerSweeps sweeps;
    private final Map<Integer, Swept> swept = new HashMap<>();

    OfflineLogDirectories(BrokerSweeps sweeps) {
        this.sweeps = sweeps;
    }

    /** Handles the offline directories of a heartbeat. */
    void onHeartbeat(BrokerImage broker, List<Uuid> offline) {
        if (offline.isEmpty())
            return;
        Set<Uuid> all = new HashSet<>(offline);
        Swept last = swept.get(broker.id());
        boolean isKnown = last != null && last.brokerEpoch == broker.epoch()
                && last.directories.containsAll(all);
        if (isKnown || sweeps.kind(broker.id()) != null)
            return;
        LOG.warn("Broker {} reported the log directories {} as offline", broker.id(), all);
        sweeps.begin(Kind.LOSE_DIRECTORIES, broker.id(),
                new LoseDirectoriesSweep(broker.id(), broker.epoch(), all), () -> {}, outcome -> {
                    if (outcome instanceof Answered<?>)
                        swept.put(broker.id(), new Swept(broker.epoch(), all));
                });
    }

    /** Clears the state when this node is no longer active. */
    void forget() {
        swept.clear();
    }
}
