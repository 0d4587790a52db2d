package io.tidemark.replication.log;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.LogMarker;
import io.tidemark.replication.checkpoint.OffsetFileName;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.producer.ProducerSnapshots;
import io.tidemark.replication.producer.TransactionIndex;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.DamagedLogException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Replaces segments by a compacted one. docs/internals/log.md describes the steps, and the state that a crash between
 * them leaves; {@link #recover} completes or reverts it. All methods block, but {@link #renameFiles} no longer than
 * rolling a segment does.
 */
final class SegmentSwap {
    /** The other files of a segment. Its log is always renamed last: it shows that the others have been renamed. */
    private static final List<String> OTHER_SUFFIXES = List.of(SegmentFiles.OFFSET_INDEX,
            SegmentFiles.TIME_INDEX,
            TransactionIndex.SUFFIX);

    private final Disk disk;
    private final Path directory;
    private final long baseOffset;

    SegmentSwap(Disk disk, Path directory, long baseOffset) {
        this.disk = disk;
        this.directory = directory;
        this.baseOffset = baseOffset;
    }

    /** Deletes the files of an attempt that was not completed. */
    void discard() throws IOException {
        for (String suffix : OTHER_SUFFIXES) disk.delete(path(suffix, SegmentFiles.CLEANED));
        disk.delete(path(SegmentFiles.LOG, SegmentFiles.CLEANED));
    }

    /**
     * Commits the replacement; all bytes of the new segment must be on disk. No crash reverts it after this returns.
     */
    void commit() throws IOException {
        LogMarker.GAPLESS.clear(disk, directory);
        disk.syncDirectory(directory);
        for (String suffix : OTHER_SUFFIXES) rename(suffix, SegmentFiles.CLEANED, SegmentFiles.SWAP);
        disk.syncDirectory(directory);
        rename(SegmentFiles.LOG, SegmentFiles.CLEANED, SegmentFiles.SWAP);
        disk.syncDirectory(directory);
    }

    /**
     * Deletes the replaced segments. For the one with the same base offset it deletes only the log, since renaming a
     * file over a large one takes as long as deleting that. {@link #renameFiles} replaces its small files.
     */
    void delete(List<Long> replaced) throws IOException {
        for (long base : replaced) {
            disk.delete(directory.resolve(OffsetFileName.of(base, SegmentFiles.LOG)));
            if (base == baseOffset)
                continue;
            for (String suffix : OTHER_SUFFIXES)
                disk.delete(directory.resolve(OffsetFileName.of(base, suffix)));
            disk.delete(directory.resolve(OffsetFileName.of(base, ProducerSnapshots.SUFFIX)));
        }
        disk.syncDirectory(directory);
    }

    /** Renames the files to their final names; {@link #sync} must follow. */
    void renameFiles() throws IOException {
        for (String suffix : OTHER_SUFFIXES) rename(suffix, SegmentFiles.SWAP, "");
        rename(SegmentFiles.LOG, SegmentFiles.SWAP, "");
    }

    void sync() throws IOException {
        disk.syncDirectory(directory);
    }

    private void rename(String suffix, String from, String to) throws IOException {
        if (disk.exists(path(suffix, from)))
            disk.rename(path(suffix, from), path(suffix, to));
    }

    private Path path(String suffix, String extraSuffix) {
        return directory.resolve(OffsetFileName.of(baseOffset, suffix + extraSuffix));
    }

    // ---- after a crash

    /**
     * Completes a committed replacement after a crash, and deletes the files of others.
     *
     * @param names the files in the partition's directory
     * @return whether any file was changed
     */
    static boolean recover(Disk disk, Path directory, List<String> names) throws IOException {
        boolean found = false;
        for (long base : basesOf(names, SegmentFiles.SWAP)) {
            new SegmentSwap(disk, directory, base).completeOrRevert(names);
            found = true;
        }
        for (long base : basesOf(names, SegmentFiles.CLEANED)) {
            new SegmentSwap(disk, directory, base).discard();
            found = true;
        }
        return found;
    }

    private static List<Long> basesOf(List<String> names, String extraSuffix) {
        List<Long> bases = new ArrayList<>();
        for (String name : names) {
            long base = baseOf(name, SegmentFiles.LOG + extraSuffix);
            for (String suffix : OTHER_SUFFIXES) base = Math.max(base, baseOf(name, suffix + extraSuffix));
            if (base != OffsetFileName.NONE && !bases.contains(base))
                bases.add(base);
        }
        return bases;
    }

    private static long baseOf(String name, String suffix) {
        return OffsetFileName.offsetIn(name, suffix);
    }

    private void completeOrRevert(List<String> names) throws IOException {
        if (disk.exists(path(SegmentFiles.LOG, SegmentFiles.SWAP))) {
            delete(replaced(names, endOffset()));
        } else if (disk.exists(path(SegmentFiles.LOG, SegmentFiles.CLEANED))) {
            for (String suffix : OTHER_SUFFIXES) disk.delete(path(suffix, SegmentFiles.SWAP));
            disk.syncDirectory(directory);
            return;
        }
        renameFiles();
        sync();
    }

    private List<Long> replaced(List<String> names, long endOffset) {
        return names.stream().map(name -> OffsetFileName.offsetIn(name, SegmentFiles.LOG))
                .filter(base -> base >= baseOffset && base < endOffset).toList();
    }

    /**
     * Returns the end offset of the compacted segment, which retains its last batch for that, if necessary without
     * records.
     */
    private long endOffset() throws IOException {
        Path log = path(SegmentFiles.LOG, SegmentFiles.SWAP);
        long next = baseOffset;
        try (var file = disk.open(log, Disk.Mode.READ)) {
            BatchScanner scanner = BatchScanner.ofHeaders(file, Math.toIntExact(file.size()),
                    ByteBuffer.allocate(LogEnvironment.SCRATCH_BYTES));
            while (scanner.peek() == Found.BATCH) {
                next = scanner.batch().nextOffset();
                scanner.advance();
            }
            if (scanner.position() < file.size())
                throw new DamagedLogException(
                        new Damage(log, scanner.position(), next, scanner.damageReason()));
        }
        return next;
    }
}
