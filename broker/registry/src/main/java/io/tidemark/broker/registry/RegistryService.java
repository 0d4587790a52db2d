package io.tidemark.broker.registry;

import io.tidemark.broker.http.HttpApplication;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.produce.SchemaValidation;
import io.tidemark.broker.registry.api.RegistryApplication;
import io.tidemark.broker.registry.resolve.ParsedSchemas;
import io.tidemark.broker.registry.store.ConfiguredIdFloor;
import io.tidemark.broker.registry.store.ReplicatedSchemaLog;
import io.tidemark.broker.registry.store.SchemaStore;
import io.tidemark.broker.registry.store.StoreContext;
import io.tidemark.broker.registry.store.StoreProblems;
import io.tidemark.broker.registry.validation.RegistryValidation;
import io.tidemark.broker.registry.validation.ValueSchemas;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.budget.StateKind;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.schema.parse.SchemaParser;
import io.tidemark.common.status.RegistryPart;
import io.tidemark.common.system.BoundedPool;
import java.util.List;

/**
 * Joins the schema registry to a broker. It has no thread and no connection until the HTTP listener or a topic with
 * validation uses it.
 */
public final class RegistryService implements BrokerService {

    private static final int MIN_THREADS = 2;
    private static final int MAX_WAITING_TASKS = 4_096;
    private static final int OVERDRAFT_HEAP_SHARE = 8;
    /** The heap that a thread may need to parse the largest schema, with room to spare. */
    private static final long HEAP_BYTES_PER_THREAD = 256L << 20;

    private final ReplicatedSchemaLog log;
    private final SchemaStore store;
    private final ParsedSchemas schemas;
    private final BoundedPool pool;
    private final BoundedPool validationPool;
    private final SchemaValidation validation;

    public RegistryService(BrokerContext context, FaultHandler faults, long heapBytes) {
        log = new ReplicatedSchemaLog(context);
        store = new SchemaStore(new StoreContext(log, new ConfiguredIdFloor(context),
                context.metadataShard(), context.io(), context.clock(),
                context.randomness(), context.budgets().of(StateKind.SCHEMAS),
                heapBytes / OVERDRAFT_HEAP_SHARE));
        schemas = new ParsedSchemas(SchemaParser::parse, heapBytes);
        int threads = (int) Math.min(context.replicas().shards().size(), heapBytes / HEAP_BYTES_PER_THREAD);
        pool = new BoundedPool("registry", Math.max(MIN_THREADS, threads), MAX_WAITING_TASKS, faults);
        int validators = RegistryValidation.threadsFor(context.replicas().shards().size(), heapBytes);
        validationPool = new BoundedPool("validation", validators, RegistryValidation.MAX_PENDING, faults);
        validation = new RegistryValidation(store, schemas, validationPool, context.clock(),
                heapBytes / validators);
    }

    /** Returns the validation of produced records. Its first batch starts to load the schemas. */
    public SchemaValidation validation() {
        return validation;
    }

    /** Returns the decoder for searches. Its first value starts to load the schemas. */
    public ValueSchemas values() {
        return new ValueSchemas(store, schemas);
    }

    /** Returns the REST API, and starts to load the schemas. */
    public HttpApplication application() {
        store.start();
        return new RegistryApplication(store, schemas, pool);
    }

    @Override
    public void onDelta(ClusterDelta delta) {
        log.onMetadataChange();
    }

    @Override
    public List<MetricSource> metrics() {
        return List.of(store::addMetrics, page -> StoreProblems.addMetrics(page, store, log));
    }

    @Override
    public List<NodeOperation<?>> operations() {
        return List.of(NodeOperation.ofCluster(call -> call
                .complete(RegistryPart.newBuilder().addAllRegistryProblems(StoreProblems.of(store, log)))));
    }

    @Override
    public void close() throws InterruptedException {
        pool.close(0);
        validationPool.close(0);
    }
}
