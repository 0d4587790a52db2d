package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.FileIdentity;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the epoch of the broker that uses a log directory, and the boot id of the machine: the file
 * {@code .tidemark_epoch}, {@code EPOCH BOOT} ({@link Disk#bootId}). A crash of the process loses nothing that it has
 * written while the machine keeps running. So if the boot id still matches at the next start, the broker has all
 * acknowledged records, as after a clean shutdown, and stays eligible to lead (KIP-966). After a power failure the boot
 * id differs, and the epoch is ignored.
 *
 * <p>More words stand between the two. Earlier releases skip them when they read the file, and drop them when they
 * register. {@code mount=ID} ({@link Disk#mountId}) must be known and match: a volume that fails loses its page cache, and no
 * longer lets the broker delete this file. {@code file=ID} identifies the lock file, which is never replaced, and must
 * match too: a copy of the directory lacks what was written after it. {@code marks-deletions} shows that the last
 * broker has written a {@code DeletionMarker} for each deletion, and {@code marks-syncs} that it has kept each {@code
 * LogMarker.SYNCED} true. Stateless; blocks.
 */
final class BrokerEpochMarker {
    static final String FILE_NAME = ".tidemark_epoch";
    static final int MAX_BYTES = 1024;

    private static final String MARKS_DELETIONS = " marks-deletions ";
    private static final String MARKS_SYNCS = " marks-syncs";
    private static final String FILE = " file=";
    private static final String MOUNT = " mount=";

    private static final Logger LOG = LoggerFactory.getLogger(BrokerEpochMarker.class);

    private BrokerEpochMarker() {}

    /** Writes the file into a log directory. */
    static void write(Disk disk, Path logDirectory, long brokerEpoch) throws IOException {
        file(disk, logDirectory).write(brokerEpoch + mount(disk, logDirectory) + " " + disk.bootId());
    }

    /** As {@link #write}, for a broker that has checkpointed the log start offsets of all logs in the directory. */
    static void writeForBroker(Disk disk, Path logDirectory, long brokerEpoch) throws IOException {
        file(disk, logDirectory)
                .write(brokerEpoch + mount(disk, logDirectory) + original(disk, logDirectory) + MARKS_SYNCS
                        + MARKS_DELETIONS + disk.bootId());
    }

    /** Returns whether the last broker that used the directory has marked its deletions of segments. */
    static boolean areDeletionsMarked(Disk disk, Path logDirectory) throws IOException {
        try {
            String text = file(disk, logDirectory).readText(MAX_BYTES);
            return text != null && text.contains(MARKS_DELETIONS);
        } catch (CorruptStateFileException reportedByRead) {
            return false;
        }
    }

    /** Returns the epoch of the last broker that used the directory if it has marked its synced logs, otherwise -1. */
    static long epochOfSyncMarks(Disk disk, Path logDirectory) throws IOException {
        try {
            String text = file(disk, logDirectory).readText(MAX_BYTES);
            return text != null && text.contains(MARKS_SYNCS) ? epochIn(text) : CleanShutdownMarker.NO_EPOCH;
        } catch (CorruptStateFileException | NumberFormatException reportedByRead) {
            return CleanShutdownMarker.NO_EPOCH;
        }
    }

    private static long epochIn(String text) {
        return Long.parseLong(text.substring(0, text.indexOf(' ')));
    }

    /** Returns whether the last broker that used the directory may have run an earlier release. */
    static boolean isOfEarlierRelease(Disk disk, Path logDirectory) throws IOException {
        return disk.exists(logDirectory.resolve(FILE_NAME)) && !areDeletionsMarked(disk, logDirectory);
    }

    /** Returns the epoch of the last process that used the directory if none of its writes are lost, otherwise -1. */
    static long read(Disk disk, Path logDirectory) throws IOException {
        String bootId = disk.bootId();
        try {
            String text = file(disk, logDirectory).readText(MAX_BYTES);
            if (text == null || bootId.isEmpty() || !text.endsWith(" " + bootId))
                return CleanShutdownMarker.NO_EPOCH;
            if (text.contains(MOUNT) && !isSameMount(text, disk, logDirectory))
                return CleanShutdownMarker.NO_EPOCH;
            if (text.contains(FILE) && !isOriginal(text, disk, logDirectory))
                return CleanShutdownMarker.NO_EPOCH;
            return epochIn(text);
        } catch (CorruptStateFileException | NumberFormatException e) {
            LOG.warn("Failed to read {}; assuming that the broker lost power: {}",
                    logDirectory.resolve(FILE_NAME), e.getMessage());
            return CleanShutdownMarker.NO_EPOCH;
        }
    }

    /** Warns if only the volume keeps this file from being evidence. */
    static void warnOfUnknownMount(Disk disk, Path logDirectory) {
        if (!disk.bootId().isEmpty() && disk.mountId(logDirectory).isEmpty())
            LOG.warn("Failed to identify the mount of {}, so a killed process will count as a power failure."
                    + " Use ext4 or XFS, and allow access to /sys", logDirectory);
    }

    /** Deletes the file: from now on the directory may hold less than was written. */
    static void delete(Disk disk, Path logDirectory) throws IOException {
        file(disk, logDirectory).delete();
    }

    private static boolean isSameMount(String text, Disk disk, Path logDirectory) {
        String id = disk.mountId(logDirectory);
        boolean isSame = !id.isEmpty() && text.contains(MOUNT + id + " ");
        if (!isSame)
            LOG.info("The volume of {} may have been mounted again since its last use", logDirectory);
        return isSame;
    }

    private static boolean isOriginal(String text, Disk disk, Path logDirectory) throws IOException {
        boolean isOriginal = text.contains(original(disk, logDirectory) + " ");
        if (!isOriginal)
            LOG.info("{} may have been replaced with a copy since its last use", logDirectory);
        return isOriginal;
    }

    private static String original(Disk disk, Path logDirectory) throws IOException {
        Path file = logDirectory.resolve(LogDirectory.LOCK_FILE);
        if (!disk.exists(file))
            return FILE;
        FileIdentity identity = disk.identity(file);
        return FILE + identity.inode() + ":" + identity.birthMs();
    }

    private static String mount(Disk disk, Path logDirectory) {
        return MOUNT + disk.mountId(logDirectory);
    }

    private static AtomicFile file(Disk disk, Path logDirectory) {
        return new AtomicFile(disk, logDirectory.resolve(FILE_NAME));
    }
}
