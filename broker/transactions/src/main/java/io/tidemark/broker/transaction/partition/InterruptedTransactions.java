package io.tidemark.broker.transaction.partition;

import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.DeletionsImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MarkerKept;
import io.tidemark.common.metadata.record.PastDeletion;
import io.tidemark.common.metadata.record.TopicHistory;
import io.tidemark.common.port.Clock;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.producer.ProducerState;
import io.tidemark.replication.request.ProduceRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the transactions that were open when a topic was deleted, with the markers that the metadata has kept. Each
 * leader of the undeleted topic does so before it takes any other transactional batch or marker, which would count as
 * part of such a transaction. A marker that is lost with its leader is written again by the next. A transaction
 * whose outcome was lost with a quorum is aborted. Thread-safe.
 */
public final class InterruptedTransactions {
    private static final long RETRY_MS = 100;
    private static final Logger LOG = LoggerFactory.getLogger(InterruptedTransactions.class);

    private record AppliedMarkers(int leaderEpoch, TopicHistory history) {}

    private record DueMarker(TransactionEnd end, long firstOffset, boolean isOutcomeLost) {
        DueMarker(ProducerState open, @Nullable MarkerKept kept) {
            this(new TransactionEnd(open.producerId(),
                    kept == null ? open.producerEpoch() : (short) kept.getProducerEpoch(),
                    kept != null && kept.getCommit(), Math.max(0, open.coordinatorEpoch()), (short) 0),
                    open.transactionFirstOffset(), kept == null);
        }
    }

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
        if (delta.after().deletions().histories().isEmpty() && applied.isEmpty())
            return;
        applied.keySet().removeIf(each -> !isLedHere(each));
        markerEnds.keySet().removeIf(each -> !isLedHere(each));
        for (Uuid id : Stream.concat(delta.histories(), delta.topics().keySet().stream()).toList()) {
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
                && history.getDeletionsList().stream()
                        .anyMatch(each -> each.getMarkersCount() > 0 || each.hasAwaited()) ? history : null;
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
        due(here, history).forEach(each -> append(here, each));
        if (!due(here, history).isEmpty())
            return false;
        markerEnds.put(here.id(), here.log().nextOffset());
        applied.put(here.id(), now);
        return true;
    }

    private void append(Partition to, DueMarker due) {
        TransactionEnd end = due.end();
        to.append(new ProduceRequest(end.marker(clock.wallMs()), end.origin(), 1, MarkerAppends.TIMEOUT_MS,
                ProduceRequest.ANY_EPOCH, result -> {
                    if (due.isOutcomeLost() && result.error() == Errors.NONE)
                        LOG.warn(
                                "Aborted the transaction of producer {} in {} from offset {}: its outcome was lost"
                                        + " with the quorum. Consumers with read_uncommitted still get its records",
                                end.producerId(), to.id().topicPartition(), due.firstOffset());
                }));
    }

    /** The leader epoch of a transaction's first record shows whether it began before a deletion. */
    private static List<DueMarker> due(Partition partition, TopicHistory history) {
        PartitionLog log = partition.log();
        List<DueMarker> due = new ArrayList<>();
        log.forEachProducer(producer -> {
            if (!producer.hasOpenTransaction())
                return;
            int beganIn = log.epochAt(Math.max(producer.transactionFirstOffset(), log.logStartOffset()));
            dueAfter(history.getDeletionsList().stream()
                    .filter(each -> partition.id().partition() < each.getPartitions()) // later ones begin in epoch 0
                    .filter(each -> beganIn >= 0 && beganIn <= each.getLeaderEpoch()).toList(), producer)
                    .ifPresent(due::add);
        });
        return due;
    }

    /** If a transaction had completed before a recovery, the markers of later deletions are not its own. */
    private static Optional<DueMarker> dueAfter(List<PastDeletion> deletions, ProducerState open) {
        List<PastDeletion> recovered = deletions.stream().filter(PastDeletion::hasAwaited).toList();
        boolean hadCompleted = !recovered.isEmpty()
                && recovered.stream().noneMatch(each -> DeletionsImage.awaits(each, open.producerId()));
        MarkerKept kept = (hadCompleted ? recovered : deletions).stream()
                .flatMap(each -> each.getMarkersList().stream())
                .filter(each -> each.getProducerId() == open.producerId()
                        && each.getProducerEpoch() >= open.producerEpoch())
                .findFirst().orElse(null);
        return kept != null || hadCompleted ? Optional.of(new DueMarker(open, kept)) : Optional.empty();
    }
}
