package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.coordinator.CoordinatorRuntime.Request;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.GroupStateMachine;
import io.tidemark.broker.group.lag.EndOffsets;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.mirror.port.MirrorController;
import io.tidemark.broker.mirror.port.ResultWaiter;
import io.tidemark.broker.mirror.port.SyncFailure;
import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorFinding;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.common.mirror.SourceMetadata;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.internals.Topic;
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

    /** The group coordinators of this broker. */
    interface OwnCoordinators {
        /** Creates the topic of the offsets, unless it exists. Does not wait for that. */
        void createTopic();

        /** See {@link GroupCoordinators#submit}. */
        <T> void submit(String group, Request<GroupStateMachine, GroupsState, GroupRecord, T> request,
                Function<Errors, T> refusal, Consumer<T> callback);
    }

    private final MetadataCache images;
    private final Clock clock;
    private final Shard shard;
    private final Peers peers;
    private final OwnCoordinators groups;
    private final MirrorController controller;
    private final ResultWaiter waiter;
    private final NodeConfig config;
    private final EndOffsets ends;
    private final AtomicReference<CompletableFuture<Boolean>> nextImage = new AtomicReference<>(
            new CompletableFuture<>());

    /** @param shard applies the metadata */
    OwnCluster(NodeConfig config, MetadataCache images, Clock clock, Shard shard, Peers peers,
            OwnCoordinators groups,
            MirrorController controller, ResultWaiter waiter) {
        this.config = config;
        this.images = images;
        this.clock = clock;
        this.shard = shard;
        this.peers = peers;
        this.groups = groups;
        this.controller = controller;
        this.waiter = waiter;
        ends = new EndOffsets(shard, peers, images);
    }

    static OwnCluster of(BrokerContext broker, GroupCoordinators groups, MirrorController controller) {
        OwnCoordinators coordinators = new OwnCoordinators() {
            @Override
            public void createTopic() {
                broker.topics().createMissing(Topic.GROUP_METADATA_TOPIC_NAME, null);
            }

            @Override
            public <T> void submit(String group,
                    Request<GroupStateMachine, GroupsState, GroupRecord, T> request,
                    Function<Errors, T> refusal, Consumer<T> callback) {
                groups.submit(group, request, refusal, callback);
            }
        };
        return new OwnCluster(broker.config(), broker.images(), broker.clock(), broker.metadataShard(),
                broker.peers().get(), coordinators, controller, ResultWaiter.BLOCKING);
    }

    NodeConfig config() {
        return config;
    }

    MetadataCache images() {
        return images;
    }

    Shard shard() {
        return shard;
    }

    OwnCoordinators groups() {
        return groups;
    }

    ClusterImage image() {
        return images.get();
    }

    long nowMs() {
        return clock.monotonicMs();
    }

    long wallMs() {
        return clock.wallMs();
    }

    /** Returns whether this broker is the one that copies topics, configs, ACLs and quotas. */
    boolean isLowestBroker() {
        return image().brokers().all().stream().filter(each -> !each.isFenced()).mapToInt(BrokerImage::id)
                .min()
                .equals(OptionalInt.of(images.brokerId()));
    }

    /** Returns that of a new copy: the mirror's, or else the source's as far as it fits, but at least the default. */
    int replicationFactor(MirrorChanged mirror, int atSource) {
        int brokers = image().brokers().all().size();
        return mirror.getReplicationFactor() > 0 ? mirror.getReplicationFactor()
                : Math.max(InternalTopics.factor(ReplicationKeys.DEFAULT_REPLICATION_FACTOR, config, brokers),
                        Math.min(atSource, brokers));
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
        if (waiter.await(done).orElse(null) instanceof DescribeLogDirsResponseData response
                && !response.results().isEmpty())
            return response.results().stream().mapToLong(each -> Math.max(0, each.usableBytes())).sum();
        throw new SyncFailure("Broker " + peer.id() + " here has not reported its free space.");
    }

    void onImage() {
        nextImage.getAndSet(new CompletableFuture<>()).complete(true);
    }

    /** Waits a short time for the metadata to meet a condition. */
    void awaitImage(Predicate<ClusterImage> condition) {
        CompletableFuture<Boolean> timeout = new CompletableFuture<>();
        shard.execute(() -> shard.schedule(IMAGE_TIMEOUT_MS, () -> timeout.complete(false)));
        for (var next = nextImage.get(); !condition.test(image())
                && !timeout.isDone(); next = nextImage.get())
            waiter.await(CompletableFuture.anyOf(next, timeout));
    }

    /** Sends changes to the active controller, and returns those that it has refused. */
    List<MirrorFinding> apply(String mirror, SourceMetadata.Builder changes) {
        CompletableFuture<MirrorResponse> done = new CompletableFuture<>();
        controller.submit(mirror, MirrorChange.newBuilder().setApply(changes).build(), done::complete);
        MirrorResponse response = waiter.await(done);
        if (response.getErrorCode() != Errors.NONE.code())
            throw new SyncFailure(
                    "The controllers have not applied the changes: " + response.getErrorMessage());
        return response.getFindingsList();
    }

    /** See {@link EndOffsets#find}. */
    Map<TopicIdPartition, Long> highWatermarks(Map<TopicIdPartition, Long> offsets) {
        CompletableFuture<Map<TopicIdPartition, Long>> found = new CompletableFuture<>();
        ends.find(offsets, found::complete);
        return waiter.await(found);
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
            return waiter.await(done);
        });
    }
}
