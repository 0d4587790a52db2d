package io.tidemark.broker.api.records;

import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.LibrdkafkaMetadataWorkaround;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.produce.SchemaValidation;
import io.tidemark.broker.produce.SpareThreads;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.transactional.TransactionVerification;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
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
 * Each batch then takes the {@link WritePath} of its shard.
 */
public final class ProduceApi implements ApiHandler<ProduceRequestData, ProduceResponseData> {
    private final MetadataCache images;
    private final ReplicaHost replicas;
    private final Clock clock;
    private final Map<ShardReplicas, WritePath> paths = new HashMap<>();

    /** @param clock for timeouts, and the validation of timestamps */
    public ProduceApi(MetadataCache images, ReplicaHost replicas, Clock clock,
            TransactionVerification verification, SchemaValidation schemas, ScheduleValidation schedules,
            SpareThreads threads,
            Peers peers) {
        this.images = images;
        this.replicas = replicas;
        this.clock = clock;
        for (ShardReplicas each : replicas.shards()) {
            Shard shard = each.shard();
            WaitingWrites waiting = new WaitingWrites(shard, clock);
            paths.put(each,
                    new WritePath(each, clock, waiting, new ParallelChecks(shard, threads, waiting, clock),
                            new ValidatedAppends(schemas, schedules, waiting, clock),
                            new TransactionalAppends(shard, verification),
                            new InDoubtWrites(shard, clock, images, peers)));
        }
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
            LibrdkafkaMetadataWorkaround.markTransactional(request.connection());
        ProduceRequestState state = new ProduceRequestState(request, images, responder, clock.monotonicMs());
        if (state.openAppends().isEmpty()) {
            state.respond();
            return;
        }
        List<ShardWrites> byShard = new ArrayList<>(1);
        for (int i = 0; i < state.openAppends().size(); i++) {
            PartitionAppend append = state.openAppends().get(i);
            if (images.isHandedOver(append.openTarget())) {
                append.refuse(Errors.NOT_LEADER_OR_FOLLOWER, null);
                continue;
            }
            if (append.risksDuplicate())
                request.connection().markAsNonIdempotent();
            writesOn(replicas.of(append.openTarget().topicPartition()), request, byShard).writes.add(append);
        }
        byShard.forEach(ShardWrites::dispatch);
    }

    private ShardWrites writesOn(ShardReplicas on, ApiRequest<ProduceRequestData> request,
            List<ShardWrites> byShard) {
        for (int i = 0; i < byShard.size(); i++) {
            if (byShard.get(i).on.equals(on))
                return byShard.get(i);
        }
        byShard.add(new ShardWrites(on, Objects.requireNonNull(paths.get(on)), request, new ArrayList<>(1)));
        return byShard.getLast();
    }

    /** Returns a future that completes when no write waits for the answer of a new leader. Safe on any thread. */
    CompletableFuture<Void> whenDoubtsResolved() {
        return CompletableFuture.allOf(
                paths.values().stream().map(each -> each.inDoubt().whenIdle())
                        .toArray(CompletableFuture<?>[]::new));
    }

    /** The appends of a request on one shard, in the request's order. */
    private record ShardWrites(ShardReplicas on, WritePath path, ApiRequest<ProduceRequestData> request,
            List<PartitionAppend> writes) implements Runnable {
        void dispatch() {
            request.connection().uses(on.shard());
            on.shard().dispatch(this,
                    () -> writes.forEach(
                            each -> each.refuse(Errors.REQUEST_TIMED_OUT, "The broker is overloaded.")));
        }

        @Override
        public void run() {
            for (int i = 0; i < writes.size(); i++)
                path.begin(writes.get(i), request);
        }
    }
}
