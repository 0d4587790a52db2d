package io.tidemark.replication.log.segment;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.DeletionMarker;
import io.tidemark.replication.checkpoint.OffsetFileName;
import io.tidemark.replication.producer.ProducerSnapshots;
import io.tidemark.replication.producer.TransactionIndex;
import io.tidemark.replication.record.SharedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The directory of one partition and the names of the files in it: an offset in 20 digits, and a suffix for the kind of
 * file.
 */
public final class SegmentFiles {
    public static final String LOG = ".log";
    public static final String OFFSET_INDEX = ".index";
    public static final String TIME_INDEX = ".timeindex";

    /** The additional suffix of a file that will be deleted and is no longer part of the log. */
    public static final String DELETED = ".deleted";

    /** The additional suffix of a file that compaction is writing and is not yet part of the log. */
    public static final String CLEANED = ".cleaned";

    /** The additional suffix of a compacted segment that replaces others, until these are deleted. */
    public static final String SWAP = ".swap";

    /** The maximal number of segments that a compaction or a repair keeps open. */
    private static final int OPEN_SEGMENTS = 4;

    private static final List<String> SEGMENT_SUFFIXES = List.of(LOG, OFFSET_INDEX, TIME_INDEX,
            TransactionIndex.SUFFIX);

    /** Called when the disk has failed under a partition; returns the failure of the whole log directory. */
    public interface FailureListener {
        void failed(Path directory, IOException cause);

        /** The error that has taken the log directory offline, or null if it is online. On any thread. */
        default @Nullable IOException failure() {
            return null;
        }
    }

    private Path directory;
    private final FailureListener failureListener;
    private LogEnvironment environment;
    private final String extraSuffix;
    private boolean mayHaveLeftovers;

    public SegmentFiles(Path directory, LogEnvironment environment, FailureListener failureListener) {
        this(directory, environment, failureListener, "");
    }

    private SegmentFiles(Path directory, LogEnvironment environment, FailureListener failureListener,
            String extraSuffix) {
        this.directory = directory;
        this.environment = environment;
        this.failureListener = failureListener;
        this.extraSuffix = extraSuffix;
    }

    /** Returns files in the same directory with another owner and an additional suffix. */
    public SegmentFiles named(String extraSuffix, LogEnvironment owner) {
        return new SegmentFiles(directory, owner, failureListener, extraSuffix);
    }

    /** Returns the same files with an environment of their own, for a compaction or a repair on other threads. */
    public SegmentFiles forRewrite() {
        expectLeftovers();
        return named("", environment.forTask(OPEN_SEGMENTS));
    }

    /** Called before a deletion or a rewrite, whose files may still be there at the shutdown. */
    public void expectLeftovers() {
        mayHaveLeftovers = true;
    }

    /** Whether the directory may have files that do not belong to the log. */
    public boolean mayHaveLeftovers() {
        return mayHaveLeftovers;
    }

    /** Whether a file does not belong to a log with segments at these base offsets. */
    public static boolean isLeftover(String name, Set<Long> baseOffsets) {
        for (String suffix : SEGMENT_SUFFIXES) {
            long base = OffsetFileName.offsetIn(name, suffix);
            if (base >= 0)
                return !baseOffsets.contains(base);
        }
        return name.endsWith(DELETED)
                || name.endsWith(ProducerSnapshots.SUFFIX + AtomicFile.TEMPORARY_SUFFIX);
    }

    public void failed(IOException cause) {
        failureListener.failed(directory, cause);
    }

    public @Nullable IOException failure() {
        return failureListener.failure();
    }

    public Path directory() {
        return directory;
    }

    public LogEnvironment environment() {
        return environment;
    }

    /** Transfers the partition to another owner; none of its segments may have open files. */
    public void transferTo(LogEnvironment newOwner) {
        environment = newOwner;
    }

    /** Sets the new path after the directory was renamed; none of its segments may have open files. */
    public void renamed(Path newDirectory) {
        directory = newDirectory;
    }

    public Path path(long offset, String suffix) {
        return directory.resolve(OffsetFileName.of(offset, suffix + extraSuffix));
    }

    /** Opens a segment's log or one of its indexes. */
    SharedFile open(Path file, Disk.Mode mode) throws IOException {
        if (mode == Disk.Mode.READ)
            environment.coldReads().requireName(file);
        return environment.coldReads().share(environment.disk().open(file, mode), directory);
    }

    public DeletionMarker deletionMarker() {
        return new DeletionMarker(environment.disk(), directory);
    }

    public ProducerSnapshots producerSnapshots() {
        return new ProducerSnapshots(environment.disk(), directory);
    }

    /** The transaction index of a segment. */
    public TransactionIndex transactionIndex(long baseOffset) {
        return new TransactionIndex(environment.disk(), path(baseOffset, TransactionIndex.SUFFIX),
                baseOffset);
    }
}
