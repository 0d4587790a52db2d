package io.tidemark.deploy.restore;

import io.tidemark.broker.catalog.Catalog;
import io.tidemark.broker.catalog.CatalogHeartbeat;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.port.Clock;
import io.tidemark.replication.objectstore.DamagedObjectException;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The heartbeats in a store. They are judged as of the time before they were read: a cluster goes on writing them,
 * however long the command takes afterwards.
 */
record RunningClusters(long readMs, Collection<CatalogHeartbeat> heartbeats) {
    static RunningClusters read(Catalog catalog, Clock clock, Consumer<DamagedObjectException> damage)
            throws IOException {
        long readMs = clock.wallMs();
        return new RunningClusters(readMs, catalog.heartbeats(damage).values());
    }

    /** Says in a sentence which running cluster uses a topic, if one does. */
    Optional<String> userOf(String topicId, String name) {
        return heartbeats.stream()
                .filter(each -> each.remainingMs(readMs) > 0 && each.topicIds().contains(topicId))
                .findFirst()
                .map(each -> "The cluster %s used '%s' %s ago, and counts as running for another %s"
                        .formatted(each.clusterId(), name,
                                Wording.duration(Math.max(0, readMs - each.writtenMs())),
                                Wording.duration(each.remainingMs(readMs))));
    }
}
