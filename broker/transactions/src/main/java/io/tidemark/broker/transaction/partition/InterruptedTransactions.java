package io.tidemark.broker.transaction.partition;

import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.MarkedDeletion;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MarkerKept;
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
import java.util.function.Consumer;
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

    private record AppliedMarkers(int leaderEpoch, List<MarkedDeletion> deletions) {
        /** Returns the markers that were added since an earlier state; null if anything else has changed. */
        @Nullable
        List<MarkerKept> addedSince(@Nullable AppliedMarkers before) {
            if (before == null || before.leaderEpoch != leaderEpoch
                    || before.deletions.size() != deletions.size())
                return null;
            List<MarkerKept> added = new ArrayList<>();
            for (int i = 0; i < deletions.size(); i++) {
                MarkedDeletion was = before.deletions.get(i);
                MarkedDeletion now = deletions.get(i);
                if (!was.deletion().equals(now.deletion()) || was.markers().size() > now.markers().size())
                    return null;
                for (int next = was.markers().size(); next < now.markers().size(); next++)
                    added.add(now.markers().get(next));
            }
            return added;
        }
    }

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
            if (topic == null || !hasMarkers(images.get(), id))
                continue;
            for (int number = 0; number < topic.partitions().size(); number++)
                endSoon(new TopicIdPartition(id, number, topic.name()));
        }
    }

    private static boolean hasMarkers(ClusterImage image, Uuid topicId) {
        return image.deletions().marked(topicId).stream()
                .anyMatch(each -> !each.markers().isEmpty() || each.deletion().hasAwaited());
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
        return !hasMarkers(images.get(), leader.id().topicId()) || (end(on, leader.id().topicPartition())
                && markerEnds.getOrDefault(leader.id(), 0L) <= leader.log().highWatermark());
    }

    /** Appends the markers that a partition lacks, on its shard; returns false if it cannot take them now. */
    boolean end(ShardReplicas on, TopicPartition name) {
        ClusterImage image = images.get();
        TopicImage topic = image.deletions().histories().isEmpty() ? null
                : image.topics().topic(name.topic());
        if (topic == null || image.mirrors().isReadOnly(topic.id()) || !hasMarkers(image, topic.id()))
            return true;
        if (!(on.find(new TopicIdPartition(topic.id(),
                name)) instanceof ShardReplicas.PartitionLookup.Hosted(Partition here))
                || !here.isLeader() || here.isLogHeld() || here.isMoveCompleting())
            return false;
        AppliedMarkers now = new AppliedMarkers(Objects.requireNonNull(here.registration()).leaderEpoch(),
                image.deletions().marked(topic.id()));
        List<MarkerKept> added = now.addedSince(applied.get(here.id()));
        if (added != null && added.isEmpty())
            return true;
        due(here, now.deletions, added).forEach(each -> append(here, each));
        if (!due(here, now.deletions, added).isEmpty())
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

    /** @param added limits the search to the producers of these markers; null for all producers */
    private static List<DueMarker> due(Partition partition, List<MarkedDeletion> deletions,
            @Nullable List<MarkerKept> added) {
        PartitionLog log = partition.log();
        List<DueMarker> due = new ArrayList<>();
        Consumer<ProducerState> check = producer -> {
            if (producer.hasOpenTransaction())
                dueAfter(interrupting(producer, partition, deletions), producer).ifPresent(due::add);
        };
        if (added == null)
            log.forEachProducer(check);
        else
            added.stream().map(MarkerKept::getProducerId).distinct()
                    .forEach(id -> log.producer(id).ifPresent(check));
        return due;
    }

    /** The leader epoch of a transaction's first record shows whether it began before a deletion. */
    private static List<MarkedDeletion> interrupting(ProducerState open, Partition partition,
            List<MarkedDeletion> deletions) {
        PartitionLog log = partition.log();
        int beganIn = log.epochAt(Math.max(open.transactionFirstOffset(), log.logStartOffset()));
        return deletions.stream()
                .filter(each -> partition.id().partition() < each.deletion().getPartitions()) // later ones begin in epoch 0
                .filter(each -> beganIn >= 0 && beganIn <= each.deletion().getLeaderEpoch()).toList();
    }

    /** If a transaction had completed before a recovery, the markers of later deletions are not its own. */
    private static Optional<DueMarker> dueAfter(List<MarkedDeletion> deletions, ProducerState open) {
        List<MarkedDeletion> recovered = deletions.stream().filter(each -> each.deletion().hasAwaited())
                .toList();
        boolean hadCompleted = !recovered.isEmpty()
                && recovered.stream().noneMatch(each -> each.awaits(open.producerId()));
        MarkerKept kept = (hadCompleted ? recovered : deletions).stream()
                .flatMap(each -> each.markersOf(open.producerId()).stream())
                .filter(each -> each.getProducerEpoch() >= open.producerEpoch()).findFirst().orElse(null);
        return kept != null || hadCompleted ? Optional.of(new DueMarker(open, kept)) : Optional.empty();
    }
}
