package io.tidemark.broker.api.records;

import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.BrokerRetention;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.produce.AppendCondition;
import io.tidemark.broker.produce.BatchFrame;
import io.tidemark.broker.produce.BatchValidation;
import io.tidemark.broker.produce.SchemaValidation;
import io.tidemark.broker.produce.SpareThreads;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ReplicaMigration;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.replica.ShardReplicas.PartitionLookup;
import io.tidemark.broker.transactional.TransactionVerification;
import io.tidemark.common.port.Clock;
import io.tidemark.replication.partition.LeaderTiering;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.request.ProduceRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Produce (key 0), versions 3 to 13. Versions 0 to 2 are announced, since librdkafka checks for them, but close the
 * connection, as in Kafka 4. A request for partitions of several shards is split; the response is sent when the last
 * partition is done. A partition that a request names twice is appended to twice, in that order.
 *
 * <p>Before a transactional batch is appended, the transaction's coordinator verifies that the partition is part of
 * the transaction, or adds it; see {@link TransactionalAppends}. Such a batch must be appended at once, so the stages
 * that can take long come first: decompression on other threads ({@link ParallelChecks}), schema validation
 * ({@link ValidatedAppends}), and then back-pressure ({@link ClientWrite}).
 */
public final class ProduceApi implements ApiHandler<ProduceRequestData, ProduceResponseData> {
    private final MetadataCache images;
    private final ReplicaHost replicas;
    private final Clock clock;
    private final Map<ShardReplicas, ParallelChecks> checks = new HashMap<>();
    private final Map<ShardReplicas, InDoubtWrites> inDoubt = new HashMap<>();
    private final ValidatedAppends validated;
    private final TransactionalAppends transactional;

    /** @param clock for timeouts, and the validation of timestamps */
    public ProduceApi(MetadataCache images, ReplicaHost replicas, Clock clock,
            TransactionVerification verification, SchemaValidation schemas, ScheduleValidation schedules,
            SpareThreads threads,
            Peers peers) {
        this.images = images;
        this.replicas = replicas;
        this.clock = clock;
        replicas.shards().forEach(each -> checks.put(each, new ParallelChecks(each.shard(), threads, clock)));
        replicas.shards()
                .forEach(each -> inDoubt.put(each, new InDoubtWrites(each.shard(), clock, images, peers)));
        validated = new ValidatedAppends(schemas, schedules, replicas.shards(), clock);
        transactional = new TransactionalAppends(verification);
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.PRODUCE;
    }

    @Override
    public AccessRule<ProduceRequestData, ProduceResponseData> accessRule() {
        return new ProduceRule(new TopicNames(images));
    }

    @Override
    public short oldestAnnouncedVersion() {
        return ApiKeys.PRODUCE_API_VERSIONS_RESPONSE_MIN_VERSION;
    }

    @Override
    public void handle(ApiRequest<ProduceRequestData> request, Responder<ProduceResponseData> responder) {
        if (ClientWrite.isAbandoned(request)) {
            responder.respondNothing();
            return;
        }
        if (request.body().transactionalId() != null)
            BrokerRetention.markTransactional(request.connection());
        ProduceRequestState state = new ProduceRequestState(request, images, responder, clock.monotonicMs());
        if (state.openAppends().isEmpty()) {
            state.respond();
            return;
        }
        Map<ShardReplicas, List<PartitionAppend>> byShard = new HashMap<>();
        for (PartitionAppend append : state.openAppends()) {
            if (images.isHandedOver(append.openTarget())) {
                append.refuse(Errors.NOT_LEADER_OR_FOLLOWER, null);
                continue;
            }
            if (append.risksDuplicate())
                request.connection().markAsNonIdempotent();
            ReplicaMigration migration = replicas.migrations().of(append.openTarget());
            if (migration == null || !migration.defer(on -> append(on, List.of(append), request)))
                byShard.computeIfAbsent(replicas.of(append.openTarget().topicPartition()),
                        _ -> new ArrayList<>()).add(append);
        }
        byShard.forEach((on, writes) -> dispatch(on, writes, request));
    }

    /** Returns a future that completes when no write waits for the answer of a new leader. Safe on any thread. */
    CompletableFuture<Void> whenDoubtsResolved() {
        return CompletableFuture.allOf(
                inDoubt.values().stream().map(InDoubtWrites::whenIdle).toArray(CompletableFuture<?>[]::new));
    }

    private void dispatch(ShardReplicas on, List<PartitionAppend> writes,
            ApiRequest<ProduceRequestData> request) {
        request.connection().uses(on.shard());
        on.shard().dispatch(() -> append(on, writes, request), () -> writes
                .forEach(each -> each.refuse(Errors.REQUEST_TIMED_OUT, "The broker is overloaded.")));
    }

