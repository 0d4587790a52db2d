package io.tidemark.common.disk;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.ForwardingDisk;
import io.tidemark.common.port.ForwardingDiskFile;
import io.tidemark.common.port.IoAction;
import io.tidemark.common.port.IoSupplier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A disk with some files of zeros, its ballast. When a file system is full, the ballast in it is deleted, and the write
 * that has failed is completed. So a process can go on for a moment after other programs have filled the disk, or it has
 * done so itself faster than expected; and it can start on a full disk. Everything else is up to the disk below it.
 */
public final class BallastDisk extends ForwardingDisk {
    /** The name of the file in each directory. */
    public static final String FILE_NAME = ".tidemark_ballast";

    /**
     * A second file, which is deleted when the disk is full again. A program that has filled it once will take the space of
     * the first one too, and then XFS would refuse even the empty files that a start needs.
     */
    private static final String SPARE_NAME = FILE_NAME + "_spare";
    private static final long SPARE_BYTES = 1 << 20;
    private static final long MIN_BYTES_WITH_SPARE = 2 * SPARE_BYTES;

    /** A file system with less free space than this is full. XFS refuses a new file with about 200 KiB free. */
    private static final long FULL_BYTES = 512 << 10;

    private static final int MAX_ATTEMPTS = 4;
    private static final int PIECE_BYTES = 1 << 20;

    private final Set<Path> directories = ConcurrentHashMap.newKeySet();

    /** How often ballast was deleted. */
    private volatile int releases;
    private volatile Runnable onRelease = () -> {};

    /** Creates a disk without ballast. */
    public BallastDisk(Disk disk) {
        super(disk);
    }

    /** Sets what runs after ballast was deleted, on the thread whose write has failed. It must not block. */
    public void onRelease(Runnable listener) {
        onRelease = listener;
    }

    /** Uses the ballast of a directory, if there is any from an earlier process. */
    public void use(Path directory) {
        directories.add(directory);
    }

    /**
     * Creates the ballast of a directory, unless it exists. Blocks; one thread at a time may call this.
     *
     * @return whether it was created
     */
    public boolean load(Path directory, long bytes) throws IOException {
        use(directory);
        if (bytes >= MIN_BYTES_WITH_SPARE)
            fill(directory.resolve(SPARE_NAME), SPARE_BYTES);
        return fill(directory.resolve(FILE_NAME), bytes);
    }

    private boolean fill(Path file, long bytes) throws IOException {
        if (disk.exists(file) && disk.size(file) >= bytes)
            return false;
        try (DiskFile open = disk.open(file, Mode.APPEND)) {
            for (long size = open.size(); size < bytes; size += PIECE_BYTES)
                open.append(ByteBuffer.allocate((int) Math.min(PIECE_BYTES, bytes - size)));
        } catch (IOException e) {
            disk.delete(file);
            throw e;
        }
        return true;
    }

    /**
     * Runs an operation, and again if it has failed for lack of space: in that of the ballast, or in space that a
     * deletion has freed since. Then the file system no longer looks full. If it refuses the operation again, it is full
     * whatever it reports: its free space may be in fragments, or beyond a quota.
     *
     * @param directory the directory with ballast in which the operation writes, if any
     */
    private <T extends @Nullable Object> T complete(@Nullable Path directory, IoSupplier<T> operation)
            throws IOException {
        for (int attempt = 1;; attempt++) {
            int before = releases;
            try {
                return operation.run();
            } catch (IOException e) {
                release(before, attempt > 1 && Disk.lackedSpace(e) ? directory : null);
                boolean lackedSpace = releases != before || Disk.lackedSpace(e);
                if (!lackedSpace || attempt == MAX_ATTEMPTS)
                    throw e;
            }
        }
    }

    private void completeStep(@Nullable Path directory, IoAction step) throws IOException {
        complete(directory, () -> {
            step.run();
            return null;
        });
    }

    /** Returns the innermost directory with ballast that contains a path. */
    private @Nullable Path directoryOf(Path path) {
        return directories.stream().filter(path::startsWith).max(Comparator.comparingInt(Path::getNameCount))
                .orElse(null);
    }

    /**
     * Deletes the ballast of all full file systems. Locked, so that a thread whose write has failed at the same time
     * finds the space free, and tries again; threads get here only when an operation has failed.
     */
    @SuppressWarnings("NonAtomicOperationOnVolatileField") // Only changed here.
    private synchronized void release(int releasesBefore, @Nullable Path knownFull) {
        if (releases != releasesBefore)
            return;
        for (Path directory : directories) {
            try {
                Path first = directory.resolve(FILE_NAME);
                Path file = disk.exists(first) ? first : directory.resolve(SPARE_NAME);
                if (disk.exists(file)
                        && (directory.equals(knownFull) || disk.usableBytes(directory) < FULL_BYTES)) {
                    disk.delete(file);
                    releases++;
                    onRelease.run();
                }
            } catch (IOException e) {
                // The disk has failed, and not for lack of space.
            }
        }
    }

    // ---- operations that may need space

    @Override
    public DiskFile open(Path file, Mode mode) throws IOException {
        if (mode == Mode.READ)
            return disk.open(file, mode);
        Path directory = directoryOf(file);
        return new BallastedFile(directory, complete(directory, () -> disk.open(file, mode)));
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        completeStep(directoryOf(directory), () -> disk.createDirectories(directory));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        completeStep(directoryOf(to), () -> disk.rename(from, to));
    }

    @Override
    public void renameIfAbsent(Path from, Path to) throws IOException {
        completeStep(directoryOf(to), () -> disk.renameIfAbsent(from, to));
    }

    @Override
    public @Nullable Lock tryLock(Path lockFile) throws IOException {
        return this.<@Nullable Lock>complete(directoryOf(lockFile), () -> disk.tryLock(lockFile));
    }

    /** A file that is written. The positions of the buffers tell what is left to write after a failure. */
    private final class BallastedFile extends ForwardingDiskFile {
        private final @Nullable Path directory;

        BallastedFile(@Nullable Path directory, DiskFile file) {
            super(file);
            this.directory = directory;
        }

        @Override
        public void append(ByteBuffer[] buffers, int from, int count) throws IOException {
            completeStep(directory, () -> file.append(buffers, from, count));
        }

        @Override
        public void append(ByteBuffer buffer) throws IOException {
            completeStep(directory, () -> file.append(buffer));
        }

        @Override
        public void overwrite(ByteBuffer source, long position) throws IOException {
            int start = source.position();
            completeStep(directory, () -> file.overwrite(source, position + source.position() - start));
        }
    }
}
