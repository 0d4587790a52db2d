package io.tidemark.replication.partition;

import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.log.GroupCommit;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.repair.ReplicaRepair;
import io.tidemark.replication.space.Room;
import io.tidemark.replication.throttle.ReplicaThrottle;
import io.tidemark.replication.traffic.TopicTraffic;
import org.apache.kafka.common.TopicIdPartition;

/**
 * This broker's replica: its log, and the offset up to which it counts as replicated. With {@code flush.messages=1}
 * that is the flushed part of the log, else the written part. Owned by the shard.
 */
final class LocalReplica {
    final ReplicaContext context;
    final TopicIdPartition partition;
    private final Runnable onFlushed;
    PartitionLog log;
    LogDirectory directory;
    GroupCommit commits;
    final ReplicaThrottle throttle;
    final ReplicaRepair repair;
    final TopicTraffic traffic;
    private int minInsyncReplicas;

    /** The size of the segments that stay only because they are not in remote storage yet, as last counted. */
    private long backlogBytes;

    /** The bytes that clients have written since {@link #takeAppendedBytes}. */
    private long appendedBytes;

    /**
     * @param minInsyncReplicas {@code min.insync.replicas}
     * @param onFlushed runs after each flush, successful or not
     */
    LocalReplica(ReplicaContext context, TopicIdPartition partition, PartitionLog log, LogDirectory directory,
            int minInsyncReplicas, Runnable onFlushed) {
        this.context = context;
        this.partition = partition;
        this.log = log;
        this.directory = directory;
        this.minInsyncReplicas = minInsyncReplicas;
        this.throttle = new ReplicaThrottle(context.throttles(), partition);
        this.onFlushed = onFlushed;
        this.commits = commitsOf(log);
        this.repair = new ReplicaRepair(context.repairs());
        this.traffic = context.traffic().of(partition);
    }

    private GroupCommit commitsOf(PartitionLog of) {
        return new GroupCommit(of, context.shard(), context.io(), _ -> onFlushed.run(), onFlushed,
                context::untilFlushCheckMs);
    }

    /** Switches to another log in another directory. No flush of the previous log runs or starts. */
    void moved(PartitionLog newLog, LogDirectory newDirectory) {
        setBacklog(0);
        log = newLog;
        directory = newDirectory;
        commits = commitsOf(newLog);
    }

    void reconfigure(LogConfig config, int newMinInsyncReplicas) {
        log.reconfigure(config);
        minInsyncReplicas = newMinInsyncReplicas;
        commits.reconfigured();
    }

    /** Counts a batch that was appended as the leader. */
    void appended(long records, int bytes) {
        traffic.appended(records, bytes);
        appendedBytes += bytes;
    }

    /** Returns how many bytes were appended as the leader since the last call. */
    long takeAppendedBytes() {
        long taken = appendedBytes;
        appendedBytes = 0;
        return taken;
    }

    /** Returns which records the disk under its log has room for. */
    Room room() {
        return directory.space().room();
    }

    /** Counts its backlog for the disk under its log. */
    void countBacklog() {
        setBacklog(log.config().tiering().isUploading()
                ? log.sizeInBytes() - log.sizeFrom(log.backlogEndOffset()) : 0);
    }

    void setBacklog(long bytes) {
        directory.space().addBacklog(bytes - backlogBytes);
        backlogBytes = bytes;
    }

    /** Returns whether it has a backlog, and those on its disk exceed their limit together. */
    boolean isBacklogExcessive() {
        return backlogBytes > 0
                && directory.space().isBacklogBeyond(log.config().tiering().backlog().diskPercent());
    }

    /** Returns {@code min.insync.replicas}, but at most the number of replicas. */
    int minInsyncReplicas(int replicationFactor) {
        return Math.min(minInsyncReplicas, replicationFactor);
    }

    /** Returns whether records count as replicated only once they are flushed. */
    boolean flushesEverything() {
        return log.config().flushing().messages() == 1;
    }

    /** Returns the offset up to which this replica counts as having the log. */
    long replicatedOffset() {
        return flushesEverything() ? Math.min(log.recoveryPoint(), log.logEndOffset()) : log.logEndOffset();
    }
}
