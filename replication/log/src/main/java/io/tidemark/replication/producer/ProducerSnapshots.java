package io.tidemark.replication.producer;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.OffsetFileName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * The snapshot files of a partition's directory. {@code 00000000000000000123.snapshot} has the {@link ProducerStates}
 * before offset 123 was appended. A snapshot is written when a segment is rolled, at the new base offset, and at a
 * clean shutdown, at the log end offset. One at the base offset of a segment is kept as long as the segment, so that a
 * truncation replays at most one segment; of the others only the newest is useful.
 *
 * <p>Keeps nothing in memory; each method lists the directory, and blocks. Used by one thread at a time, except that
 * several may write different snapshots.
 *
 * @param disk the disk that the directory is on
 * @param directory the partition's directory
 */
public record ProducerSnapshots(Disk disk, Path directory) {
    public static final String SUFFIX = ".snapshot";

    /** The result if there is no snapshot. */
    public static final long NONE = -1;

    /** Writes the result of {@link ProducerSnapshot#encode}; returns when it is synced to disk. */
    public void write(long offset, ByteBuffer content) throws IOException {
        file(offset).write(content);
    }

    /** The offsets of all snapshots, ascending. */
    long[] offsets() throws IOException {
        return disk.names(directory).stream().mapToLong(name -> OffsetFileName.offsetIn(name, SUFFIX))
                .filter(offset -> offset != OffsetFileName.NONE).sorted().toArray();
    }

    /** The offset of the newest snapshot; {@link #NONE} if there is none. */
    public long latestOffset() throws IOException {
        long[] offsets = offsets();
        return offsets.length == 0 ? NONE : offsets[offsets.length - 1];
    }

    /** Reads one snapshot into empty states; they stay empty if it is missing or damaged. */
    public void read(long offset, ProducerStates into) throws IOException, CorruptStateFileException {
        AtomicFile file = file(offset);
        ByteBuffer content = file.read(ProducerSnapshot.MAX_BYTES);
        if (content == null)
            throw new CorruptStateFileException(file.path(), "there is no such file");
        try {
            ProducerSnapshot.decode(file.path(), offset, content, into);
        } catch (CorruptStateFileException e) {
            into.reset();
            throw e;
        }
    }

    /**
     * Resets {@code into} and fills it from the newest valid snapshot at or below an offset. Passes damaged ones to
     * {@code damage} and deletes them; an older one, or the log, has the same information.
     *
     * @return the offset of the snapshot, from which on the log must be replayed; {@link #NONE} if there is none, and
     *     the log must be replayed from its start
     */
    public long loadLatest(long maxOffset, ProducerStates into, Consumer<CorruptStateFileException> damage)
            throws IOException {
        into.reset();
        long[] offsets = offsets();
        for (int i = offsets.length - 1; i >= 0; i--) {
            if (offsets[i] > maxOffset)
                continue;
            try {
                read(offsets[i], into);
                return offsets[i];
            } catch (CorruptStateFileException e) {
                damage.accept(e);
                file(offsets[i]).delete();
            }
        }
        return NONE;
    }

    /**
     * Deletes the snapshots above an offset. Called before the log is truncated there, so that a crash in between
     * leaves no snapshot of truncated records.
     */
    public void deleteAbove(long endOffset) throws IOException {
        deleteWhere(offset -> offset > endOffset);
    }

    /**
     * Deletes all but the newest and those at a segment's base offset. The caller must sync the directory before the
     * log changes: a snapshot that a power failure brings back could cover truncated records.
     *
     * @return whether any was deleted
     */
    public boolean deleteObsolete(LongPredicate isSegmentBaseOffset) throws IOException {
        long latest = latestOffset();
        return delete(offset -> offset != latest && !isSegmentBaseOffset.test(offset));
    }

    /** Deletes all snapshots. */
    public void deleteAll() throws IOException {
        deleteWhere(offset -> true);
    }

    private void deleteWhere(LongPredicate isObsolete) throws IOException {
        if (delete(isObsolete))
            disk.syncDirectory(directory);
    }

    private boolean delete(LongPredicate isObsolete) throws IOException {
        long[] obsolete = Arrays.stream(offsets()).filter(isObsolete).toArray();
        for (long offset : obsolete)
            disk.delete(file(offset).path());
        return obsolete.length > 0;
    }

    /** The snapshot file for an offset, which need not exist. */
    public AtomicFile file(long offset) {
        return new AtomicFile(disk, directory.resolve(OffsetFileName.of(offset, SUFFIX)));
    }
}
