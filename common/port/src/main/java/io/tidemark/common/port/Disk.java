package io.tidemark.common.port;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a file system that a log needs. Each method may be called from any thread and may block; an
 * {@link IOException} means that the disk failed (or is full), not that the caller made a mistake.
 *
 * <p><b>What survives a power failure</b>: the bytes of a file that were there at its last {@link DiskFile#force}, and
 * the names in a directory (creations, renames, deletions) that were there at its last {@link #syncDirectory}. Anything
 * later may survive wholly, partly, or not at all. A crash of the process alone loses nothing that a method has
 * returned from, except what a shard has left in the tail of a log.
 */
public interface Disk {
    /** The unit of the writes to a file of {@link #openDirect}. */
    int DIRECT_BLOCK_BYTES = 4096;

    /** How a file is opened. */
    enum Mode {
        /** For reading; the file must exist. */
        READ,
        /** For reading, appending and truncating; the file is created, empty, where it does not exist. */
        APPEND
    }

    /** Opens a file. Fails with {@link java.nio.file.NoSuchFileException} when it must exist and does not. */
    DiskFile open(Path file, Mode mode) throws IOException;

    /**
     * Opens an existing file for reading what is on the disk, past the system's page cache, where the system can do
     * that; elsewhere as {@link Mode#READ}. What was written but not forced may be written to the disk first.
     */
    default DiskFile openUncached(Path file) throws IOException {
        return open(file, Mode.READ);
    }

    /**
     * Creates a file that is appended to and read past the system's page cache, where the system can do that; elsewhere
     * as {@link Mode#APPEND}. It must not exist. Each append waits for the disk, so it should be large.
     */
    default DiskFile createUncached(Path file) throws IOException {
        return open(file, Mode.APPEND);
    }

    /**
     * Opens an existing file for {@link DiskFile#overwrite} of whole blocks past the system's page cache. Returns
     * null where the system cannot do that.
     */
    default @Nullable DiskFile openDirect(Path file) throws IOException {
        return null;
    }

    /**
     * Runs work that changes files and waits for that, although it may be on a shard. The disk of a broker asserts that a
     * shard waits for no other change. This is for the rare steps that correct damage, and need the state of their log.
     */
    default void blockShard(IoAction work) throws IOException {
        work.run();
    }

    /** Lists a directory, in no particular order. The directory must exist. */
    List<Entry> list(Path directory) throws IOException;

    /** Lists only the names in a directory, which saves a system call for each. */
    default List<String> names(Path directory) throws IOException {
        return list(directory).stream().map(Entry::name).toList();
    }

    /** The length in bytes of a file that need not be open. Fails when there is none. */
    long size(Path file) throws IOException;

    /**
     * The time of a file's last modification, by the machine's wall clock, in milliseconds. Fails when there is none.
     */
    long modifiedMs(Path file) throws IOException;

    /** Sets the time of a file's last modification. */
    void setModifiedMs(Path file, long timeMs) throws IOException;

    /** What distinguishes a file from a copy of it. Fails when there is none. */
    FileIdentity identity(Path file) throws IOException;

    /** Whether a file or a directory of this name exists; fails when the disk cannot be read. */
    boolean exists(Path path) throws IOException;

    /**
     * Whether a file can be opened, or found to be missing, without reading the disk; false on a system that does not
     * tell, and true if Linux refuses the question. It never waits for the disk.
     */
    default boolean isNameCached(Path path) {
        return true;
    }

    /** Creates a directory and those above it; does nothing where it exists. */
    void createDirectories(Path directory) throws IOException;

    /**
     * Takes all permissions from group and others, for a file or for a directory with all that is in it, and for files
     * that {@link #open} creates there later. The path need not exist. Does nothing on a disk without permissions.
     */
    default void restrictToOwner(Path path) throws IOException {}

    /**
     * Takes all permissions for a directory from accounts other than its owner and group. That covers what an earlier
     * release or a copy has left in it; files that this disk creates give those accounts none anyway. Does nothing
     * if the directory is missing, or shared on purpose like /tmp. In any other that everybody may write to, and in one
     * whose permissions cannot be changed, it closes the entries that this process's account owns instead.
     */
    default void closeToOthers(Path directory) throws IOException {}

    /** Renames a file or a directory in one step; a file that has the new name already is replaced. */
    void rename(Path from, Path to) throws IOException;

    /**
     * Renames a file unless the new name exists; then it changes nothing. That is one step where the file system has hard
     * links.
     */
    default void renameIfAbsent(Path from, Path to) throws IOException {
        if (!exists(to))
            rename(from, to);
    }

    /** Deletes a file or an empty directory; does nothing where there is none. */
    void delete(Path path) throws IOException;

    /** Makes the names in a directory survive a power failure. */
    void syncDirectory(Path directory) throws IOException;

    /**
     * Makes all bytes and names on the file system that holds {@code path} survive a power failure, those of other
     * processes included. For thousands of files this is much faster than one after the other.
     *
     * @return false where the system has no such call or refuses it, and nothing was done
     */
    boolean syncFileSystem(Path path) throws IOException;

    /** How many bytes can still be written to the file system that holds {@code path}. */
    long usableBytes(Path path) throws IOException;

    /** Returns the limits of the page cache for writes to the file system that holds {@code path}. It may block. */
    default DirtyLimits dirtyLimits(Path path) {
        return DirtyLimits.UNKNOWN;
    }

    /** Whether an operation has failed because its file system or quota was full. Java reports that only by the message. */
    static boolean lackedSpace(IOException failure) {
        String message = String.valueOf(failure.getMessage());
        return message.contains("No space left on device") || message.contains("Disk quota exceeded");
    }

    /** How many bytes the file system that holds {@code path} has, used or not. */
    long totalBytes(Path path) throws IOException;

    /**
     * An id that changes with each boot of the machine. While it and the {@link #mountId} are the same, everything that
     * was written is still there, forced or not, even if the process that wrote it crashed. Empty where the system has
     * no such id.
     */
    String bootId();

    /**
     * An id that changes when the file system that holds {@code path} is unmounted and mounted again. Empty where the
     * system has no such id.
     */
    String mountId(Path path);

    /** An id that the paths on one file system of one machine share. Empty where the system has no such id. */
    default String volumeId(Path path) {
        return "";
    }

    /** The ids of the devices that hold {@code path}, and of this machine. */
    default HardwareIdentity hardware(Path path) {
        return HardwareIdentity.UNKNOWN;
    }

    /**
     * Takes an exclusive lock on {@code lockFile}, against this process and all others, until the lock is closed or the
     * process ends.
     *
     * @return the lock, or null when it is held already
     */
    @Nullable
    Lock tryLock(Path lockFile) throws IOException;

    /**
     * One name in a directory.
     *
     * @param name the last part of its path
     * @param isDirectory whether it is a directory
     */
    record Entry(String name, boolean isDirectory) {}

    /** A lock that is held until it is closed. */
    interface Lock extends AutoCloseable {
        @Override
        void close() throws IOException;
    }
}
