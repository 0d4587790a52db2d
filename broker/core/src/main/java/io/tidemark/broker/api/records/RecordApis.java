package io.tidemark.broker.api.records;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.fetch.FetchConnections;
import io.tidemark.broker.fetch.FetchSessionFactory;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.transactional.TransactionVerification;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.port.Clock;
import java.util.List;

/** Creates the handlers of the keys about the records of partitions. */
public final class RecordApis {
    private RecordApis() {}

    /** Returns one handler for each key. */
    public static List<ApiHandler<?, ?>> all(NodeConfig config, MetadataCache images, ReplicaHost replicas,
            Clock clock, TransactionVerification verifier, FetchConnections connections) {
        return List.of(new ProduceApi(images, replicas, clock, verifier),
                new FetchApi(images, new FetchSessionFactory(images, replicas), connections,
                        config.get(ReplicationKeys.FETCH_MAX_BYTES), config.usesRackAwareSelector()),
                new ListOffsetsApi(config, images, replicas), new OffsetForLeaderEpochApi(images, replicas),
                new DeleteRecordsApi(images, replicas), new DescribeProducersApi(images, replicas));
    }
}
