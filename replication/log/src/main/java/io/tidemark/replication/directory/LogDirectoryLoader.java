package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.task.StopRequest;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.LogMarker;
import io.tidemark.replication.log.ClosedLogState;
import io.tidemark.replication.log.LogClosing;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.LogRecovery;
import io.tidemark.replication.log.LogRelocation;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.record.DamagedLogException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens or closes all logs of one directory, in as many threads as configured. Each thread has a {@link LogEnvironment}
 * of its own, and hands each log over to its owner with its files closed.
 */
final class LogDirectoryLoader {
    private static final Logger LOG = LoggerFactory.getLogger(LogDirectoryLoader.class);

    /** The metadata log belongs to the controller, which opens it itself. */
    static final String METADATA_TOPIC = "__cluster_metadata";

    /** The directory of a controller's log, in one of its node's log directories or in a directory of its own. */
    static final String METADATA_DIRECTORY = METADATA_TOPIC + "-0";

    /** The maximal number of segments that an opening thread keeps open. */
    private static final int OPEN_SEGMENTS = 64;

    /**
     * The number of logs that are closed in parallel for each recovery thread: each spends its time waiting for the
     * disk.
     */
    private static final int CLOSING_PER_THREAD = 4;

    private static final String CLOSING = "log-closing";

    /** The interval in milliseconds at which the progress is logged. */
    private static final long PROGRESS_INTERVAL_MS = 10_000;

    private final LogStore.Setup setup;
    private final LogDirectory directory;
    private final PreviousRun previousRun;
    private final TornLogs torn;

    /** The directories of the unfinished copies that {@link #run} has found. */
    private final Map<Path, TopicPartition> copies = new LinkedHashMap<>();
    private final List<PartitionDirectoryName> kept = new ArrayList<>();

    /** The partitions whose directories {@link #run} has found. */
    private final List<TopicPartition> found = new ArrayList<>();

    /**
     * Aborts the opening. After a clean shutdown it is never set: logs open fast then, and can be closed cleanly again.
     */
    private final StopRequest stop;

    /** The logs of which it is known where their segments must begin. Set before they are opened. */
    private Set<TopicPartition> exactStarts = Set.of();

    LogDirectoryLoader(LogStore.Setup setup, LogDirectory directory) {
        this.setup = setup;
        this.directory = directory;
        this.previousRun = directory.previousRun();
        torn = new TornLogs(setup, directory);
        stop = directory.wasCleanlyStopped() ? new StopRequest() : setup.stop();
    }

    /** Opens every log of the directory; takes the directory offline if its disk fails. */
    void run() {
        try {
            // A killed process may have created a directory that is visible but not synced.
            if (!directory.wasCleanlyStopped())
                setup.disk().syncDirectory(directory.path());
            for (Disk.Entry entry : setup.disk().list(directory.path())) {
                if (entry.isDirectory())
                    classify(entry.name());
            }
            directory.replayJournal(found);
            readSyncMarkers();
            torn.takeFrom(found);
            previousRun.retainOnly(found);
            exactStarts = previousRun.readExactStarts();
            // An earlier release keeps the marker when it writes a gap, which a recovery would then take for damage.
            if (BrokerEpochMarker.isOfEarlierRelease(setup.disk(), directory.path()))
                clearMarkers(LogMarker.GAPLESS);
            openAll(found);
            stop.check(); // Before writing anything that depends on all logs.
        } catch (IOException e) {
            directory.fail(e);
        }
    }

    LogDirectory directory() {
        return directory;
    }

    /** The partitions that have a log in the directory, if it has failed; some of them may be open. */
    List<TopicPartition> offlinePartitions() {
        if (directory.failure() == null)
            return List.of();
        return Stream.concat(found.stream(), previousRun.partitions().stream())
                .filter(each -> !directory.lost().partitions().contains(each)).toList();
    }

    /** An earlier release keeps these markers while it counts unflushed records. Only a power failure makes them matter. */
    private void readSyncMarkers() throws IOException {
        if (previousRun.epochOfSyncMarks() == CleanShutdownMarker.NO_EPOCH) {
            clearMarkers(LogMarker.SYNCED);
        } else if (!previousRun.wasClean() || previousRun.brokerEpoch() == CleanShutdownMarker.NO_EPOCH) {
            for (TopicPartition each : found) previousRun.readSyncMarker(each, directory.pathOf(each));
        }
    }

    private void clearMarkers(LogMarker marker) throws IOException {
        for (TopicPartition each : found) {
            Path path = directory.pathOf(each);
            if (marker.isSet(setup.disk(), path)) {
                marker.clear(setup.disk(), path);
                setup.disk().syncDirectory(path);
            }
        }
    }

