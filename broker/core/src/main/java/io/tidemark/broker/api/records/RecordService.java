package io.tidemark.broker.api.records;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.fetch.FetchConnections;
import io.tidemark.broker.fetch.FetchSessionFactory;
import io.tidemark.broker.fetch.FetchSessionSlots;
import io.tidemark.broker.produce.SchemaValidation;
import io.tidemark.broker.produce.SpareThreads;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.broker.transactional.TransactionVerification;
import io.tidemark.common.budget.StateKind;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ReplicationKeys;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Serves the requests that write and read the records of partitions. */
public final class RecordService implements BrokerService {
    /** The longest wait of {@link #awaitInDoubtWrites}. */
    public static final long IN_DOUBT_TIMEOUT_MS = InDoubtWrites.MAX_STOP_DELAY_MS;

    private final BrokerContext context;
    private final ProduceApi produce;
    private final SpareThreads threads;

    /**
     * @param verifier of transactional batches
     * @param threads read compressed batches for busy shards; closed with this service
     */
    public RecordService(BrokerContext context, TransactionVerification verifier, SchemaValidation schemas,
            ScheduleValidation schedules,
            SpareThreads threads) {
        this.context = context;
        this.threads = threads;
        produce = new ProduceApi(context.images(), context.replicas(), context.clock(), verifier, schemas,
                schedules,
                threads, context.peers().get());
    }

    @Override
    public List<ApiHandler<?, ?>> handlers() {
        NodeConfig config = context.config();
        MetadataCache images = context.images();
        ReplicaHost replicas = context.replicas();
        FetchConnections connections = new FetchConnections(new FetchSessionSlots(
                config.get(ReplicationKeys.MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS), context.randomness()));
        FetchSessionFactory sessions = new FetchSessionFactory(images, replicas,
                context.budgets().of(StateKind.SESSIONS));
        return List.of(produce,
                new FetchApi(images, sessions, connections,
                        config.get(ReplicationKeys.FETCH_MAX_BYTES), config.usesRackAwareSelector()),
                new ListOffsetsApi(config, images, replicas), new OffsetForLeaderEpochApi(images, replicas),
                new DeleteRecordsApi(images, replicas), new DescribeProducersApi(images, replicas));
    }

    /** Waits until the writes that a hand-over has left {@linkplain InDoubtWrites in doubt} are answered. */
    public void awaitInDoubtWrites() throws InterruptedException {
        try {
            produce.whenDoubtsResolved().get(IN_DOUBT_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            // Their clients send them again when the connections close.
        }
    }

    @Override
    public void close() throws InterruptedException {
        threads.close();
    }
}
