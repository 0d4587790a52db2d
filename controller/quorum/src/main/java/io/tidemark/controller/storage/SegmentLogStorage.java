package io.tidemark.controller.storage;

import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.system.IoReason;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.StandaloneLog;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogFlush;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.SegmentDeletion;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.record.AppendOutcome;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.common.InvalidRecordException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements JRaft's log storage with the segments of a partition's log. By JRaft's contract its disk thread is the
 * only writer, and any thread may read. Entries are durable when {@link #appendEntries} returns, since its return
 * value counts as this node's acknowledgement.
 *
 * <p>JRaft's threads are not shards, so a lock guards the log instead of an owner. It is held during reads of one
 * chunk, writes into the page cache, and truncations, but not during the fsync of appended entries. Cached entries are
 * read without it, so heartbeats and replication go on while the volume hangs. A method that fails reports it to JRaft,
 * which stops the node.
 */
public final class SegmentLogStorage implements LogStorage {
    /** The directory's name, as in Kafka. */
    public static final String DIRECTORY_NAME = "__cluster_metadata-0";

    /** How long entries before the log start can still be read: a reader may be between its check and its read. */
    static final long PREFIX_DELETE_DELAY_MS = 60_000;

    /** The maximum total size of the latest entries in memory. */
    static final int RECENT_BYTES = 2 << 20;

    /** The log's settings: segments are small, since only whole ones can be deleted. */
    public static final LogConfig DEFAULT_CONFIG = LogConfig.DEFAULT
            .with(new LogConfig.Rolling(16 << 20, Long.MAX_VALUE, 0, 1 << 20, 4096))
            .with(new LogConfig.Retention(-1, -1)).with(LogConfig.Flushing.ALWAYS);

    private static final Logger LOG = LoggerFactory.getLogger(SegmentLogStorage.class);

    private static final long FIRST_INDEX = 1;
    private static final long NANOS_PER_MS = 1_000_000;
    private static final long NEVER = Long.MAX_VALUE;

    /**
     * An opened log.
     *
     * @param standalone the log with its checkpoint
     * @param reader reads its entries
     */
    private record Opened(StandaloneLog standalone, EntryReader reader) {
        PartitionLog log() {
            return standalone.log();
        }
    }

    private final Path directory;
    private final LogEnvironment environment;
    private final LogConfig config;
    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final EntryCache cache = new EntryCache(RECENT_BYTES);
    private final EntryEncoder encoder = new EntryEncoder();
    /** The configurations in the log, from opening it until JRaft has them. */
    private final List<ConfigurationEntry> configurations = new ArrayList<>();
    private volatile @Nullable Opened opened;
    private volatile @Nullable String refusal;
    private volatile long firstIndex = FIRST_INDEX;
    private volatile long lastIndex = FIRST_INDEX - 1;
    private long prefixRemovalNanos = NEVER;

    /**
     * Creates the storage of one raft node; nothing is opened yet.
     *
     * @param directory the directory of the segments, named {@link #DIRECTORY_NAME}
     * @param environment not shared with another log
     */
    public SegmentLogStorage(Path directory, LogEnvironment environment, LogConfig config) {
        this.directory = directory;
        this.environment = environment;
        this.config = config;
        this.clock = environment.clock();
    }

    // ---- opening and closing

    @Override
    public boolean init(LogStorageOptions options) {
        if (refusal != null || !open())
            return false;
        configurations.forEach(options.getConfigurationManager()::add);
        configurations.clear();
        return true;
    }

    /**
     * Opens the log ahead of {@link #init}, on the same thread, and returns its newest configuration; empty if it has
     * none or cannot be opened, which {@link #init} reports.
     */
    Optional<ConfigurationEntry> lastConfiguration() {
        return open() && !configurations.isEmpty() ? Optional.of(configurations.getLast()) : Optional.empty();
    }

    private boolean open() {
        lock.lock();
        try {
            if (opened != null)
                return true;
            StandaloneLog standalone = StandaloneLog.open(directory, environment, config, FIRST_INDEX);
            Opened current = new Opened(standalone, new EntryReader(standalone.log(), cache));
            try {
                new RaftLogScan(standalone.log(), configurations)
                        .run(standalone.logStartOffset());
            } catch (IOException | RuntimeException e) {
                standalone.close();
                throw e;
            }
            firstIndex = standalone.logStartOffset();
            lastIndex = standalone.log().logEndOffset() - 1;
            opened = current;
            prefixRemovalNanos = clock.monotonicNanos();
            return true;
        } catch (LogDirectoryRefusedException | IOException | LogOfflineException
                | InvalidRecordException e) {
            refusal = "Failed to open the raft log: " + IoReason.of(e);
            LOG.error("{}", refusal);
            return false;
        } finally {
            lock.unlock();
        }
    }

    /** Why {@link #init} failed, as a sentence; null if it did not fail. */
    @Nullable
    String refusal() {
        return refusal;
    }

    @Override
    public void shutdown() {
        lock.lock();
        try {
            Opened previous = opened;
            opened = null;
            cache.clear();
            if (previous != null)
                previous.standalone().close();
        } catch (IOException | LogOfflineException e) {
            LOG.error("Failed to close the raft log cleanly: {}", e.getMessage());
        } finally {
            lock.unlock();
        }
    }

    private Opened opened() {
        Opened current = opened;
        if (current == null)
            throw new IllegalStateException("the raft log is not open");
        return current;
    }

    // ---- reading

    @Override
    public long getFirstLogIndex() {
        return firstIndex;
    }

    @Override
    public long getLastLogIndex() {
        return lastIndex;
    }

    /**
     * Returns the entry at an index, or null when there is none. Entries before the log start remain readable for
     * {@link #PREFIX_DELETE_DELAY_MS}; a damaged entry cannot be read, which stops the node.
     */
    @Override
    public @Nullable LogEntry getEntry(long index) {
        try {
            LogEntry cached = cache.entry(index);
            return cached != null ? cached : read(index);
        } catch (LogOfflineException | InvalidRecordException | IOException e) {
            LOG.error("Failed to read raft entry {}: {}", index, e.getMessage());
            return null;
        }
    }

    private @Nullable LogEntry read(long index) throws IOException {
        lock.lock();
        try {
            Opened current = opened;
            return current == null || index > lastIndex ? null : current.reader().entry(index);
        } finally {
            lock.unlock();
        }
    }

    @Override
    @Deprecated
    public long getTerm(long index) {
        lock.lock();
        try {
            Opened current = opened;
            if (current == null || index < firstIndex || index > lastIndex)
                return 0;
            return Math.max(0, current.log().epochAt(index));
        } finally {
            lock.unlock();
        }
    }

    // ---- appending

    @Override
    public boolean appendEntry(LogEntry entry) {
        return appendEntries(List.of(entry)) == 1;
    }

    /**
     * Appends all entries and returns their number, or returns 0, in which case some of them may have been written.
     */
    @Override
    public int appendEntries(@Nullable List<LogEntry> entries) {
        if (entries == null || entries.isEmpty())
            return 0;
        try {
            Opened current = opened();
            ByteBuffer encoded = encoder.encode(entries, lastIndex + 1, clock.wallMs());
            run(current, write(current, encoded));
            addToCache(current, encoded);
            removePrefixIfDue(current);
            return entries.size();
        } catch (LogOfflineException | IOException | IllegalArgumentException | IllegalStateException
                | ArithmeticException e) {
            LOG.error("Failed to append {} raft entries from index {}: {}", entries.size(),
                    entries.getFirst().getId(), e.getMessage());
            return 0;
        }
    }

    private LogFlush write(Opened current, ByteBuffer encoded) {
        lock.lock();
        try {
            AppendOutcome outcome = current.log().appendAsFollower(encoded);
            if (!(outcome instanceof AppendOutcome.Appended))
                throw new IllegalArgumentException("the log rejected them: " + outcome);
            current.log().write();
            return current.log().flushing().prepare();
        } finally {
            lock.unlock();
        }
    }

    /** Flushes the entries. Only a successful fsync counts, and a failed one is never retried. */
    private void run(Opened current, LogFlush flush) throws IOException {
        try {
            flush.run();
        } catch (IOException e) {
            lock.lock();
            try {
                throw current.log().flushFailed(e);
            } finally {
                lock.unlock();
            }
        }
        boolean checkpointDue;
        lock.lock();
        try {
            current.log().flushing().completed(flush);
            checkpointDue = current.standalone().isCheckpointDue();
        } finally {
            lock.unlock();
        }
        if (checkpointDue)
            current.standalone().checkpoint();
    }

    private void addToCache(Opened current, ByteBuffer encoded) {
        RecordBatch batch = new RecordBatch();
        lock.lock();
        try {
            for (int at = 0; at < encoded.limit(); at += batch.sizeInBytes()) {
                batch.wrap(encoded, at);
                byte[] copy = new byte[batch.sizeInBytes()];
                encoded.get(at, copy);
                cache.add(batch.baseOffset(), copy);
            }
            lastIndex = current.log().logEndOffset() - 1;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public boolean truncatePrefix(long firstIndexKept) {
        if (firstIndexKept > lastIndex + 1)
            return reset(firstIndexKept);
        if (firstIndexKept <= firstIndex)
            return true;
        return change("begin at " + firstIndexKept, current -> {
            current.standalone().advanceLogStartOffset(firstIndexKept);
            firstIndex = firstIndexKept;
            prefixRemovalNanos = clock.monotonicNanos() + PREFIX_DELETE_DELAY_MS * NANOS_PER_MS;
        });
    }

    @Override
    public boolean truncateSuffix(long lastIndexKept) {
        if (lastIndexKept >= lastIndex)
            return true;
        return change("end at " + lastIndexKept, current -> {
            current.standalone().truncateTo(lastIndexKept + 1);
            cache.truncateSuffix(lastIndexKept);
            lastIndex = lastIndexKept;
        });
    }

    @Override
    public boolean reset(long nextLogIndex) {
        return change("be emptied to begin at " + nextLogIndex, current -> {
            current.standalone().restartAt(nextLogIndex);
            cache.clear();
            firstIndex = nextLogIndex;
            lastIndex = nextLogIndex - 1;
        });
    }

    /** Changes the start or the end of the log. */
    private interface Change {
        void apply(Opened current) throws IOException;
    }

    private boolean change(String what, Change change) {
        lock.lock();
        try {
            change.apply(opened());
            return true;
        } catch (LogOfflineException | IOException | IllegalArgumentException | IllegalStateException e) {
            LOG.error("The raft log failed to {}: {}", what, e.getMessage());
            return false;
        } finally {
            lock.unlock();
        }
    }

    private void removePrefixIfDue(Opened current) {
        if (prefixRemovalNanos == NEVER || clock.monotonicNanos() < prefixRemovalNanos)
            return;
        prefixRemovalNanos = NEVER;
        try {
            SegmentDeletion deletion;
            lock.lock();
            try {
                deletion = current.standalone().removeBelowStart();
            } finally {
                lock.unlock();
            }
            deletion.mark();
            deletion.remove();
        } catch (IOException e) {
            LOG.warn("Failed to delete old segments of the raft log: {}", e.getMessage());
        }
    }
}
