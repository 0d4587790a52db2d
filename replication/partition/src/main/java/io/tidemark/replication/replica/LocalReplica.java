package io.tidemark.replication.replica;

import io.tidemark.common.disk.DirectoryWrites;
import io.tidemark.common.port.IoAction;
import io.tidemark.common.task.Countdown;
import io.tidemark.replication.cold.ColdReader;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.log.GroupCommit;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.TailCommits;
import io.tidemark.replication.pages.ReadPriority;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.repair.RepairPorts;
import io.tidemark.replication.repair.ReplicaRepair;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.space.Room;
import io.tidemark.replication.tier.RemoteLocation;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/**
 * This broker's replica: its log, the disk under it, and the offset up to which it counts as replicated. With
 * {@code flush.messages=1} that is the durable part of the log, else the stored part. Owned by the shard.
 */
public final class LocalReplica {
    /** How often a replica that is ahead of its flush checks whether it may append again. */
    private static final long ROLL_CHECK_MS = 10;

    private final JobContext context;
    private final TopicIdPartition id;
    private final String originalName;
    private final ReplicaRepair repair;
    private final Runnable onFlushed;
    private final DeletionQueue deletions;
    private final Runnable wakeReaders;
    private PartitionLog log;
    private LogDirectory directory;
    private GroupCommit flushes;
    private TailCommits commits;
    private int minInsyncReplicas;

    /** The size of the segments that stay only because they are not in remote storage yet, as last counted. */
    private long backlogBytes;

    /** The last fetch that has had to wait for a load, until one has ended. */
    private @Nullable PartitionFetch loading;

    /**
     * @param minInsyncReplicas {@code min.insync.replicas}
     * @param onFlushed runs after each flush and each commit, successful or not
     * @param wakeReaders wakes the pending fetches
     */
    public LocalReplica(JobContext context, RepairPorts repairs, TopicIdPartition id, String originalName,
            PartitionLog log, LogDirectory directory, int minInsyncReplicas, Runnable onFlushed,
            Runnable wakeReaders) {
        this.context = context;
        this.id = id;
        this.originalName = originalName;
        this.repair = new ReplicaRepair(repairs);
        this.onFlushed = onFlushed;
        this.wakeReaders = () -> {
            loading = null;
            wakeReaders.run();
        };
        this.log = log;
        this.directory = directory;
        this.deletions = new DeletionQueue(context);
        this.flushes = flushesOf(log);
        this.commits = new TailCommits(log, context.shard(), onFlushed);
        this.minInsyncReplicas = minInsyncReplicas;
    }

    public TopicIdPartition id() {
        return id;
    }

    /** Where its objects are, if its topic has remote storage. */
    public RemoteLocation remoteLocation() {
        return new RemoteLocation(id, originalName);
    }

    /** The current log. A move to another log directory replaces it, so callers must not keep it. */
    public PartitionLog log() {
        return log;
    }

    public LogDirectory directory() {
        return directory;
    }

    /** Reports a broken invariant of this replica, which halts the node. The caller throws the result. */
    public RuntimeException fault(String what) {
        return log.owner().faultHandler().handleFault(id + " " + what, null);
    }

    /** Switches to another log in another directory. No flush of the previous log runs or starts. */
    void moved(PartitionLog newLog, LogDirectory newDirectory) {
        releaseBacklog();
        loading = null;
        log = newLog;
        directory = newDirectory;
        flushes = flushesOf(newLog);
        commits = new TailCommits(newLog, context.shard(), onFlushed);
    }

    /** Applies a change of the topic's configuration. */
    public void reconfigure(LogConfig config) {
        log.reconfigure(config);
        commits.commitIfDue();
        flushes.reconfigured();
    }

    public void setMinInsyncReplicas(int value) {
        minInsyncReplicas = value;
    }

    /** Returns {@code min.insync.replicas}, but at most the number of replicas. */
    public int minInsyncReplicas(int replicationFactor) {
        return Math.min(minInsyncReplicas, replicationFactor);
    }

    // ---- cold reads

    /** Returns a reader that waits among the partition's pending fetches. */
    public ColdReader pendingReader(Object readerId, boolean isLive) {
        return new ColdReader(readerId, isLive ? ReadPriority.LIVE : ReadPriority.BACKFILL, wakeReaders);
    }

