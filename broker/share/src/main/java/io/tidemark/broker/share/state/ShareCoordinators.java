package io.tidemark.broker.share.state;

import io.tidemark.broker.coordinator.CoordinatorKind;
import io.tidemark.broker.coordinator.CoordinatorRuntime;
import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.task.Countdown;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.jspecify.annotations.Nullable;

/**
 * The share partitions whose state this broker stores: those whose partition of {@code __share_group_state} it leads.
 * Thread-safe.
 */
public final class ShareCoordinators {
    private record Round(long brokerEpoch, long number) {
        boolean isBefore(Round other) {
            return brokerEpoch == other.brokerEpoch ? number < other.number : brokerEpoch < other.brokerEpoch;
        }
    }

    private final CoordinatorRuntime<ShareStateMachine, ShareStates, ShareRecord> runtime;
    private final MetadataCache images;

    /** The newest round of each broker, for as long as this process runs: requests cannot outlive its connections. */
    private final Map<Integer, Round> newestRounds = new ConcurrentHashMap<>();

    /**
     * Creates coordinators that start when this broker begins to lead their partitions.
     *
     * @param replicas the partitions; not started yet
     * @param io threads that may block
     */
    public ShareCoordinators(NodeConfig config, ReplicaHost replicas, MetadataCache images, Clock clock,
            Executor io, MemoryBudget budget) {
        this.images = images;
        ShareCoordinatorSettings settings = ShareCoordinatorSettings.of(config);
        CompressionType compression = CompressionType
                .forId(config.get(ShareCoordinatorKeys.SHARE_COORDINATOR_STATE_TOPIC_COMPRESSION_CODEC));
        runtime = new CoordinatorRuntime<>(
                new CoordinatorKind<>(Topic.SHARE_GROUP_STATE_TOPIC_NAME, new ShareLogFormat(),
                        leaderEpoch -> new ShareStateMachine(settings, leaderEpoch, new ImageMetadata(images),
                                budget),
                        Compression.of(compression).build(),
                        config.get(ShareCoordinatorKeys.SHARE_COORDINATOR_WRITE_TIMEOUT_MS),
                        config.get(ShareCoordinatorKeys.SHARE_COORDINATOR_LOAD_BUFFER_SIZE))
                        .charging(budget, ShareStates::bytes),
                replicas, images, clock, io);
    }

    record ImageMetadata(Supplier<ClusterImage> images) implements StateMetadata {
        @Override
        public boolean exists(SharePartitionId partition) {
            TopicImage topic = images.get().topics().topic(partition.topicId());
            return topic != null && partition.partition() < topic.partitions().size();
        }

        @Override
        public boolean isNeeded(SharePartitionId partition) {
            ClusterImage image = images.get();
            return QuorumRecovery.isUnconfirmed(image) || image.deletions().isKept(partition.topicId())
                    || image.topics().partition(partition.topicId(), partition.partition()) != null;
        }

        @Override
        public int groupEpoch(String groupId) {
            return GroupLeadership.epochOf(images.get(), groupId);
        }
    }

    /** Passes on a lazy stream of the topics that have states here, for a thread that may take long. */
    public void storedTopics(Consumer<Stream<Uuid>> done) {
        runtime.committedStates((states, _) -> done.accept(states.stream()
                .flatMap(each -> each.state().bySnapshot().values().stream())
                .map(SharePartitionId::topicId)));
    }

    /** Whether a group may have this id: it is not empty, and short enough for the log. */
    public static boolean isPossible(String groupId) {
        return !groupId.isEmpty() && FieldWriter.fits(groupId);
    }

    /**
     * Serves requests for share partitions.
     *
     * @param order the place of the request that they came with; null if it has none, or for requests of this broker
     * @param callback called once with the results in the same order, on any thread. Without a coordinator here, a
     *     result has NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS or COORDINATOR_NOT_AVAILABLE
     */
    public <T> void serve(List<? extends StateRequest<T>> requests, @Nullable RequestOrder order,
            Consumer<List<T>> callback) {
        List<T> results = new ArrayList<>();
        Map<Integer, List<Integer>> byCoordinator = new TreeMap<>();
        for (int i = 0; i < requests.size(); i++) {
            results.add(requests.get(i).failed(Errors.NOT_COORDINATOR));
            TopicPartition at = runtime.partitionOf(requests.get(i).partition().coordinatorKey());
            if (at != null)
                byCoordinator.computeIfAbsent(at.partition(), _ -> new ArrayList<>()).add(i);
        }
        Countdown pending = new Countdown(byCoordinator.size() + 1, () -> callback.accept(results));
        byCoordinator.forEach((coordinator, indexes) -> serve(coordinator,
                indexes.stream().<StateRequest<T>>map(requests::get).toList(), order, some -> {
                    for (int i = 0; i < some.size(); i++)
                        results.set(indexes.get(i), some.get(i));
                    pending.countDown();
                }));
        pending.countDown();
    }

    private <T> void serve(int coordinator, List<StateRequest<T>> requests, @Nullable RequestOrder order,
            Consumer<List<T>> callback) {
        runtime.<List<T>>submit(requests.getFirst().partition().coordinatorKey(), (machine, step, answer) -> {
            if (order == null || isCurrent(order, coordinator, machine))
                machine.serve(requests, step, answer);
            else
                answer.accept(failed(requests, Errors.NOT_COORDINATOR));
        }, error -> failed(requests, error), callback);
    }

    private boolean isCurrent(RequestOrder order, int coordinator, ShareStateMachine machine) {
        Integer expected = order.leaderEpochs().get(coordinator);
        return expected != null && expected == machine.leaderEpoch() && isAwaited(order);
    }

    /**
     * A sender that gives up a request begins another round. So it may still wait for this request only if none of a
     * later round has arrived. Must be called in the step that carries it out, so that no later request for the same
     * share partition comes in between.
     */
    private boolean isAwaited(RequestOrder order) {
        // An epoch that this broker does not know yet is refused, too: the sender repeats the request.
        BrokerImage sender = images.get().brokers().broker(order.brokerId());
        if (sender == null || sender.epoch() < 0 || order.brokerEpoch() > sender.epoch())
            return false;
        Round round = new Round(order.brokerEpoch(), order.round());
        Round latest = newestRounds.merge(order.brokerId(), round,
                (known, arrived) -> known.isBefore(arrived) ? arrived : known);
        return !round.isBefore(latest);
    }

    private static <T> List<T> failed(List<StateRequest<T>> requests, Errors error) {
        return requests.stream().map(each -> each.failed(error)).toList();
    }
}