    private void classify(String name) throws IOException {
        PartitionDirectoryName parsed = PartitionDirectoryName.parse(name);
        if (parsed == null || parsed.topicPartition().topic().equals(METADATA_TOPIC))
            return;
        switch (parsed.role()) {
            case LOG -> found.add(parsed.topicPartition());
            case DELETE -> {
                if (parsed.deleteAtMs() > setup.clock().wallMs())
                    directory.removals().add(parsed);
                else
                    LogRemoval.ofMarked(setup.disk(), directory.path().resolve(name)).remove();
            }
            case KEPT -> kept.add(parsed);
            case FUTURE -> copies.put(directory.path().resolve(name), parsed.topicPartition());
            case STRAY -> LOG.warn("Ignoring the stray log {}; delete it once its records are not needed",
                    directory.path().resolve(name));
        }
    }

    /** Removes the {@link TornLogs} that {@link #run} has found. Called when the checkpoints are written. */
    void setAsideTornLogs() {
        try {
            if (directory.failure() == null)
                torn.setAside();
        } catch (IOException e) {
            directory.fail(e);
        }
    }

    /**
     * Deletes the unfinished copies of logs that are intact, and keeps the others as strays: they may be all that is
     * left. Called when the logs of all directories are open.
     */
    void resolveUnfinishedCopies(Predicate<TopicPartition> hasIntactLog) {
        if (directory.failure() != null)
            return;
        try {
            for (Map.Entry<Path, TopicPartition> copy : copies.entrySet()) {
                if (hasIntactLog.test(copy.getValue()) || setup.disk().names(copy.getKey()).isEmpty())
                    deleteUnfinishedCopy(copy.getValue(), copy.getKey());
                else
                    StrayLogs.rename(setup, copy.getKey(), copy.getValue(),
                            "it is an unfinished copy of a log that is missing or has lost records");
            }
        } catch (IOException e) {
            directory.fail(e);
        }
    }

    /**
     * Deletes the files of an unfinished copy, since it is unknown how much of it is on disk. The empty directory
     * stays, because its name records that the move is wanted.
     */
    private void deleteUnfinishedCopy(TopicPartition partition, Path path) throws IOException {
        LOG.info("Deleting the unfinished copy {}; the move will start again", path);
        LogRemoval.ofMarked(setup.disk(), path).removeFiles();
        Path other = directory.unfinishedCopies().put(partition, path);
        if (other != null)
            setup.disk().delete(other);
    }

    private void open(TopicPartition partition, LogEnvironment environment) {
        try {
            Path path = directory.pathOf(partition);
            ClosedLogState closed = previousRun.takeClosed(partition);
            PartitionLog log = closed == null ? null : reopen(closed, path, environment);
            if (log == null)
                log = open(partition, path, environment,
                        closed == null ? previousRun.checkpointedOffsets(partition)
                                : closed.checkpointedOffsets(),
                        stop);
            directory.register(partition, log);
        } catch (CancellationException stopping) {
            LOG.info("Interrupted the recovery of the log of {}; the next start will repeat it", partition);
        } catch (LogOfflineException e) {
            // The failure of the directory has been reported, perhaps by another thread.
            if (directory.failure() == null)
                throw e;
        } catch (DamagedLogException e) {
            LOG.error("Failed to open the log of {}; skipping it: {}", partition, e.getMessage());
            directory.lost().addMissing(partition,
                    previousRun.checkpointedOffsets(partition).highWatermark());
        } catch (IOException e) {
            directory.fail(e);
        }
    }

    /** Passes on the kept logs that {@link #run} has found. */
    void addKeptTo(KeptLogs all) {
        all.addFound(directory, kept);
    }

    /** Opens kept logs that have a partition's name again, and adds those that lack records to the lost ones. */
    Map<TopicPartition, PartitionLog> openKept(Map<TopicPartition, KeptOffsets> wanted) {
        Map<TopicPartition, PartitionLog> opened = new ConcurrentHashMap<>();
        Queue<Map.Entry<TopicPartition, KeptOffsets>> queue = new ConcurrentLinkedQueue<>(wanted.entrySet());
        inParallel("log-opening",
                Collections.nCopies(Math.min(wanted.size(), setup.recoveryThreads()), () -> {
                    LogEnvironment environment = newEnvironment();
                    for (var next = queue.poll(); next != null; next = queue.poll()) {
                        PartitionLog log = openKept(next.getKey(), next.getValue(), environment);
                        if (log != null)
                            opened.put(next.getKey(), log);
                    }
                }));
        return opened;
    }

