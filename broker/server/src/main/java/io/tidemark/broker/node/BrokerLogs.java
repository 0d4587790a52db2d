package io.tidemark.broker.node;

import io.tidemark.broker.placement.ShardPlacement;
import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.common.budget.StateKind;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.LogKeys;
import io.tidemark.common.config.key.ThreadKeys;
import io.tidemark.common.disk.DiskThreads;
import io.tidemark.common.disk.PacedDisk;
import io.tidemark.common.disk.WriteLimits;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.IoReason;
import io.tidemark.common.system.ProcessFiles;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.cold.ColdReads;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.directory.MetaProperties;
import io.tidemark.replication.journal.TailDisk;
import io.tidemark.replication.journal.TailLimits;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.pages.ReadPriority;
import io.tidemark.replication.pages.ReadThreads;
import io.tidemark.replication.producer.ProducerBudget;
import io.tidemark.replication.shard.SegmentMemory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Identifies and opens the log directories of a node. */
final class BrokerLogs {
    /** A segment's log, once more for direct I/O, and its two indexes. */
    private static final int FILES_PER_SEGMENT = 4;

    /** The part of the process's file descriptors that segments may use; the rest is for connections. */
    private static final int SEGMENT_FILES_PERCENT = 75;

    private static final int MIN_OPEN_SEGMENTS_PER_SHARD = 16;

    /** The part of the memory outside the heap that keeps a backfill's pages for other readers of the same records. */
    private static final int BACKFILL_CACHE_ONE_IN = 10;

    private BrokerLogs() {}

    /** Returns the cluster id in the log directories, or an empty one if none of them has been used yet. */
    static String clusterId(NodeConfig config, NodeEnvironment environment) throws NodeStartException {
        NodeStartException unreadable = null;
        for (Path directory : config.logDirs()) {
            try {
                MetaProperties known = MetaProperties.read(environment.disk(), directory);
                if (known != null)
                    return known.clusterId();
            } catch (IOException | CorruptStateFileException e) {
                unreadable = new NodeStartException(
                        "Failed to identify the log directory %s: %s".formatted(directory, IoReason.of(e)),
                        e);
                if (e instanceof CorruptStateFileException)
                    break;
            }
        }
        if (unreadable != null)
            throw unreadable;
        return "";
    }

    /** @param shards the shards that own the partitions */
    static LogStore open(NodeConfig config, NodeEnvironment environment, List<? extends Shard> shards,
            ShardPlacement placement, MemoryBudgets budgets, String clusterId)
            throws NodeStartException {
        int maxOpen = maxOpenSegments(ProcessFiles.maxOpenFiles(),
                budgets.of(StateKind.PARTITIONS).limitBytes(), shards.size());
        ProducerBudget producers = new ProducerBudget(budgets.of(StateKind.PRODUCERS),
                config.get(LogKeys.HTTP_IDEMPOTENCY_KEY_EXPIRATION_MS));
        LogConfig untilAssigned = LogConfig.DEFAULT
                .withProducerIdExpirationMs(
                        StoredRecoverySetting.producerExpirationMs(config, environment.disk()));
        TailDisk disk = tailDisk(config, environment, shards);
        List<LogEnvironment> owners = ofShards(environment, disk, shards, maxOpen, producers,
                config.logDirs());
        LogStore.Setup setup = new LogStore.Setup(disk, environment.clock(),
                environment.randomness(), environment.faults(),
                partition -> owners.get(placement.shardOf(partition)),
                _ -> untilAssigned, StoredRecoverySetting.recoveryThreads(config, disk),
                environment.stop());
        try {
            LogStore store = LogStore.open(setup, config.logDirs(), config.nodeId(), clusterId);
            refuseIfAllFailed(store);
            return store;
        } catch (LogDirectoryRefusedException e) {
            throw new NodeStartException(Stream.concat(Stream.of(String.valueOf(e.getMessage())),
                    Stream.of(e.getSuppressed())
                            .map(each -> each instanceof IOException io ? IoReason.of(io) + "."
                                    : each.toString()))
                    .collect(Collectors.joining(" ")), e);
        }
    }

    /** The controllers would refuse such a broker too, but could not name the cause. */
    private static void refuseIfAllFailed(LogStore store) throws NodeStartException {
        if (store.directories().stream().anyMatch(each -> each.failure() == null))
            return;
        String reasons = store.directories().stream()
                .map(each -> IoReason.of(Objects.requireNonNull(each.failure())) + ".")
                .collect(Collectors.joining(" "));
        store.close();
        throw new NodeStartException("None of the log directories works. " + reasons, null);
    }

    /** Returns how many segments of one shard may have open files, so that neither descriptors nor the heap run out. */
    static int maxOpenSegments(OptionalLong maxOpenFiles, long budgetBytes, int shards) {
        long byFiles = maxOpenFiles.isEmpty() ? LogEnvironment.DEFAULT_MAX_OPEN_SEGMENTS
                : maxOpenFiles.getAsLong() / FILES_PER_SEGMENT * SEGMENT_FILES_PERCENT / 100;
        return Math.clamp(Math.min(byFiles, budgetBytes / SegmentMemory.MAX_OPEN_BYTES) / shards,
                MIN_OPEN_SEGMENTS_PER_SHARD, Integer.MAX_VALUE);
    }

    private static List<LogEnvironment> ofShards(NodeEnvironment environment, Disk disk,
            List<? extends Shard> shards,
            int maxOpenSegments, ProducerBudget producers, List<Path> directories) {
        Path anyDirectory = directories.getFirst();
        long keptBytes = (ProcessFiles.memoryBytes() - Runtime.getRuntime().maxMemory())
                / BACKFILL_CACHE_ONE_IN / directories.size() / shards.size();
        Map<Path, ReadThreads> threads = new ConcurrentHashMap<>();
        AtomicInteger count = new AtomicInteger();
        Function<Path, ReadThreads> threadsOf = directory -> threads.computeIfAbsent(directory,
                _ -> ReadThreads.named("read" + count.getAndIncrement(), environment.faults()));
        // The first question to the page cache links native calls, which takes too long for a shard.
        threadsOf.apply(anyDirectory).run(ReadPriority.LIVE,
                _ -> environment.disk().isNameCached(anyDirectory),
                shards.getFirst(), () -> {});
        return shards.stream().map(shard -> new LogEnvironment(disk, environment.clock(),
                environment.randomness(), environment.faults(), maxOpenSegments, producers)
                .with(ColdReads.of(shard, disk, environment.clock(), keptBytes, threadsOf))).toList();
    }

    private static TailDisk tailDisk(NodeConfig config, NodeEnvironment environment,
            List<? extends Shard> shards) {
        List<Path> directories = config.logDirs();
        int diskThreads = config.get(ThreadKeys.NUM_DISK_THREADS);
        DiskThreads threads = DiskThreads.of(environment.faults());
        PacedDisk paced = new PacedDisk(environment.disk(), directories,
                WriteLimits.of(config.get(LogKeys.LOG_DIR_MAX_DIRTY_BYTES), directories.size(), diskThreads),
                environment.clock(), threads);
        return new TailDisk(paced, directories, shards,
                new TailDisk.Setup(TailLimits.of(directories.size(), diskThreads), environment.clock(),
                        environment.randomness(), shards.getFirst(), threads));
    }
}
