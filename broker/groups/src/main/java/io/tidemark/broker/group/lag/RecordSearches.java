package io.tidemark.broker.group.lag;

import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.common.metrics.SourceWaits;
import io.tidemark.replication.record.NextRecordTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;

/** Searches the replicas of this broker, each on its shard. Called by the thread of the metrics. */
final class RecordSearches {
    /**
     * A search for the next record of a group.
     *
     * @param upTo the offset from which on the group may not read
     */
    record Search(TopicIdPartition partition, long from, long upTo) {}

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
        Map<ShardReplicas, CompletableFuture<Map<Search, NextRecordTime>>> results = new HashMap<>();
        byShard.forEach((on, ofShard) -> on.shard().execute(new ShardRecordSearch(on, ofShard,
                results.computeIfAbsent(on, _ -> new CompletableFuture<>())::complete)::run));
        Map<TopicPartition, List<NextRecordTime>> times = new HashMap<>();
        for (var each : results.entrySet())
            SourceWaits.await(each.getValue(), each.getKey().shard()).forEach((search, time) -> times
                    .computeIfAbsent(search.partition().topicPartition(), _ -> new ArrayList<>()).add(time));
        return times;
    }
}
