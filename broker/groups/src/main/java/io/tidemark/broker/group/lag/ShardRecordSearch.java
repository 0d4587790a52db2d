package io.tidemark.broker.group.lag;

import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.replica.ShardReplicas.PartitionLookup;
import io.tidemark.replication.cold.ColdReader;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.NextRecordLookup;
import io.tidemark.replication.pages.ReadPriority;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.DamagedLogException;
import io.tidemark.replication.record.NextRecordTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs searches for next records in the replicas of one shard, in slices. Those that need the disk are repeated for about
 * a second, and have no result after that, like those of a damaged or offline replica. Owned by the shard.
 */
final class ShardRecordSearch {
    /** The number of searches in one task; each takes some microseconds. */
    private static final int SLICE = 64;

    private static final int MAX_REPEATS = 40;
    private static final int REPEAT_MS = 25;

    /** It polls, so that searches that have given up do not pile up as waiters of a disk that hangs. */
    private static final ColdReader READER = new ColdReader("lag of groups", ReadPriority.BACKFILL, () -> {});

    private static final Logger LOG = LoggerFactory.getLogger(ShardRecordSearch.class);

    /**
     * A search for the next record of a group.
     *
     * @param upTo the offset from which on the group may not read
     */
    record Search(TopicIdPartition partition, long from, long upTo) {}

    private final ShardReplicas replicas;
    private final Consumer<Map<Search, NextRecordTime>> onDone;
    private final Queue<Search> left;
    private final List<Search> loading = new ArrayList<>();
    private final Map<Search, NextRecordTime> found = new LinkedHashMap<>();
    private int repeats;

    ShardRecordSearch(ShardReplicas replicas, Collection<Search> searches,
            Consumer<Map<Search, NextRecordTime>> onDone) {
        this.replicas = replicas;
        this.left = new ArrayDeque<>(searches);
        this.onDone = onDone;
    }

    void run() {
        for (int i = 0; i < SLICE && !left.isEmpty(); i++) search(left.remove());
        if (!left.isEmpty()) {
            replicas.shard().schedule(0, this::run);
        } else if (loading.isEmpty() || repeats++ == MAX_REPEATS) {
            onDone.accept(found);
        } else {
            left.addAll(loading);
            loading.clear();
            replicas.shard().schedule(REPEAT_MS, this::run);
        }
    }

    private void search(Search search) {
        if (!(replicas.find(search.partition()) instanceof PartitionLookup.Hosted(Partition partition))
                || partition.isOffline() || partition.isLogHeld() || partition.log().isOffline())
            return;
        try {
            NextRecordTime time = partition.log().attempt(READER,
                    () -> new NextRecordLookup(partition.log()).from(search.from(), search.upTo()));
            if (time == null)
                loading.add(search);
            else
                found.put(search, time);
        } catch (DamagedLogException | LogOfflineException e) {
            LOG.debug("Failed to read the timestamp at offset {} of {}: {}", search.from(), partition,
                    e.getMessage());
        }
    }
}