    private @Nullable PartitionLog openKept(TopicPartition partition, KeptOffsets offsets,
            LogEnvironment environment) {
        Path path = directory.pathOf(partition);
        try {
            LogRecovery recovery = new LogRecovery(
                    new SegmentFiles(path, environment, directory.failureListener()),
                    setup.configs().apply(partition), offsets.checkpointed(), new StopRequest());
            recovery.afterProcessCrash(); // All records were synced, so damage among them is no torn write.
            if (offsets.hasExactStart())
                recovery.withExactStart();
            PartitionLog log = recovery.open();
            if (offsets.equals(KeptOffsets.NONE))
                deferSyncs(log);
            if (log.logEndOffset() < offsets.endOffset())
                directory.lost().addShortened(partition, offsets.endOffset());
            log.transferTo(setup.owners().apply(partition));
            return log;
        } catch (DamagedLogException | LogOfflineException e) {
            LOG.error("Failed to open the log of {}; skipping it: {}", partition, e.getMessage());
        } catch (IOException e) {
            directory.fail(e);
        }
        return null;
    }

    /** Creates a log from its state at the clean shutdown; returns null if its files have changed since. */
    private @Nullable PartitionLog reopen(ClosedLogState closed, Path path, LogEnvironment environment)
            throws IOException {
        SegmentFiles files = new SegmentFiles(path, environment, directory.failureListener());
        PartitionLog log = closed.open(files, setup.configs().apply(closed.partition()));
        if (log == null)
            LOG.warn("{} has changed since the clean shutdown; recovering it", path);
        else
            log.transferTo(setup.owners().apply(closed.partition()));
        return log;
    }

    private PartitionLog open(TopicPartition partition, Path path, LogEnvironment environment,
            LogRecovery.CheckpointedOffsets checkpointedOffsets, StopRequest stop) throws IOException {
        SegmentFiles files = new SegmentFiles(path, environment, directory.failureListener());
        LogRecovery recovery = new LogRecovery(files, setup.configs().apply(partition), checkpointedOffsets,
                stop);
        if (directory.previousBrokerEpoch() != CleanShutdownMarker.NO_EPOCH)
            recovery.afterProcessCrash();
        if (exactStarts.contains(partition))
            recovery.withExactStart();
        PartitionLog log = recovery.open();
        if (checkpointedOffsets.mayBeOfNewLog())
            deferSyncs(log);
        if (recovery.truncatedBytes() > 0) {
            LOG.warn("Recovered {}: truncated {} bytes of an incomplete tail; the log end offset is {}",
                    partition,
                    recovery.truncatedBytes(), log.logEndOffset());
        }
        LossDetection.checkOpened(directory, partition, log, recovery);
        log.transferTo(setup.owners().apply(partition));
        return log;
    }

    /** Creates a log without a sync, unless the start has left out a directory of its name that may be its own. */
    PartitionLog create(TopicPartition partition, Uuid topicId) throws IOException {
        Disk disk = setup.disk();
        Path path = directory.pathOf(partition);
        if (disk.exists(path)) {
            if (mayBeOfTopic(path, topicId)) {
                new PartitionMetadata(topicId).write(disk, path);
                return open(partition, path, newEnvironment(), previousRun.checkpointedOffsets(partition),
                        new StopRequest());
            }
            directory.removeLog(partition);
            StrayLogs.rename(setup, path, partition, StrayLogs.ofAnotherTopic(topicId));
        }
        disk.createDirectories(path);
        new PartitionMetadata(topicId).writeUnsynced(disk, path);
        LogEnvironment owner = setup.owners().apply(partition);
        PartitionLog log = new LogRecovery(
                new SegmentFiles(path, owner.forTask(1), directory.failureListener()),
                setup.configs().apply(partition), LogRecovery.CheckpointedOffsets.NOTHING).createUnsynced();
        deferSyncs(log);
        log.transferTo(owner);
        return log;
    }

    private static void deferSyncs(PartitionLog log) {
        log.creation().begin(log.directory().resolve(PartitionMetadata.FILE_NAME));
    }

    /** Whether a log that the start has left out has this topic id, or none. */
    private boolean mayBeOfTopic(Path path, Uuid topicId) throws IOException {
        try {
            PartitionMetadata found = PartitionMetadata.read(setup.disk(), path);
            return found == null || found.topicId().equals(topicId);
        } catch (CorruptStateFileException e) {
            return false;
        }
    }

    /**
     * Creates the directory of an empty copy of a log, and opens it with an environment of its own. The caller decides
     * when the copy is flushed.
     */
    PartitionLog createCopy(TopicPartition partition, @Nullable PartitionMetadata metadata, LogConfig config)
            throws IOException {
        Path path = directory.path()
                .resolve(PartitionDirectoryName.future(partition, setup.randomness()).toString());
        setup.disk().createDirectories(path);
        setup.disk().syncDirectory(directory.path());
        if (metadata != null)
            metadata.write(setup.disk(), path);
        SegmentFiles files = new SegmentFiles(path, newEnvironment(), directory.failureListener());
        PartitionLog copy = new LogRecovery(files, config.with(LogConfig.Flushing.NEVER),
                LogRecovery.CheckpointedOffsets.NOTHING).open();
        new LogRelocation(copy).countProducers(setup.owners().apply(partition));
        return copy;
    }

