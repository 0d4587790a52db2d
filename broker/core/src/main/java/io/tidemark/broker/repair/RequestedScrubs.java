package io.tidemark.broker.repair;

import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationAudit;
import io.tidemark.broker.operation.OperationRule;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.ScrubPart;
import io.tidemark.common.status.ScrubRequest;
import io.tidemark.common.status.ScrubStatus;
import io.tidemark.replication.repair.ScrubProgress;
import io.tidemark.replication.repair.ScrubRun;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/**
 * The scrubs that operators have requested. They read as fast as the disks allow, so one that nobody asks about any
 * more is cancelled. Owned by one shard, except its operation, which any thread may call.
 */
public final class RequestedScrubs {
    /** The most scrubs that are known at once, including those that have ended. */
    static final int MAX_SCRUBS = 8;

    /** How long a scrub is kept without a request for its progress, in milliseconds. */
    static final long IDLE_MS = 30_000;

    /** A scrub of the logs of one shard. */
    private record ShardScrub(Shard shard, ScrubRun run) {
        void cancel() {
            shard.dispatch(run::cancel, () -> {});
        }
    }

    private static final class Scrub {
        private List<ShardScrub> parts = List.of();
        private boolean isStarting = true;
        private long askedNanos;
    }

    private final Shard shard;
    private final Clock clock;
    private final ReplicaHost replicas;
    private final Map<Long, Scrub> scrubs = new HashMap<>();
    private final AtomicLong auditedId = new AtomicLong(Long.MIN_VALUE);

    public RequestedScrubs(Shard shard, Clock clock, ReplicaHost replicas) {
        this.shard = shard;
        this.clock = clock;
        this.replicas = replicas;
    }

    /** Returns the operation of {@code tidemark log scrub}, which needs ClusterAction or Alter beside Describe. */
    public NodeOperation<ScrubRequest> operation() {
        AccessRight describe = AccessRight.onCluster(AclOperation.DESCRIBE);
        return new NodeOperation<>(NodeStatusRequest::hasScrub, NodeStatusRequest::getScrub,
                OperationRule.requiring(
                        (_, client) -> client.mayOnCluster(AclOperation.CLUSTER_ACTION) ? List.of(describe)
                                : List.of(AccessRight.onCluster(AclOperation.ALTER), describe)),
                OperationAudit.each("Scrub", this::auditEvents),
                call -> progress(call.arguments(), status -> {
                    if (status == null)
                        call.closeConnection();
                    else
                        call.complete(ScrubPart.newBuilder().setScrub(status));
                }));
    }

    /** A client repeats its request until the scrub ends; only the first one is logged. */
    private Stream<AuditDraft> auditEvents(ScrubRequest scrub) {
        return auditedId.getAndSet(scrub.getId()) == scrub.getId() ? Stream.empty()
                : Stream.of(AuditDraft.change(AuditResource.CLUSTER,
                        "scrubs " + (scrub.getTopicsCount() == 0 ? "all topics" : scrub.getTopicsList())));
    }

    /**
     * Starts a scrub if it is new, and returns its progress.
     *
     * @param callback receives the progress, on any thread; null if the node is overloaded or has stopped
     */
    void progress(ScrubRequest request, Consumer<@Nullable ScrubStatus> callback) {
        shard.dispatch(() -> {
            Scrub known = scrubs.get(request.getId());
            if (known != null)
                progress(known, callback);
            else if (scrubs.size() >= MAX_SCRUBS)
                callback.accept(refused());
            else
                start(request, callback);
        }, () -> callback.accept(null));
    }

    private static ScrubStatus refused() {
        return ScrubStatus.newBuilder().setRefused(true).build();
    }

    private void start(ScrubRequest request, Consumer<@Nullable ScrubStatus> callback) {
        Scrub scrub = new Scrub();
        scrub.askedNanos = clock.monotonicNanos();
        if (scrubs.isEmpty())
            shard.schedule(IDLE_MS, this::cancelIdle);
        scrubs.put(request.getId(), scrub);
        Set<String> topics = Set.copyOf(request.getTopicsList());
        FanOut.<ShardReplicas, Optional<ShardScrub>>run(replicas.shards(),
                (each, started) -> each.shard().dispatch(() -> started.accept(start(each, topics)),
                        () -> started.accept(Optional.empty())),
                parts -> shard.dispatch(() -> started(request.getId(), scrub, parts, callback),
                        () -> callback.accept(null)));
    }

    private static Optional<ShardScrub> start(ShardReplicas replicas, Set<String> topics) {
        ScrubRun run = replicas.scrub(each -> topics.isEmpty() || topics.contains(each.topic()), false);
        return run == null ? Optional.empty() : Optional.of(new ShardScrub(replicas.shard(), run));
    }

    private void started(long id, Scrub scrub, List<Optional<ShardScrub>> parts,
            Consumer<@Nullable ScrubStatus> callback) {
        scrub.isStarting = false;
        scrub.parts = parts.stream().flatMap(Optional::stream).toList();
        if (scrub.parts.size() == parts.size()) {
            progress(scrub, callback);
            return;
        }
        scrub.parts.forEach(ShardScrub::cancel);
        scrubs.remove(id);
        callback.accept(refused());
    }

    private void progress(Scrub scrub, Consumer<@Nullable ScrubStatus> callback) {
        scrub.askedNanos = clock.monotonicNanos();
        if (scrub.isStarting) {
            callback.accept(ScrubStatus.getDefaultInstance());
            return;
        }
        FanOut.<ShardScrub, Optional<ScrubProgress>>run(scrub.parts,
                (each, done) -> each.shard().dispatch(() -> done.accept(Optional.of(each.run().progress())),
                        () -> done.accept(Optional.empty())),
                parts -> callback.accept(parts.stream().allMatch(Optional::isPresent)
                        ? status(parts.stream().flatMap(Optional::stream).reduce(ScrubProgress::plus)
                                .orElseThrow())
                        : null));
    }

    private static ScrubStatus status(ScrubProgress progress) {
        return ScrubStatus.newBuilder().setLogs(progress.logs()).setLogsRead(progress.logsRead())
                .setBytesRead(progress.bytesRead()).setFound(progress.found()).setHealed(progress.healed())
                .setLeft(progress.left()).setDone(progress.isDone()).build();
    }

    private void cancelIdle() {
        long idleSince = clock.monotonicNanos() - TimeUnit.MILLISECONDS.toNanos(IDLE_MS);
        scrubs.values().removeIf(each -> {
            boolean isIdle = !each.isStarting && each.askedNanos - idleSince <= 0;
            if (isIdle)
                each.parts.forEach(ShardScrub::cancel);
            return isIdle;
        });
        if (!scrubs.isEmpty())
            shard.schedule(IDLE_MS, this::cancelIdle);
    }

    @Override
    public String toString() {
        return scrubs.size() + " requested scrubs";
    }
}
