package io.tidemark.replication.checkpoint;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A small file that is replaced atomically: after a power failure it has the content of one of its writes, never a part
 * of one. A write puts the new content into {@code NAME.tmp}, syncs it, renames it, and syncs the directory. A
 * left-over {@code .tmp} is ignored, and overwritten by the next write.
 *
 * <p>Thread-safe as long as there is one writer at a time.
 *
 * @param disk the disk that the file is on
 * @param path the file's path, with its directory
 */
public record AtomicFile(Disk disk, Path path) {
    /** The suffix of a file while it is written, as in Kafka. */
    public static final String TEMPORARY_SUFFIX = ".tmp";

    /** The most bytes in one call: the JDK copies them through a direct buffer, which each thread keeps. */
    private static final int CHUNK_BYTES = 1 << 20;

    public AtomicFile {
        if (path.getParent() == null)
            throw new IllegalArgumentException(path + " names no directory");
    }

    /** Replaces the content by the remaining bytes; returns when they are synced to disk. */
    public void write(ByteBuffer content) throws IOException {
        write(content, true);
        takeName();
        syncParent();
    }

    /**
     * As {@link #write}, without syncing anything. Until the file or its file system is synced, a power
     * failure may leave any part of the content, so the reader must be able to detect a partial one.
     */
    public void writeUnsynced(ByteBuffer content) throws IOException {
        write(content, false);
        takeName();
    }

    /** The first half of a {@link #write} for many files at once: the caller syncs them and calls {@link #takeName}. */
    public void writeTemporary(ByteBuffer content) throws IOException {
        write(content, false);
    }

    private void write(ByteBuffer content, boolean isForced) throws IOException {
        try (DiskFile file = disk.open(temporary(), Disk.Mode.APPEND)) {
            file.truncate(0);
            while (content.remaining() > CHUNK_BYTES) {
                file.append(content.slice(content.position(), CHUNK_BYTES));
                content.position(content.position() + CHUNK_BYTES);
            }
            file.append(content);
            if (isForced)
                file.force();
        }
    }

    /** Replaces the file by the one that {@link #writeTemporary} has written. */
    public void takeName() throws IOException {
        disk.rename(temporary(), path);
    }

    /** The file that has the new content until {@link #takeName}. */
    public Path temporary() {
        return path.resolveSibling(path.getFileName() + TEMPORARY_SUFFIX);
    }

    /** As {@link #write(ByteBuffer)}, in UTF-8. */
    public void write(String content) throws IOException {
        write(bytes(content));
    }

    private static ByteBuffer bytes(String content) {
        return ByteBuffer.wrap(content.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Reads the whole file.
     *
     * @param maxBytes the largest size that is read into memory
     * @return the content, or null if the file does not exist
     * @throws CorruptStateFileException if the file is larger than {@code maxBytes}
     */
    public @Nullable ByteBuffer read(int maxBytes) throws IOException, CorruptStateFileException {
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            long size = file.size();
            if (size > maxBytes)
                throw new CorruptStateFileException(path, size + " bytes, more than " + maxBytes);
            ByteBuffer content = ByteBuffer.allocate((int) size);
            int read;
            do {
                content.limit((int) Math.min(size, (long) content.position() + CHUNK_BYTES));
                read = file.read(content, content.position());
            } while (read == CHUNK_BYTES && content.position() < size);
            return content.flip();
        } catch (NoSuchFileException missing) {
            return null;
        }
    }

    /** As {@link #read}, decoded as UTF-8. */
    public @Nullable String readText(int maxBytes) throws IOException, CorruptStateFileException {
        ByteBuffer content = read(maxBytes);
        return content == null ? null : StandardCharsets.UTF_8.decode(content).toString();
    }

    /** Deletes the file and syncs the directory; does nothing if the file does not exist. */
    public void delete() throws IOException {
        if (!disk.exists(path))
            return;
        disk.delete(path);
        syncParent();
    }

    private void syncParent() throws IOException {
        disk.syncDirectory(Objects.requireNonNull(path.getParent()));
    }
}
