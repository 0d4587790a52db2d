package io.tidemark.broker.share.store;

import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareStateStore;
import io.tidemark.broker.share.ShareStateStore.ReadResult;
import io.tidemark.broker.share.ShareStateStore.SummaryResult;
import io.tidemark.broker.share.StateUpdate;
import io.tidemark.broker.share.state.GroupLeadership;
import io.tidemark.broker.share.state.ShareCoordinatorKeys;
import io.tidemark.broker.share.state.ShareCoordinators;
import io.tidemark.broker.share.state.StateRequest;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.apache.kafka.common.protocol.Errors;

/** Stores the states of share partitions with their coordinators in the cluster. Thread-safe. */
public final class CoordinatedStateStore implements ShareStateStore {
    /** How much longer than a coordinator waits for its replicas this broker waits for its response. */
    private static final int RESPONSE_MARGIN_MS = 2_000;

    private final Shard shard;
    private final MetadataCache images;
    private final CoordinatorCalls<Errors> initializations;
    private final CoordinatorCalls<ReadResult> reads;
    private final OrderedWrites writes;
    private final CoordinatorCalls<SummaryResult> summaries;
    private final CoordinatorCalls<Errors> deletions;

    /**
     * @param shard owns the calls
     * @param here the coordinators on this broker
     * @param peers connections to other brokers, not shared with requests that must not wait for replicas
     * @param topicCreation starts to create the topic of the coordinators, if it does not do so yet
     */
    public CoordinatedStateStore(NodeConfig config, Shard shard, Clock clock, MetadataCache images,
            ShareCoordinators here, Peers peers, Runnable topicCreation) {
        this.shard = shard;
        this.images = images;
        long writeTimeoutMs = config.get(ShareCoordinatorKeys.SHARE_COORDINATOR_WRITE_TIMEOUT_MS);
        CoordinatorLink link = new ClusterCoordinatorLink(shard, images, here, peers, topicCreation,
                (int) Math.min(writeTimeoutMs + RESPONSE_MARGIN_MS, Integer.MAX_VALUE));
        initializations = new CoordinatorCalls<>(shard, clock, link, StateMessages.INITIALIZE,
                (request, error) -> error == Errors.UNKNOWN_TOPIC_OR_PARTITION
                        && exists(request.partition()));
        reads = new CoordinatorCalls<>(shard, clock, link, StateMessages.READ, (_, _) -> false);
        writes = new OrderedWrites(
                new CoordinatorCalls<>(shard, clock, link, StateMessages.WRITE, (_, _) -> false));
        summaries = new CoordinatorCalls<>(shard, clock, link, StateMessages.SUMMARIZE, (_, _) -> false);
        deletions = new CoordinatorCalls<>(shard, clock, link, StateMessages.DELETE, (_, _) -> false);
    }

    /** Whether this broker has metadata of the partition, which the coordinator may get a moment later. */
    private boolean exists(SharePartitionId partition) {
        TopicImage topic = images.get().topics().topic(partition.topicId());
        return topic != null && partition.partition() < topic.partitions().size();
    }

    @Override
    public void initialize(SharePartitionId partition, int stateEpoch, long startOffset,
            Consumer<Errors> callback) {
        submit(partition.groupId(),
                epoch -> initializations.submit(
                        new StateRequest.Initialize(partition, stateEpoch, startOffset, epoch), callback),
                callback);
    }

    @Override
    public void read(SharePartitionId partition, int leaderEpoch, Consumer<ReadResult> callback) {
        shard.dispatch(() -> reads.submit(new StateRequest.Read(partition, leaderEpoch), callback),
                () -> callback.accept(new ReadResult.Failed(Errors.COORDINATOR_NOT_AVAILABLE)));
    }

    @Override
    public void write(SharePartitionId partition, StateUpdate update, Consumer<Errors> callback) {
        shard.dispatch(() -> writes.write(partition, update, callback),
                () -> callback.accept(Errors.COORDINATOR_NOT_AVAILABLE));
    }

    @Override
    public void summarize(SharePartitionId partition, Consumer<SummaryResult> callback) {
        shard.dispatch(() -> summaries.submit(new StateRequest.Summarize(partition), callback),
                () -> callback.accept(new SummaryResult.Failed(Errors.COORDINATOR_NOT_AVAILABLE)));
    }

    @Override
    public void delete(SharePartitionId partition, Consumer<Errors> callback) {
        // Without a state, a coordinator reports a topic that does not exist any more.
        submit(partition.groupId(), epoch -> deletions.submit(new StateRequest.Delete(partition, epoch),
                error -> callback.accept(error == Errors.UNKNOWN_TOPIC_OR_PARTITION ? Errors.NONE : error)),
                callback);
    }

    /**
     * Submits a request of a group's coordinator.
     *
     * @param request gets the epoch in which this broker coordinates the group
     */
    private void submit(String groupId, IntConsumer request, Consumer<Errors> callback) {
        ClusterImage image = images.get();
        if (GroupLeadership.mayCoordinate(image, groupId, images.brokerId()))
            shard.dispatch(() -> request.accept(GroupLeadership.epochOf(image, groupId)),
                    () -> callback.accept(Errors.COORDINATOR_NOT_AVAILABLE));
        else
            callback.accept(Errors.NOT_COORDINATOR);
    }
}
