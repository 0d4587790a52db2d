package io.tidemark.broker.node;

import io.tidemark.broker.catalog.Catalog;
import io.tidemark.broker.catalog.CatalogJob;
import io.tidemark.broker.catalog.RemoteStorage;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.replication.objectstore.Transfers;
import java.util.Optional;

/** Describes topics and groups in the remote storage, if the node has one. */
final class CatalogService implements BrokerService {
    private final Optional<CatalogJob> job;

    CatalogService(NodeContext context, Optional<RemoteStorage> remoteStorage, GroupCoordinators groups) {
        NodeEnvironment environment = context.environment();
        job = remoteStorage.map(storage -> new CatalogJob(
                new CatalogJob.Ports(new Catalog(storage.store()), storage.writer(),
                        storage.transfers(context.metadataShard()),
                        context.images(), groups::committedStates, environment.clock(),
                        Transfers.backoff(environment.randomness())),
                storage.intervalMs()));
    }

    @Override
    public void begin() {
        job.ifPresent(CatalogJob::begin);
    }

    @Override
    public void onRegistered(long brokerEpoch) {
        job.ifPresent(each -> each.onRegistered(brokerEpoch));
    }

    @Override
    public void onDelta(ClusterDelta delta) {
        job.ifPresent(each -> each.onDelta(delta));
    }

    @Override
    public void close() {
        job.ifPresent(CatalogJob::close);
    }
}
