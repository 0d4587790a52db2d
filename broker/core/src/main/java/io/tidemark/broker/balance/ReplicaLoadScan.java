package io.tidemark.broker.balance;

import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.common.metrics.ShardSlices;
import io.tidemark.common.metrics.ValuesUnavailableException;
import io.tidemark.common.port.Disk;
import io.tidemark.controller.call.ReplicaLoads;
import io.tidemark.controller.call.TopicLoad;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.Partition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads which partitions this broker leads, and how large and how busy they are. Used by an I/O thread. */
final class ReplicaLoadScan {
    /** The most partitions in a report; others count as empty. */
    private static final int MAX_PARTITIONS = 100_000;

    /** Copies leave one part in so many of each disk free. */
    private static final int RESERVE_DIVISOR = 10;

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaLoadScan.class);

    private record Led(TopicIdPartition partition, long bytes, long appendedBytes) {}

    private final int brokerId;
    private final ReplicaHost host;
    private final LogStore store;
    private final Disk disk;

    ReplicaLoadScan(int brokerId, ReplicaHost host, LogStore store, Disk disk) {
        this.brokerId = brokerId;
        this.host = host;
        this.store = store;
        this.disk = disk;
    }

    /**
     * Returns the loads; empty if a shard does not answer. Blocks.
     *
     * @param windowMs the time since the last call
     */
    Optional<ReplicaLoads> read(long windowMs) {
        List<Led> all = new ArrayList<>();
        try {
            for (ShardReplicas each : host.shards())
                all.addAll(ShardSlices.read(each.shard(), each::partitions, this::addLed));
        } catch (ValuesUnavailableException | RejectedExecutionException e) {
            LOG.debug("Failed to measure the load of this broker", e);
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
        ReplicaLoads.Builder loads = ReplicaLoads.newBuilder().setWindowMs(windowMs);
        Map<Uuid, TopicLoad.Builder> topics = new HashMap<>();
        for (Led each : all.subList(0, Math.min(all.size(), MAX_PARTITIONS)))
            topics.computeIfAbsent(each.partition.topicId(), ReplicaLoadScan::topic)
                    .addPartitions(each.partition.partition()).addBytes(each.bytes)
                    .addAppendedBytes(each.appendedBytes);
        topics.values().forEach(loads::addTopics);
        addRoom(loads);
        return Optional.of(loads.build());
    }

    private void addLed(Partition partition, List<? super Led> rows) {
        long appendedBytes = partition.takeAppendedBytes();
        PartitionRegistration known = partition.registration();
        boolean isLeader = known != null && known.isLedBy(brokerId);
        if (isLeader || appendedBytes > 0)
            rows.add(new Led(partition.id(), isLeader ? partition.log().sizeInBytes() : 0, appendedBytes));
    }

    private static TopicLoad.Builder topic(Uuid id) {
        return TopicLoad.newBuilder().setTopicIdHigh(id.getMostSignificantBits())
                .setTopicIdLow(id.getLeastSignificantBits());
    }

    private void addRoom(ReplicaLoads.Builder loads) {
        long room = 0;
        for (LogDirectory each : store.directories()) {
            if (each.failure() != null)
                continue;
            try {
                room += Math.max(0,
                        disk.usableBytes(each.path()) - disk.totalBytes(each.path()) / RESERVE_DIVISOR);
            } catch (IOException e) {
                LOG.debug("Failed to read the free space of {}", each.path(), e);
                return;
            }
        }
        loads.setRoomBytes(room);
    }
}
