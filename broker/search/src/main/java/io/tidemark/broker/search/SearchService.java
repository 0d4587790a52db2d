package io.tidemark.broker.search;

import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationAudit;
import io.tidemark.broker.operation.OperationCall;
import io.tidemark.broker.operation.OperationRule;
import io.tidemark.broker.quota.RequestQuotas;
import io.tidemark.broker.registry.validation.ValueSchemas;
import io.tidemark.broker.replica.LocalLeader;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.audit.AuditEntry.Kind;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.common.status.ScanResponse;
import io.tidemark.common.status.SearchPart;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.replication.fetch.LeaderReader.Read;
import io.tidemark.replication.fetch.LeaderReader.Refused;
import io.tidemark.replication.request.ConsumerLocation;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.PartitionFetch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the steps of searches. It has a pool of its own, so that no fsync waits behind one. Safe on any thread. */
public final class SearchService implements BrokerService {
    /** The client id by which quotas apply. */
    private static final String CLIENT_ID = "tidemark-search";
    private static final int MAX_WAITING_STEPS = 8;
    private static final int SHARDS_PER_THREAD = 2;
    private static final long HEAP_BYTES_PER_THREAD = 512L << 20;
    private static final int BATCH_ONE_IN = 32;
    private static final int MIN_BATCH_BYTES = 4 << 20;
    private static final int MAX_BATCH_BYTES = 24 << 20;
    private static final int CLOSE_TIMEOUT_MS = 2_000;
    private static final int SHARD_TIMEOUT_S = 2;
    /** How often one read asks again for records that are being loaded from a disk. */
    private static final int MAX_LOAD_POLLS = 400;
    /** How often a step asks again for records that are being downloaded or repaired. */
    private static final int MAX_STEP_POLLS = 60;
    /** All searches together get the turns of one consumer at a disk. */
    private static final int DISK_CLIENT = -1;
    private static final Duration AUDIT_PERIOD = Duration.ofMinutes(1);
    private static final Logger LOG = LoggerFactory.getLogger(SearchService.class);

    private final BrokerContext broker;
    private final ValueSchemas schemas;
    private final RequestQuotas quotas;
    private final BoundedPool pool;
    private final int maxBatchBytes;

    public SearchService(BrokerContext broker, ValueSchemas schemas, RequestQuotas quotas,
            FaultHandler faults, long heapBytes) {
        this.broker = broker;
        this.schemas = schemas;
        this.quotas = quotas;
        int threads = (int) Math.max(1, Math.min(broker.replicas().shards().size() / SHARDS_PER_THREAD,
                heapBytes / HEAP_BYTES_PER_THREAD));
        pool = new BoundedPool("search", threads, MAX_WAITING_STEPS * threads, faults);
        maxBatchBytes = Math.clamp(heapBytes / BATCH_ONE_IN / threads, MIN_BATCH_BYTES, MAX_BATCH_BYTES);
    }

    @Override
    public List<NodeOperation<?>> operations() {
        // Records stay as they are, even if they name other topics.
        OperationRule<ScanRequest> rule = OperationRule.<ScanRequest>requiring(
                (scan, _) -> List.of(new AccessRight(AclOperation.READ, ResourceType.TOPIC, scan.getTopic())))
                .showingAll();
        return List.of(
                new NodeOperation<>(NodeStatusRequest::hasScan, NodeStatusRequest::getScan, rule,
                        OperationAudit.oncePer(AUDIT_PERIOD, "Search", scan -> AuditDraft.of(Kind.READ,
                                AuditResource.topic(scan.getTopic()), "reads topic " + scan.getTopic())),
                        this::scan));
    }

    /** Runs one step of a connection at a time, which bounds the responses that it does not read. */
    private void scan(OperationCall<ScanRequest> call) {
        ClientConnection connection = call.connection();
        Consumer<ScanResponse> respond = connection.hold(call, scan -> {
            connection.usage().onConsumed(scan.getSerializedSize());
            call.complete(SearchPart.newBuilder().setScan(scan));
        });
        try {
            pool.execute(() -> {
                ScanResponse response = step(call.arguments(), connection.principal());
                connection.shard().dispatch(() -> respond.accept(response), () -> {});
            });
        } catch (RejectedExecutionException _) {
            connection.shard()
                    .execute(() -> respond.accept(delayed("its leader is busy with other searches")));
        }
    }

    private ScanResponse step(ScanRequest request, KafkaPrincipal user) {
        // The right was checked for the name, so the id must not select another topic.
        TopicImage topic = broker.images().get().topics().topic(request.getTopic());
        if (topic == null || !topic.id().toString().equals(request.getTopicId()))
            return delayed("its leader does not know the topic");
        if (quotas.chargeRead(user, CLIENT_ID, 0))
            return delayed("the user's consumer_byte_rate is used up");
        try {
            ScanResponse response = new ScanStep(request,
                    source(broker.replicas(), topic, request.getReadCommitted(), SearchService::await),
                    new RecordMatcher(request.getFilter(), schemas.decoder()), broker.clock(), maxBatchBytes)
                    .run().toBuilder().setIgnoresCase(request.getFilter().getIgnoreCase()).build();
            quotas.chargeRead(user, CLIENT_ID, response.getSerializedSize());
            return response;
        } catch (RuntimeException e) {
            LOG.error("Unexpected error searching {}", topic.name(), e);
            return delayed("the search has failed; its leader's log has the reason");
        }
    }

    /** Returns the source for one step. Committed records are the same in all leader epochs, so any will do. */
    static ScanStep.Source source(ReplicaHost replicas, TopicImage topic, boolean isReadCommitted,
            Function<CompletableFuture<Read>, Read> await) {
        var reader = new FetchReader.Consumer(isReadCommitted, true, ConsumerLocation.UNKNOWN, DISK_CLIENT);
        AtomicInteger stepPolls = new AtomicInteger();
        LocalLeader.Patience patience = (pending, polls) -> (pending.isLoading() && polls < MAX_LOAD_POLLS)
                || stepPolls.getAndIncrement() < MAX_STEP_POLLS;
        return (partition, offset) -> new LocalLeader(replicas,
                new TopicIdPartition(topic.id(), partition, topic.name()), PartitionFetch.NO_EPOCH)
                .read(reader, offset, patience, await);
    }

    static Read await(CompletableFuture<Read> read) {
        return read
                .completeOnTimeout(new Refused(Errors.REQUEST_TIMED_OUT), SHARD_TIMEOUT_S, TimeUnit.SECONDS)
                .join();
    }

    private static ScanResponse delayed(String reason) {
        return ScanResponse.newBuilder().setDelay(reason).build();
    }

    @Override
    public void close() throws InterruptedException {
        pool.close(CLOSE_TIMEOUT_MS);
    }
}
