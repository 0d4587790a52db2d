package io.tidemark.controller.client;

import io.tidemark.common.metadata.image.ReplicaDirectories;
import io.tidemark.controller.call.LogEndReport;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** The state of a broker's own log directories. Called on the broker's shard; must not block. */
public interface LogDirectoryStatus {
    /** For a broker whose directories never fail. */
    LogDirectoryStatus NO_FAILURES = new LogDirectoryStatus() {
        @Override
        public Set<Uuid> offline() {
            return Set.of();
        }

        @Override
        public List<TopicPartition> partitions(Uuid directory) {
            return List.of();
        }

        @Override
        public Map<TopicPartition, Uuid> replicaDirectories() {
            return Map.of();
        }

        @Override
        public long moveCount() {
            return 0;
        }

        @Override
        public Set<TopicPartition> lostLogs() {
            return Set.of();
        }

        @Override
        public void forgetLostLog(TopicPartition partition) {
            // No logs are lost.
        }
    };

    /** The ids of the directories that have failed since the process started; they stay offline until it ends. */
    Set<Uuid> offline();

    /** The partitions in a directory. */
    List<TopicPartition> partitions(Uuid directory);

    /**
     * The directory of each partition; {@link ReplicaDirectories#DAMAGED} for a replica in a directory that is online
     * which has had unrepaired damage below the high watermark for a while, and {@link ReplicaDirectories#FULL} for one
     * whose disk has no room for its records.
     */
    Map<TopicPartition, Uuid> replicaDirectories();

    /** The directories whose disk has so little room that replicas in it are not to lead again if it was full. */
    default Set<Uuid> withLittleRoom() {
        return Set.of();
    }

    /**
     * How often {@link #replicaDirectories} or {@link #withLittleRoom} has changed since the process started, not counting
     * deletions.
     */
    long moveCount();

    /**
     * The partitions whose records were in a directory that is still online when the previous process ended, and are
     * missing now; until {@link #forgetLostLog}.
     */
    Set<TopicPartition> lostLogs();

    /** Whether one of the {@link #lostLogs} lacks only its end, so that it may lead if no other replica can. */
    default boolean isShortened(TopicPartition partition) {
        return false;
    }

    /** Called when the controllers no longer rely on this broker's replica of a partition. */
    void forgetLostLog(TopicPartition partition);

    /** The log ends for the next heartbeat. */
    default LogEndReport logEnds() {
        return LogEndReport.getDefaultInstance();
    }
}