    private void append(ShardReplicas on, List<PartitionAppend> writes,
            ApiRequest<ProduceRequestData> request) {
        for (PartitionAppend append : writes) {
            PartitionLookup lookup = on.find(append.openTarget());
            // Only an idempotent producer is certain to repeat a refused batch, and to keep its order.
            boolean isWaiting = lookup instanceof PartitionLookup.Unavailable
                    && BatchFrame.producerId(append.openBatch()) < 0
                    && on.awaitLog(append.openTarget(), append.appendDeadlineMs(),
                            () -> readAhead(on, on.find(append.openTarget()), append, request));
            if (!isWaiting)
                readAhead(on, lookup, append, request);
        }
    }

    private void readAhead(ShardReplicas on, PartitionLookup lookup, PartitionAppend append,
            ApiRequest<ProduceRequestData> request) {
        // The client may have given up while the batch waited for a stuck shard, or for its log.
        if (ClientWrite.isAbandoned(request)) {
            append.refuse(Errors.REQUEST_TIMED_OUT, null);
            return;
        }
        ParallelChecks parallel = checksOf(on);
        if (lookup instanceof PartitionLookup.Hosted(Partition partition))
            append.arrivedAt(partition);
        if (lookup instanceof PartitionLookup.Hosted(Partition partition)
                && parallel.needsReadAhead(partition, append))
            parallel.readAhead(partition, append,
                    () -> inspect(on, on.find(append.openTarget()), append, request));
        else
            inspect(on, lookup, append, request);
    }

    private void inspect(ShardReplicas on, PartitionLookup lookup, PartitionAppend append,
            ApiRequest<ProduceRequestData> request) {
        if (lookup instanceof PartitionLookup.Hosted(Partition partition)
                && validated.needsInspection(on.shard(), partition, append))
            validated.inspect(on.shard(), partition, append, request,
                    () -> admit(on, on.find(append.openTarget()), append, request));
        else
            admit(on, lookup, append, request);
    }

    private void admit(ShardReplicas on, PartitionLookup lookup, PartitionAppend append,
            ApiRequest<ProduceRequestData> request) {
        Runnable next = () -> verifyAndAppend(on, lookup, append, request);
        if (!(lookup instanceof PartitionLookup.Hosted(Partition partition))) {
            next.run();
            return;
        }
        if (partition.log().config().acceptance().requiresAllAcks())
            append.requireAllAcks();
        if (append.risksDuplicate())
            append.connection().markAsNonIdempotent();
        partition.admit(new ClientWrite(partition, append, request, next));
    }

    private void verifyAndAppend(ShardReplicas on, PartitionLookup lookup, PartitionAppend append,
            ApiRequest<ProduceRequestData> request) {
        if (TransactionalAppends.isTransactional(append, request.body()))
            transactional.appendVerified(on, append, request,
                    () -> append(on, on.find(append.openTarget()), append));
        else
            append(on, lookup, append);
    }

    private void append(ShardReplicas on, PartitionLookup lookup, PartitionAppend append) {
        switch (lookup) {
            case PartitionLookup.Hosted hosted ->
                append(on, hosted.partition(), append);
            case PartitionLookup.Unavailable unavailable ->
                append.refuse(unavailable.error(), null);
        }
    }

    private void append(ShardReplicas on, Partition partition, PartitionAppend append) {
        if (!append.isConditionMetBy(partition)) {
            append.refuse(AppendCondition.NOT_MET, null);
            return;
        }
        append.countIn(partition.traffic());
        if (append.risksDuplicate())
            append.resolveDoubtsIn(Objects.requireNonNull(inDoubt.get(on)));
        int remainingMs = Math.clamp(append.deadlineMs() - clock.monotonicMs(), 0, Integer.MAX_VALUE);
        switch (check(on, partition, append)) {
            case BatchValidation.Valid(ByteBuffer batch) -> partition.append(new ProduceRequest(batch,
                    AppendOrigin.CLIENT, append.acks(), remainingMs, ProduceRequest.ANY_EPOCH, append));
            case BatchValidation.Invalid invalid -> append.refuse(invalid, logStartOffset(partition));
        }
    }

    private BatchValidation check(ShardReplicas on, Partition partition, PartitionAppend append) {
        if (!partition.isLeader())
            return new BatchValidation.Valid(append.openBatch());
        return ValidatedAppends.appliesTo(partition) ? validated.check(partition, append)
                : checksOf(on).check(partition.log().config(), append);
    }

    private ParallelChecks checksOf(ShardReplicas on) {
        return Objects.requireNonNull(checks.get(on));
    }

    private static long logStartOffset(Partition partition) {
        LeaderTiering tiering = partition.tiering();
        return tiering == null ? partition.log().logStartOffset() : tiering.logStartOffset();
    }
}
