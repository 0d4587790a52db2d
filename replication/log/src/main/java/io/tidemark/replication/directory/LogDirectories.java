package io.tidemark.replication.directory;

import io.tidemark.common.port.IoAction;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.PartitionLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log directories of a node, and what is done to all of them: opening, checkpoints, recording the broker's epoch,
 * and closing. One that fails does not stop the work on the others. Thread-safe once it is open; blocks.
 */
final class LogDirectories {
    private static final Logger LOG = LoggerFactory.getLogger(LogDirectories.class);

    private final LogStore.Setup setup;
    private final RecordLosses losses;
    private final Map<Path, LogDirectory> opened = new LinkedHashMap<>();

    /** The directory of each log that is being created. The lists are never modified. */
    private final AtomicReference<List<LogDirectory>> reserved = new AtomicReference<>(List.of());

    /** Whether the broker's epoch is recorded in the directories. */
    private volatile boolean isEpochRecorded;

    private volatile Set<Path> cordoned = Set.of();

    LogDirectories(LogStore.Setup setup) {
        this.setup = setup;
        this.losses = new RecordLosses(setup.clock());
    }

    RecordLosses losses() {
        return losses;
    }

    /** Opens the directories without their logs; refuses as {@link LogStore#open}. */
    void open(List<Path> paths, int nodeId, String clusterId) throws LogDirectoryRefusedException {
        Map<Path, IOException> unopened = new LinkedHashMap<>();
        for (Path path : paths) {
            Uuid id = new Uuid(setup.randomness().nextLong(), setup.randomness().nextLong());
            try {
                opened.put(path,
                        LogDirectory.open(setup.disk(), path, new MetaProperties(nodeId, clusterId, id),
                                losses));
            } catch (IOException e) {
                unopened.put(path, e);
            }
        }
        if (opened.isEmpty()) {
            LogDirectoryRefusedException refused = new LogDirectoryRefusedException(
                    "None of the log directories " + paths + " works.");
            unopened.values().forEach(refused::addSuppressed);
            throw refused;
        }
        OtherDirectoriesFile others = new OtherDirectoriesFile(setup.disk());
        // Nothing shows which of the missing ids belongs to which directory, so each of them stands for all.
        List<Uuid> missing = unopened.isEmpty() ? List.of() : others.missingFrom(all());
        MetaProperties presumed = new MetaProperties(nodeId, clusterId,
                missing.isEmpty() ? null : missing.getFirst(), missing.stream().skip(1).toList(), false);
        unopened.forEach(
                (path, cause) -> opened.put(path,
                        LogDirectory.unopened(setup.disk(), path, presumed, cause, losses)));
        others.update(all());
    }

    /** All directories, including those that have failed or could not be opened. */
    Collection<LogDirectory> all() {
        return opened.values();
    }

    boolean areAllOnline() {
        return all().stream().allMatch(each -> each.failure() == null);
    }

    /** The failed directory that is the most likely to have a log which no directory lists; null if all are online. */
    @Nullable
    LogDirectory suspect() {
        return all().stream().filter(each -> each.failure() != null)
                .min(Comparator.comparing(LogDirectory::listsItsLogs)).orElse(null);
    }

    void cordon(Set<Path> paths) {
        cordoned = Set.copyOf(paths);
    }

    boolean isCordoned(Path path) {
        return cordoned.contains(path);
    }

    /** The online directories for new logs. Stalled and then cordoned ones are the last resort: an assigned replica must be created. */
    List<LogDirectory> usable() {
        List<LogDirectory> online = all().stream().filter(each -> each.failure() == null).toList();
        return preferring(each -> !each.writes().isStalled(),
                preferring(each -> !isCordoned(each.path()), online));
    }

    private static List<LogDirectory> preferring(Predicate<LogDirectory> condition,
            List<LogDirectory> candidates) {
        List<LogDirectory> matching = candidates.stream().filter(condition).toList();
        return matching.isEmpty() ? candidates : matching;
    }

    /**
     * Returns the directory for a new log: the preferred one if it is usable, or else the usable one with the fewest logs.
     * The log counts for it until {@link #release}, since several threads create those of a topic at the same time.
     *
     * @throws LogOfflineException if no directory is online
     */
    LogDirectory reserve(@Nullable LogDirectory preferred) {
        while (true) {
            List<LogDirectory> before = Objects.requireNonNull(reserved.get());
            LogDirectory chosen = preferring(each -> each.equals(preferred), usable()).stream()
                    .min(Comparator
                            .comparingInt(each -> each.logCount() + Collections.frequency(before, each)))
                    .orElseThrow(() -> new LogOfflineException(opened.keySet().iterator().next(),
                            new IOException("all log directories are offline")));
            List<LogDirectory> after = new ArrayList<>(before);
            after.add(chosen);
            if (reserved.compareAndSet(before, after))
                return chosen;
        }
    }

    void release(LogDirectory directory) {
        reserved.updateAndGet(before -> {
            List<LogDirectory> after = new ArrayList<>(before);
            after.remove(directory);
            return after;
        });
    }

    boolean isCheckpointed() {
        return !isEpochOutdated() && all().stream().allMatch(LogDirectory::isCheckpointed);
    }

    void checkpoint() {
        for (LogDirectory directory : all()) tryWrite(directory, directory::checkpointIfRoom);
        deleteOutdatedEpoch();
    }

    static void checkpoint(LogDirectory directory) {
        tryWrite(directory, directory::checkpoint);
    }

    private static void tryWrite(LogDirectory directory, IoAction write) {
        try {
            write.run();
        } catch (IOException e) {
            LOG.error("Failed to write the checkpoints in {}: {}", directory.path(), e.toString());
        }
    }

    void recordBrokerEpoch(long brokerEpoch) {
        isEpochRecorded = true;
        for (LogDirectory directory : all()) {
            if (directory.failure() != null)
                continue;
            try {
                directory.recordBrokerEpoch(brokerEpoch);
            } catch (IOException e) {
                directory.fail(e);
            }
        }
    }

    /** The recorded epoch claims that no write is lost, but a failed directory may have lost some. */
    private boolean isEpochOutdated() {
        return isEpochRecorded && !areAllOnline();
    }

    /** One deleted file suffices. */
    private void deleteOutdatedEpoch() {
        if (!isEpochOutdated())
            return;
        isEpochRecorded = false;
        for (LogDirectory directory : all()) {
            try {
                directory.deleteBrokerEpoch();
            } catch (IOException e) {
                LOG.warn("Failed to remove the broker epoch marker in {}: {}", directory.path(),
                        e.toString());
            }
        }
    }

    void closeCleanly(ToLongFunction<LogDirectory> brokerEpochs) {
        for (LogDirectory directory : all()) {
            try {
                directory.closeCleanly(brokerEpochs.applyAsLong(directory),
                        new LogDirectoryLoader(setup, directory).closeAll());
            } catch (IOException e) {
                LOG.error("Failed to close the log directory {} cleanly: {}", directory.path(),
                        e.toString());
            }
        }
        deleteOutdatedEpoch(); // Last, since the final flush may be what fails.
        opened.clear();
    }

    /** Retires all logs and releases the directories, without a clean shutdown. */
    void close() {
        deleteOutdatedEpoch();
        List<LogDirectory> open = List.copyOf(all());
        opened.clear();
        for (LogDirectory directory : open) {
            for (PartitionLog log : directory.logs().values()) log.retire();
            try {
                directory.close();
            } catch (IOException e) {
                LOG.warn("Failed to release the lock of {}: {}", directory.path(), e.toString());
            }
        }
    }
}
