package io.tidemark.broker.status;

import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.follow.LeaderContact;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.replica.ShardReplicas.PartitionLookup;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.OutOfSyncReplica;
import io.tidemark.common.status.TroublePart;
import io.tidemark.common.status.TroubledPartition;
import io.tidemark.common.status.UnavailableBroker;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.request.FollowerView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Describes the brokers and partitions in trouble. Owned by the shard that applies the metadata, except {@link #describe},
 * which any thread may call.
 */
public final class ClusterStatus {
    private final Shard shard;
    private final MetadataCache images;
    private final ReplicaHost replicas;
    private final LeaderContact leaders;
    private final ProblemTimes times;
    private long ownEpoch = -1;

    /** A partition in trouble, with its description so far. */
    private record Described(TopicIdPartition id, TroubledPartition.Builder status) {}

    /** @param shard the shard that applies the metadata */
    public ClusterStatus(Shard shard, MetadataCache images, ReplicaHost replicas, LeaderContact leaders,
            Clock clock) {
        this.leaders = leaders;
        this.shard = shard;
        this.images = images;
        this.replicas = replicas;
        times = new ProblemTimes(clock);
    }

    /** Called when the broker has registered with a new broker epoch. */
    public void onRegistered(long brokerEpoch) {
        shard.requireOwner(this);
        ownEpoch = brokerEpoch;
    }

    /** Applies a change of the metadata, after {@link MetadataCache} has it. */
    public void onDelta(ClusterDelta delta) {
        shard.requireOwner(this);
        BrokerImage self = delta.before().brokers().broker(images.brokerId());
        times.onDelta(delta, self != null && self.epoch() == ownEpoch);
    }

    /**
     * Describes the state of the cluster.
     *
     * @param topics the names of the topics that are wanted; all if empty
     * @param done called on any thread with the result
     * @param failed called instead when the node is overloaded or has stopped
     */
    public void describe(Collection<String> topics, Consumer<TroublePart.Builder> done, Runnable failed) {
        shard.dispatch(() -> step(
                new TroubleScan(trouble(), wanted(images.get(), topics), NodeStatusApi.MAX_PARTITIONS),
                done, failed), failed);
    }

    /**
     * While no controller answers, the metadata still shows brokers that have failed since. Then those count as
     * unavailable that do not answer this broker's fetches either.
     */
    private PartitionTrouble trouble() {
        return images.isSessionExpired() ? new PartitionTrouble(leaders.silentMs())
                : PartitionTrouble.BY_METADATA;
    }

    private static Iterator<TopicImage> wanted(ClusterImage image, Collection<String> topics) {
        return topics.isEmpty() ? image.topics().all().iterator()
                : new LinkedHashSet<>(topics).stream().map(image.topics()::topic).filter(Objects::nonNull)
                        .iterator();
    }

    private void step(TroubleScan scan, Consumer<TroublePart.Builder> done, Runnable failed) {
        if (scan.step()) {
            describe(scan, done);
            return;
        }
        try {
            shard.execute(() -> step(scan, done, failed));
        } catch (RejectedExecutionException overloaded) {
            failed.run();
        }
    }

    /** Describes what the scan has found, as far as the newest metadata still has it. */
    private void describe(TroubleScan scan, Consumer<TroublePart.Builder> done) {
        ClusterImage image = images.get();
        PartitionTrouble trouble = scan.trouble();
        TroublePart.Builder response = TroublePart.newBuilder();
        for (BrokerImage broker : image.brokers().all()) {
            if (ProblemTimes.isUnavailable(broker) || trouble.silentBrokers().containsKey(broker.id()))
                response.addUnavailableBrokers(describe(broker, trouble));
        }
        List<Described> all = new ArrayList<>();
        Map<ShardReplicas, List<Described>> ledHere = new HashMap<>();
        for (TopicIdPartition id : scan.found()) {
            PartitionImage partition = image.topics().partition(id.topicId(), id.partition());
            if (partition == null || trouble.isWell(partition))
                continue;
            Described described = new Described(id, describe(id, partition, trouble));
            all.add(described);
            if (partition.leader() == images.brokerId())
                ledHere.computeIfAbsent(replicas.of(id.topicPartition()), _ -> new ArrayList<>())
                        .add(described);
        }
        response.setTroubledPartitionCount(scan.count() - scan.found().size() + all.size());
        addLeadersView(ledHere, () -> {
            all.forEach(each -> response.addTroubledPartitions(each.status()));
            done.accept(response);
        });
    }

    private UnavailableBroker describe(BrokerImage broker, PartitionTrouble trouble) {
        UnavailableBroker.Builder status = UnavailableBroker.newBuilder().setBrokerId(broker.id())
                .setInControlledShutdown(broker.isInControlledShutdown());
        OptionalLong sinceMs = ProblemTimes.isUnavailable(broker) ? times.brokerUnavailableMs(broker.id())
                : trouble.silentMs(broker.id());
        sinceMs.ifPresent(status::setSinceMs);
        return status.build();
    }

    private TroubledPartition.Builder describe(TopicIdPartition id, PartitionImage partition,
            PartitionTrouble trouble) {
        TroubledPartition.Builder status = TroubledPartition.newBuilder().setTopic(id.topic())
                .setPartition(id.partition()).setLeaderless(trouble.isLeaderless(partition));
        OptionalLong leaderlessMs = partition.hasLeader() ? trouble.silentMs(partition.leader())
                : times.leaderlessMs(id.topicId(), id.partition());
        leaderlessMs.ifPresent(status::setLeaderlessSinceMs);
        partition.replicas().stream().filter(each -> trouble.isOutOfSync(partition, each)).forEach(each -> {
            OutOfSyncReplica.Builder replica = status.addOutOfSyncBuilder().setBrokerId(each);
            OptionalLong outOfSyncMs = partition.isr().contains(each) ? trouble.silentMs(each)
                    : times.outOfSyncMs(id.topicId(), id.partition(), each);
            outOfSyncMs.ifPresent(replica::setSinceMs);
        });
        return status;
    }

    /** Adds what only the leader of a partition knows, on the shards of the partitions that this broker leads. */
    private static void addLeadersView(Map<ShardReplicas, List<Described>> ledHere, Runnable done) {
        FanOut.<Map.Entry<ShardReplicas, List<Described>>, Boolean>run(ledHere.entrySet(),
                (led, callback) -> led.getKey().shard().dispatch(() -> {
                    led.getValue()
                            .forEach(each -> addLag(each.status(), each.id(), led.getKey()));
                    callback.accept(true);
                }, () -> callback.accept(false)), _ -> done.run());
    }

    /** Adds how far the replicas are behind, as their leader on this broker sees it. Called on the partition's shard. */
    private static void addLag(TroubledPartition.Builder status, TopicIdPartition id,
            ShardReplicas replicas) {
        if (!(replicas.find(id) instanceof PartitionLookup.Hosted(Partition partition)))
            return;
        long logEndOffset = partition.log().logEndOffset();
        for (FollowerView follower : partition.followers()) {
            for (OutOfSyncReplica.Builder replica : status.getOutOfSyncBuilderList()) {
                if (replica.getBrokerId() == follower.brokerId() && follower.logEndOffset() >= 0)
                    replica.setLastFetchMs(follower.silentMs())
                            .setLagRecords(Math.max(0, logEndOffset - follower.logEndOffset()));
            }
        }
    }
}