    /**
     * Closes every log of the directory, so that the next start need not read them. Their owners must not use them any
     * more: each log gets the environment of the thread that closes it.
     *
     * @return an encoded {@link ClosedLogState} for each log; null if the logs' own files are complete
     */
    @Nullable
    List<ByteBuffer> closeAll() {
        int threads = setup.recoveryThreads() == 1 ? 1 : CLOSING_PER_THREAD * setup.recoveryThreads();
        List<LogEnvironment> environments = Stream.generate(this::newEnvironment).limit(threads).toList();
        List<Map<TopicPartition, PartitionLog>> shares = Stream
                .generate(
                        () -> (Map<TopicPartition, PartitionLog>) new HashMap<TopicPartition, PartitionLog>())
                .limit(threads).toList();
        int next = 0;
        for (var each : List.copyOf(directory.logs().entrySet())) {
            // A log that was being deleted is not closed: without a recovery point it does not count as clean.
            if (each.getValue().isOffline()) {
                directory.unregister(each.getKey());
                syncCreation(each.getValue());
                continue;
            }
            new LogClosing(each.getValue()).transferTo(environments.get(next));
            shares.get(next).put(each.getKey(), each.getValue());
            next = (next + 1) % threads;
        }
        shares = shares.stream().filter(each -> !each.isEmpty()).toList();
        if (directory.logCount() >= setup.logsSyncedAtOnce()) {
            List<ByteBuffer> closed = closeSynced(shares);
            if (closed != null)
                return closed;
        }
        inParallel(shares, (_, log) -> new LogClosing(log).closeCleanly());
        return null;
    }

    /** The start after a clean shutdown does not look for {@link TornLogs}. */
    private void syncCreation(PartitionLog log) {
        try {
            if (directory.failure() == null)
                log.creation().sync();
        } catch (IOException e) {
            directory.fail(e);
        }
    }

    /**
     * Syncs the whole file system instead of up to eight files and directories for each log.
     *
     * @return null if that is impossible, and each log must be closed on its own
     */
    private @Nullable List<ByteBuffer> closeSynced(List<Map<TopicPartition, PartitionLog>> shares) {
        Queue<ByteBuffer> closed = new ConcurrentLinkedQueue<>();
        inParallel(shares, (partition, log) -> closed.add(new LogClosing(log).closeUnsynced(partition)));
        try {
            if (!ClosedLogsFile.fit(closed) || !setup.disk().syncFileSystem(directory.path()))
                return null;
            directory.logs().values().forEach(log -> new LogClosing(log).synced());
        } catch (IOException e) {
            directory.fail(e);
        }
        return List.copyOf(closed);
    }

    private void inParallel(List<Map<TopicPartition, PartitionLog>> shares,
            BiConsumer<TopicPartition, PartitionLog> work) {
        inParallel(CLOSING, shares.stream().map(share -> (Runnable) () -> share.forEach(
                (partition, log) -> unlessOffline(() -> work.accept(partition, log)))).toList());
    }

    private void unlessOffline(Runnable work) {
        if (directory.failure() != null)
            return;
        try {
            work.run();
        } catch (LogOfflineException e) {
            LOG.error("Failed to close the logs cleanly: {}", e.getMessage());
        }
    }

    private void openAll(List<TopicPartition> partitions) {
        Queue<TopicPartition> queue = new ConcurrentLinkedQueue<>(partitions);
        inParallel("log-opening", Collections.nCopies(setup.recoveryThreads(), () -> {
            LogEnvironment environment = newEnvironment();
            for (TopicPartition next = queue.poll(); next != null
                    && directory.failure() == null && !stop.isTriggered(); next = queue.poll()) {
                open(next, environment);
            }
        }));
    }

    private LogEnvironment newEnvironment() {
        return new LogEnvironment(setup.disk(), setup.clock(), setup.randomness(), setup.faultHandler(),
                OPEN_SEGMENTS);
    }

    /** Runs the jobs in parallel (a single one on the calling thread), and returns when all are done. */
    private void inParallel(String name, List<Runnable> jobs) {
        if (jobs.size() <= 1) {
            jobs.forEach(Runnable::run);
            return;
        }
        BoundedPool pool = new BoundedPool(name, jobs.size(), jobs.size(), setup.faultHandler());
        jobs.forEach(pool::execute);
        boolean interrupted = false;
        boolean done = false;
        while (!done) {
            try {
                done = pool.close(PROGRESS_INTERVAL_MS);
                if (!done)
                    LOG.info("{}: {} of the logs in {} so far", name, directory.logCount(), directory.path());
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted)
            Thread.currentThread().interrupt();
    }
}