    /** Notes that a fetch by a {@link #pendingReader} waits for a load. */
    public void awaitLoad(PartitionFetch fetch) {
        loading = fetch;
    }

    /**
     * Whether another attempt for a fetch would be in vain. A consumer without a session asks for all its partitions
     * again whenever one has had records.
     */
    public boolean isLoading(PartitionFetch fetch) {
        return loading != null && fetch.reader() instanceof FetchReader.Consumer
                && fetch.reader().equals(loading.reader()) && fetch.fetchOffset() == loading.fetchOffset();
    }

    /** Runs a step of a job that reads the log on an I/O thread, after the readers that wait for its disk had a turn. */
    void afterReaders(IoAction step, Consumer<@Nullable IOException> then) {
        log.owner().coldReads().yieldToReaders(log.directory(), () -> context.onIo(step, then));
    }

    // ---- flushes

    private GroupCommit flushesOf(PartitionLog of) {
        Executor threads = flush -> writes()
                .flushThreads(context.io(), of.flushing().isSynced()).execute(flush);
        return new GroupCommit(of, context.shard(), threads, _ -> onFlushed.run(), onFlushed,
                context::untilFlushCheckMs);
    }

    /** Returns whether only flushed records count as replicated. */
    public boolean isSynced() {
        return log.flushing().isSynced();
    }

    /** Returns the offset up to which this replica counts as having the log. */
    public long replicatedOffset() {
        return log.safeOffset();
    }

    /** Returns whether records count as replicated only some time after their write. */
    public boolean awaitsDisk() {
        return isSynced() || log.owner().hasTails();
    }

    /** Commits what was written, and starts a flush in the background if one is due or sets a timer for it. */
    public void flushIfDue() {
        commits.commitIfDue();
        flushes.flushIfDue();
    }

    /** Starts no flush or commit until {@link #resumeFlushes}, and runs {@code whenStopped} once none runs. */
    void stopFlushes(Runnable whenStopped) {
        Countdown running = new Countdown(2, whenStopped);
        commits.stop(running::countDown);
        flushes.stop(running::countDown);
    }

    void resumeFlushes() {
        commits.resume();
        flushes.resume();
    }

    // ---- damage

    /**
     * Starts the repair of a damage that a reader has met.
     *
     * @return whether the reader is to wait until it is woken; else no replica has an intact copy
     */
    public boolean awaitRepair(Damage damage) {
        return repair.isAwaited(damage);
    }

    ReplicaRepair repair() {
        return repair;
    }

    // ---- the disk

    /** Returns how the disk under its log keeps up with the writers. */
    public DirectoryWrites writes() {
        return directory.writes();
    }

    DeletionQueue deletions() {
        return deletions;
    }

    /** As {@link DiskTurns#delayMs}, and also delays a replica that closes segments faster than they are flushed. */
    public long appendDelayMs(Object writer, boolean isLeader) {
        return Math.max(context.diskTurns().delayMs(writes(), writer),
                flushes.isOutpaced(isLeader) ? ROLL_CHECK_MS : 0);
    }

    /** Counts bytes towards a writer's turn at the disk. */
    public void chargeDisk(Object writer, int bytes) {
        context.diskTurns().charge(writes(), writer, bytes);
    }

    /** Returns which records the disk under its log has room for. */
    public Room room() {
        return directory.space().room();
    }

    /** Returns whether it has a backlog, and those on its disk exceed their limit together. */
    public boolean isBacklogExcessive() {
        return backlogBytes > 0
                && directory.space().isBacklogBeyond(log.config().tiering().backlog().diskPercent());
    }

    /** Called when records may have left the start of the log: forgets their damage, and counts the backlog again. */
    void trimmed(ColdReader reader) {
        repair.onDeleted();
        Long bytes = log.attempt(reader, () -> log.config().tiering().isUploading()
                ? log.sizeInBytes() - log.sizeFrom(log.backlogEndOffset()) : 0L);
        if (bytes != null)
            reportBacklog(bytes);
    }

    /** Stops counting its backlog for the disk, because the replica ends or leaves that disk. */
    public void releaseBacklog() {
        reportBacklog(0);
    }

    private void reportBacklog(long bytes) {
        directory.space().addBacklog(bytes - backlogBytes);
        backlogBytes = bytes;
    }
}
