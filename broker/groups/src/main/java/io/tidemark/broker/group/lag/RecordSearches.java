package io.tidemark.broker.group.lag;

import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.replica.ShardReplicas.PartitionLookup;
import io.tidemark.common.metrics.ShardSlices;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.NextRecordLookup;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.DamagedLogException;
import io.tidemark.replication.record.NextRecordTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Searches the replicas of this broker, each on its shard. Called by the thread of the metrics. */
final class RecordSearches {
    /**
     * A search for the next record of a group.
     *
     * @param upTo the offset from which on the group may not read
     */
    record Search(TopicIdPartition partition, long from, long upTo) {}

    record Found(TopicPartition partition, NextRecordTime time) {}

    /** The number of searches in one task of a shard; each takes 4 to 9 microseconds. */
    private static final int SEARCH_SLICE = 64;

    private static final Logger LOG = LoggerFactory.getLogger(RecordSearches.class);

    private final ReplicaHost replicas;

    RecordSearches(ReplicaHost replicas) {
        this.replicas = replicas;
    }

    /** Runs searches, and returns the results by partition; a replica that is damaged or offline has none. */
    Map<TopicPartition, List<NextRecordTime>> run(Collection<Search> searches) throws InterruptedException {
        Map<ShardReplicas, List<Search>> byShard = new HashMap<>();
        for (Search each : searches)
            byShard.computeIfAbsent(replicas.of(each.partition().topicPartition()), _ -> new ArrayList<>())
                    .add(each);
        Map<TopicPartition, List<NextRecordTime>> times = new HashMap<>();
        for (Map.Entry<ShardReplicas, List<Search>> each : byShard.entrySet()) {
            ShardReplicas on = each.getKey();
            for (Found found : ShardSlices.<Search, Found>read(on.shard(), SEARCH_SLICE, each::getValue,
                    (search, rows) -> {
                        if (on.find(
                                search.partition()) instanceof PartitionLookup.Hosted(Partition partition))
                            search(search, partition).ifPresent(rows::add);
                    }))
                times.computeIfAbsent(found.partition(), _ -> new ArrayList<>()).add(found.time());
        }
        return times;
    }

    static Optional<Found> search(Search search, Partition partition) {
        if (partition.isOffline() || partition.log().isOffline())
            return Optional.empty();
        try {
            return Optional.of(new Found(partition.id().topicPartition(),
                    new NextRecordLookup(partition.log()).from(search.from(), search.upTo())));
        } catch (DamagedLogException | LogOfflineException e) {
            LOG.debug("Failed to read the timestamp at offset {} of {}: {}", search.from(),
                    partition, e.getMessage());
            return Optional.empty();
        }
    }
}
