package io.tidemark.broker.status;

import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationCall;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.LossesPart;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.ReplicaLoss;
import io.tidemark.replication.directory.RecordLoss;
import io.tidemark.replication.directory.RecordLosses;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Adds the node's {@link RecordLosses} to its status and its metrics, and removes those that have expired or whose
 * topic is deleted. Safe on any thread.
 */
public final class RecordLossService implements BrokerService {
    /** The interval at which losses are removed, in milliseconds. */
    static final long CLEANUP_MS = 10_000;

    private static final Comparator<Map.Entry<TopicPartition, RecordLoss>> WORST_FIRST = Comparator
            .comparing((Map.Entry<TopicPartition, RecordLoss> each) -> each.getValue().state())
            .thenComparing(each -> each.getKey().topic()).thenComparingInt(each -> each.getKey().partition());

    private final int brokerId;
    private final RecordLosses losses;
    private final Supplier<ClusterImage> images;
    private final Shard shard;
    private final Clock clock;
    private volatile long brokerEpoch = -1;

    /** @param shard runs the timer */
    public RecordLossService(int brokerId, RecordLosses losses, Supplier<ClusterImage> images, Shard shard,
            Clock clock) {
        this.brokerId = brokerId;
        this.losses = losses;
        this.images = images;
        this.shard = shard;
        this.clock = clock;
    }

    @Override
    public void begin() {
        shard.execute(this::cleanUp);
    }

    @Override
    public void onRegistered(long epoch) {
        brokerEpoch = epoch;
    }

    private void cleanUp() {
        ClusterImage image = images.get();
        BrokerImage self = image.brokers().broker(brokerId);
        // An image from before the registration may lack topics that exist.
        if (self != null && self.epoch() == brokerEpoch)
            losses.retain((partition, loss) -> applies(image, partition, loss));
        shard.schedule(CLEANUP_MS, this::cleanUp);
    }

    /** A settled loss outlasts a reassignment. A pending one can be settled only by a replica here. */
    private boolean applies(ClusterImage image, TopicPartition name, RecordLoss loss) {
        TopicImage topic = image.topics().topic(name.topic());
        PartitionImage partition = topic == null ? null
                : image.topics().partition(topic.id(), name.partition());
        if (topic == null || partition == null)
            return false;
        return loss.state() == RecordLoss.State.PENDING ? partition.replicas().contains(brokerId)
                : loss.topicId().equals(topic.id());
    }

    private Stream<Map.Entry<TopicPartition, RecordLoss>> reported() {
        ClusterImage image = images.get();
        return losses.all().stream().filter(
                each -> !each.getValue().isSuspicion() && applies(image, each.getKey(), each.getValue()));
    }

    @Override
    public List<NodeOperation<?>> operations() {
        return List.of(NodeOperation.ofTopics(NodeStatusRequest::getIncludeCluster, this::list));
    }

    private void list(OperationCall<List<String>> call) {
        Set<String> wanted = Set.copyOf(call.arguments());
        call.complete(LossesPart.newBuilder().addAllLosses(
                reported().filter(each -> wanted.isEmpty() || wanted.contains(each.getKey().topic()))
                        .sorted(WORST_FIRST).limit(NodeStatusApi.MAX_PARTITIONS)
                        .map(each -> describe(each.getKey(), each.getValue())).toList()));
    }

    private ReplicaLoss describe(TopicPartition partition, RecordLoss loss) {
        return ReplicaLoss.newBuilder().setTopic(partition.topic()).setPartition(partition.partition())
                .setState(switch (loss.state()) {
                    case LOST -> ReplicaLoss.State.LOST;
                    case POSSIBLY_LOST -> ReplicaLoss.State.POSSIBLY_LOST;
                    case PENDING -> ReplicaLoss.State.PENDING;
                    case RESTORED -> ReplicaLoss.State.RESTORED;
                }).setCause(switch (loss.cause()) {
                    case FILES -> ReplicaLoss.Cause.FILES;
                    case POWER_FAILURE -> ReplicaLoss.Cause.POWER_FAILURE;
                    case ELECTION -> ReplicaLoss.Cause.ELECTION;
                }).setStartOffset(loss.startOffset()).setEndOffset(loss.endOffset())
                .setSinceMs(Math.max(0, clock.wallMs() - loss.sinceMs())).build();
    }

    @Override
    public List<MetricSource> metrics() {
        return List.of(this::addTo);
    }

    private void addTo(MetricPage page) {
        MetricFamily family = page.gauge("tidemark_record_loss_partitions",
                "Partitions whose replica here has lost committed records in the last 24 hours, or may have.",
                "state");
        List<RecordLoss.State> states = reported().map(each -> each.getValue().state()).toList();
        for (RecordLoss.State state : RecordLoss.State.values())
            family.add((double) states.stream().filter(state::equals).count(),
                    state.name().toLowerCase(Locale.ROOT));
    }
}
