package io.tidemark.broker.replica;

import io.tidemark.common.port.Countdown;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogRemoval;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.DetachedReplica;
import io.tidemark.replication.partition.LeaderTiering;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.repair.ScrubRun;
import io.tidemark.replication.shard.ShardPartitions;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.replication.traffic.ShardTraffic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state of one replica on its shard. */
sealed interface ReplicaSlot {
    /**
     * An I/O thread is opening its log.
     *
     * @param unassigned the partitions of this name that the metadata has taken from the broker meanwhile
     */
    record Opening(AssignedPartition newest, Set<TopicIdPartition> unassigned) implements ReplicaSlot {
        Opening with(AssignedPartition next) {
            Set<TopicIdPartition> still = new HashSet<>(unassigned);
            still.remove(next.partition());
            return new Opening(next, still);
        }

        Opening without(TopicIdPartition gone) {
            Set<TopicIdPartition> more = new HashSet<>(unassigned);
            more.add(gone);
            return new Opening(newest, more);
        }
    }

    /** The replica is usable. */
    record Open(Partition partition, AssignedPartition newest) implements ReplicaSlot {}

    /** Its log could not be opened. */
    record Failed(TopicIdPartition partition) implements ReplicaSlot {}

    /** It is being deleted. A new topic with the same name may be waiting to replace it. */
    record Deleting(TopicIdPartition partition, @Nullable AssignedPartition next) implements ReplicaSlot {}
}
