package io.tidemark.broker.group.lag;

import io.tidemark.broker.coordinator.config.GroupConfigValues;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.lag.ShardRecordSearch.Search;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.metrics.ReplicaReadings;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.share.ShareKeys;
import io.tidemark.broker.share.ShareStateStore;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.metrics.SourceWaits;
import io.tidemark.common.port.Clock;
import io.tidemark.replication.record.NextRecordTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;

/**
 * The metrics of the groups that this broker coordinates, and of the partitions that it leads. Owned by the thread of
 * the metrics.
 */
public final class GroupLag implements MetricSource {
    /** The maximum number of committed offsets whose next records are searched for one page. */
    static final int MAX_SEARCHES = 50_000;

    private final GroupCoordinators coordinators;
    private final MetadataCache images;
    private final ReplicaReadings readings;
    private final ReplicaHost replicas;
    private final RemotePartitions others;
    private final QueueStarts queueStarts;
    private final GroupConfigValues configs;
    private final Clock clock;

    /** The partitions of the last page in which groups had committed, with what was found in this broker's replicas. */
    private Map<TopicPartition, PartitionEnds> known = Map.of();

    /** @param others tells the ends of partitions without a replica in sync on this broker */
    public GroupLag(GroupCoordinators coordinators, MetadataCache images, ReplicaHost replicas,
            ReplicaReadings readings, RemotePartitions others, ShareStateStore shareStates, Clock clock) {
        this.coordinators = coordinators;
        this.images = images;
        this.readings = readings;
        this.replicas = replicas;
        this.others = others;
        this.clock = clock;
        queueStarts = new QueueStarts(shareStates::summarize);
        configs = new GroupConfigValues(images);
    }

    @Override
    public void addTo(MetricPage page) throws InterruptedException {
        ClusterImage image = images.get();
        List<GroupsState> states = states();
        CommittedOffsets committed = new CommittedOffsets(states, image);
        QueueSeries queues = new QueueSeries(queueStarts.read(QueueSeries.partitions(states)), image.topics(),
                committed, id -> configs.get(id, ShareKeys.SHARE_AUTO_OFFSET_RESET).equals("latest"));
        DeadLetterSeries letters = new DeadLetterSeries(states, image, committed,
                id -> configs.get(id, ShareKeys.ERRORS_DEADLETTERQUEUE_TOPIC_NAME));
        ReplicaEnds local = new ReplicaEnds(images.brokerId(), image.topics(), readings.take());
        setEnds(committed.partitions(), local, image);
        GroupSeries series = new GroupSeries(page, clock.wallMs());
        committed.forEachGroup(series::add);
        queues.addTo(page, clock.wallMs());
        letters.addTo(page);
        addPartitions(page, image, local);
        // Without contact to the controllers this broker may be fenced, and another one may report them.
        if (!images.isSessionExpired())
            BrokerSeries.add(images.brokerId(), image.brokers(), page);
    }

    /**
     * Returns the groups of all coordinators that serve. A broker without contact to the controllers has none: others
     * may have taken them over.
     */
    private List<GroupsState> states() throws InterruptedException {
        if (images.isSessionExpired())
            return List.of();
        CompletableFuture<List<GroupsState>> states = new CompletableFuture<>();
        coordinators.queryAll((_, step) -> step.committed(), (all, _) -> states.complete(all));
        return SourceWaits.await(states, "the group coordinators");
    }

    private boolean isInSync(TopicIdPartition partition, ClusterImage image) {
        PartitionImage state = image.topics().partition(partition.topicId(), partition.partition());
        return state != null && state.isr().contains(images.brokerId());
    }

    /** Sets the ends of partitions in which groups have committed, with the times at which the groups will continue. */
    private void setEnds(Collection<PartitionOffsets> partitions, ReplicaEnds local, ClusterImage image)
            throws InterruptedException {
        Map<TopicIdPartition, NavigableSet<Long>> remote = new HashMap<>();
        List<Search> wanted = new ArrayList<>();
        for (PartitionOffsets each : partitions) {
            PartitionEnds ends = local.get(each.partition().topicId(), each.partition().partition());
            if (ends != null && isBehindLocalLog(each, ends)) {
                remote.put(each.partition(), each.offsets());
            } else if (ends != null) {
                each.setEnds(ends.withTimesOf(known.get(each.key()), each.offsets()));
                addSearches(each, wanted);
            } else if (!isInSync(each.partition(), image)) {
                remote.put(each.partition(), each.offsets());
            }
        }
        Map<TopicPartition, List<NextRecordTime>> found = search(wanted);
        Map<TopicPartition, PartitionEnds> told = others.newest(remote);
        Map<TopicPartition, PartitionEnds> newest = new HashMap<>();
        for (PartitionOffsets each : partitions) {
            PartitionEnds ends = each.ends();
            if (ends == null) {
                each.setEnds(told.get(each.key()));
                continue;
            }
            PartitionEnds complete = ends.with(found.getOrDefault(each.key(), List.of()));
            each.setEnds(complete);
            newest.put(each.key(), complete);
        }
        known = newest;
    }

    /** Returns whether a group may still have records to read in remote storage, which only the leader serves. */
    private boolean isBehindLocalLog(PartitionOffsets partition, PartitionEnds ends) {
        return partition.offsets().first() < ends.logStartOffset()
                && images.settings().of(partition.partition().topic()).get(TopicKeys.REMOTE_STORAGE_ENABLE);
    }

    /** Adds searches for the times that are not known from the last page. */
    private static void addSearches(PartitionOffsets partition, List<Search> wanted) {
        PartitionEnds ends = Objects.requireNonNull(partition.ends());
        for (long offset : partition.offsets()) {
            OptionalLong from = ends.searchFrom(offset);
            if (from.isPresent() && wanted.size() < MAX_SEARCHES)
                wanted.add(new Search(partition.partition(), from.getAsLong(),
                        ends.lastStableOffset()));
        }
    }

    /** Searches this broker's replicas, each on its shard; one that is damaged or offline has no results. */
    private Map<TopicPartition, List<NextRecordTime>> search(Collection<Search> searches)
            throws InterruptedException {
        Map<ShardReplicas, List<Search>> byShard = new HashMap<>();
        for (Search each : searches)
            byShard.computeIfAbsent(replicas.of(each.partition().topicPartition()), _ -> new ArrayList<>())
                    .add(each);
        Map<ShardReplicas, CompletableFuture<Map<Search, NextRecordTime>>> results = new HashMap<>();
        byShard.forEach((on, ofShard) -> on.shard().execute(new ShardRecordSearch(on, ofShard,
                results.computeIfAbsent(on, _ -> new CompletableFuture<>())::complete)::run));
        Map<TopicPartition, List<NextRecordTime>> times = new HashMap<>();
        for (var each : results.entrySet())
            SourceWaits.await(each.getValue(), each.getKey().shard()).forEach((search, time) -> times
                    .computeIfAbsent(search.partition().topicPartition(), _ -> new ArrayList<>()).add(time));
        return times;
    }

    private void addPartitions(MetricPage page, ClusterImage image, ReplicaEnds ends) {
        PartitionSeries series = new PartitionSeries(images.brokerId(), image.brokers(), page);
        for (TopicImage topic : image.topics().all())
            for (int i = 0; i < topic.partitions().size(); i++)
                series.add(topic, i, ends.get(topic.id(), i));
    }
}
