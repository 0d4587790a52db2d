package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.lag.EndOffsets;
import io.tidemark.broker.mirror.port.MirrorController;
import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorFinding;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.common.mirror.SourceMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;

/** This cluster, as a round reads and changes it. Safe on any thread; methods with a result may block. */
final class OwnCluster {
    /** How long this node's metadata may take to show a change. */
    private static final int IMAGE_TIMEOUT_MS = 2_000;
    private static final int PEER_TIMEOUT_MS = 5_000;

    private final BrokerContext broker;
    private final GroupCoordinators groups;
    private final MirrorController controller;
    private final Peers peers;
    private final EndOffsets ends;
    private final AtomicReference<CompletableFuture<Boolean>> nextImage = new AtomicReference<>(
            new CompletableFuture<>());

    OwnCluster(BrokerContext broker, GroupCoordinators groups, MirrorController controller) {
        this.broker = broker;
        this.groups = groups;
        this.controller = controller;
        peers = broker.peers().get();
        ends = new EndOffsets(broker.metadataShard(), peers, broker.images());
    }

    BrokerContext broker() {
        return broker;
    }

    GroupCoordinators groups() {
        return groups;
    }

    ClusterImage image() {
        return broker.images().get();
    }

    long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(broker.clock().monotonicNanos());
    }

    /** Returns whether this broker is the one that copies topics, configs, ACLs and quotas. */
    boolean isLowestBroker() {
        return image().brokers().all().stream().filter(each -> !each.isFenced()).mapToInt(BrokerImage::id)
                .min()
                .equals(OptionalInt.of(broker.images().brokerId()));
    }

    int replicationFactor(MirrorChanged mirror) {
        return mirror.getReplicationFactor() > 0 ? mirror.getReplicationFactor()
                : broker.config().get(ReplicationKeys.DEFAULT_REPLICATION_FACTOR);
    }

    /** Returns the free space of all unfenced brokers. */
    long freeBytes() {
        return image().brokers().all().stream().filter(each -> !each.isFenced()).mapToLong(this::freeBytes)
                .sum();
    }

    private long freeBytes(BrokerImage peer) {
        CompletableFuture<Optional<ApiMessage>> done = new CompletableFuture<>();
        peers.send(peer.id(), ApiKeys.DESCRIBE_LOG_DIRS.latestVersion(false),
                new DescribeLogDirsRequestData(),
                PEER_TIMEOUT_MS, response -> done.complete(Optional.ofNullable(response)));
        if (SyncFailure.await(done).orElse(null) instanceof DescribeLogDirsResponseData response
                && !response.results().isEmpty())
            return response.results().stream().mapToLong(each -> Math.max(0, each.usableBytes())).sum();
        throw new SyncFailure("Broker " + peer.id() + " here has not reported its free space.");
    }

    void onImage() {
        nextImage.getAndSet(new CompletableFuture<>()).complete(true);
    }

    /** Waits a short time for the metadata to meet a condition. */
    void awaitImage(Predicate<ClusterImage> condition) {
        long deadlineMs = nowMs() + IMAGE_TIMEOUT_MS;
        for (var next = nextImage.get(); !condition.test(image())
                && nowMs() < deadlineMs; next = nextImage.get())
            SyncFailure
                    .await(next.copy().completeOnTimeout(false, deadlineMs - nowMs(), TimeUnit.MILLISECONDS));
    }

    /** Sends changes to the active controller, and returns those that it has refused. */
    List<MirrorFinding> apply(String mirror, SourceMetadata.Builder changes) {
        CompletableFuture<MirrorResponse> done = new CompletableFuture<>();
        controller.submit(mirror, MirrorChange.newBuilder().setApply(changes).build(), done::complete);
        MirrorResponse response = SyncFailure.await(done);
        if (response.getErrorCode() != Errors.NONE.code())
            throw new SyncFailure(
                    "The controllers have not applied the changes: " + response.getErrorMessage());
        return response.getFindingsList();
    }

    /** See {@link EndOffsets#find}. */
    Map<TopicIdPartition, Long> highWatermarks(Map<TopicIdPartition, Long> offsets) {
        CompletableFuture<Map<TopicIdPartition, Long>> found = new CompletableFuture<>();
        ends.find(offsets, found::complete);
        return SyncFailure.await(found);
    }

    /** Returns the earliest possible ends of epochs, without those whose leader does not answer. */
    Map<EpochEndQuery, Long> epochEnds(List<EpochEndQuery> queries) {
        ClusterImage image = image();
        return EpochEndQuery.ask(queries, FetchRequest.FUTURE_LOCAL_REPLICA_ID, each -> {
            PartitionImage partition = image.topics().partition(each.topicId(), each.partition());
            return partition == null ? PartitionImage.NO_LEADER : partition.leader();
        }, (id, request) -> {
            CompletableFuture<OffsetForLeaderEpochResponseData> done = new CompletableFuture<>();
            peers.send(id, ApiKeys.OFFSET_FOR_LEADER_EPOCH.latestVersion(false), request, PEER_TIMEOUT_MS,
                    response -> done.complete(response instanceof OffsetForLeaderEpochResponseData ends ? ends
                            : new OffsetForLeaderEpochResponseData()));
            return SyncFailure.await(done);
        });
    }
}
