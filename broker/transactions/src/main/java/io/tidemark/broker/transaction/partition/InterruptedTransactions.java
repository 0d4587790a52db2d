package io.tidemark.broker.transaction.partition;

import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.TopicHistory;
import io.tidemark.common.port.Clock;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.request.ProduceRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Ends the transactions that were open when a topic was deleted, with the markers that the metadata has kept. Each
 * leader of the undeleted topic does so before it takes any other transactional batch or marker, which would count as
 * part of such a transaction. A marker that is lost with its leader is written again by the next. Thread-safe.
 */
public final class InterruptedTransactions {
    private static final long RETRY_MS = 100;

    private record AppliedMarkers(int leaderEpoch, TopicHistory history) {}

    private final MetadataCache images;
    private final ReplicaHost replicas;
    private final Clock clock;
    /** Both have at most the partitions of undeleted topics that this broker leads. */
    private final Map<TopicIdPartition, AppliedMarkers> applied = new ConcurrentHashMap<>();
    private final Set<TopicIdPartition> awaited = ConcurrentHashMap.newKeySet();

    /** Where each log of {@link #applied} ended once it had its markers. */
    private final Map<TopicIdPartition, Long> markerEnds = new ConcurrentHashMap<>();

    InterruptedTransactions(MetadataCache images, ReplicaHost replicas, Clock clock) {
        this.images = images;
        this.replicas = replicas;
        this.clock = clock;
    }

    /** Applies a change of the metadata, after the replicas have got it. */
    public void onDelta(ClusterDelta delta) {
        Set<Uuid> withHistory = delta.after().deletions().histories().keySet();
        if (withHistory.isEmpty() && applied.isEmpty())
            return;
        applied.keySet().removeIf(each -> !isLedHere(each));
        markerEnds.keySet().removeIf(each -> !isLedHere(each));
        for (Uuid id : delta.deletionsChanged() ? withHistory : delta.topics().keySet()) {
            TopicImage topic = delta.after().topics().topic(id);
            if (topic == null || withMarkers(id) == null)
                continue;
            for (int number = 0; number < topic.partitions().size(); number++)
                endSoon(new TopicIdPartition(id, number, topic.name()));
        }
    }

    private @Nullable TopicHistory withMarkers(Uuid topicId) {
        TopicHistory history = images.get().deletions().histories().get(topicId);
        return history != null
                && history.getDeletionsList().stream().anyMatch(each -> each.getMarkersCount() > 0) ? history
                        : null;
    }

    private boolean isLedHere(TopicIdPartition id) {
        TopicImage topic = images.get().topics().topic(id.topic());
        return topic != null && topic.id().equals(id.topicId())
                && topic.partitions().get(id.partition()).leader() == images.brokerId();
    }

    private void endSoon(TopicIdPartition id) {
        if (!isLedHere(id) || !awaited.add(id))
            return;
        ShardReplicas on = replicas.of(id.topicPartition());
        on.shard().schedule(RETRY_MS, () -> {
            awaited.remove(id);
            if (!end(on, id.topicPartition()))
                endSoon(id);
        });
    }

    /** Appends the markers that a leader lacks, on its shard, and returns whether all are below its high watermark. */
    public boolean areReplicated(ShardReplicas on, Partition leader) {
        return withMarkers(leader.id().topicId()) == null || (end(on, leader.id().topicPartition())
                && markerEnds.getOrDefault(leader.id(), 0L) <= leader.log().highWatermark());
    }

    /** Appends the markers that a partition lacks, on its shard; returns false if it cannot take them now. */
    boolean end(ShardReplicas on, TopicPartition name) {
        ClusterImage image = images.get();
        TopicImage topic = image.deletions().histories().isEmpty() ? null
                : image.topics().topic(name.topic());
        TopicHistory history = topic == null || image.mirrors().isReadOnly(topic.id()) ? null
                : withMarkers(topic.id());
        if (topic == null || history == null)
            return true;
        if (!(on.find(new TopicIdPartition(topic.id(),
                name)) instanceof ShardReplicas.PartitionLookup.Hosted(Partition here))
                || !here.isLeader() || here.isLogHeld() || here.isMoveCompleting())
            return false;
        AppliedMarkers now = new AppliedMarkers(Objects.requireNonNull(here.registration()).leaderEpoch(),
                history);
        if (now.equals(applied.get(here.id())))
            return true;
        for (TransactionEnd each : due(here.log(), history))
            here.append(new ProduceRequest(each.marker(clock.wallMs()), each.origin(), 1,
                    MarkerAppends.TIMEOUT_MS,
                    ProduceRequest.ANY_EPOCH, _ -> {}));
        if (!due(here.log(), history).isEmpty())
            return false;
        markerEnds.put(here.id(), here.log().nextOffset());
        applied.put(here.id(), now);
        return true;
    }

    /** The leader epoch of a transaction's first record shows whether it began before a deletion. */
    private static List<TransactionEnd> due(PartitionLog log, TopicHistory history) {
        List<TransactionEnd> due = new ArrayList<>();
        log.forEachProducer(producer -> {
            if (!producer.hasOpenTransaction())
                return;
            int beganIn = log.epochAt(Math.max(producer.transactionFirstOffset(), log.logStartOffset()));
            history.getDeletionsList().stream()
                    .filter(each -> beganIn >= 0 && beganIn <= each.getLeaderEpoch())
                    .flatMap(each -> each.getMarkersList().stream())
                    .filter(each -> each.getProducerId() == producer.producerId()
                            && each.getProducerEpoch() >= producer.producerEpoch())
                    .findFirst()
                    .ifPresent(marker -> due.add(new TransactionEnd(marker.getProducerId(),
                            (short) marker.getProducerEpoch(),
                            marker.getCommit(), Math.max(0, producer.coordinatorEpoch()), (short) 0)));
        });
        return due;
    }
}
