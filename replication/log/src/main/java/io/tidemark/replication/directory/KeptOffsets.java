package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.log.LogRecovery.CheckpointedOffsets;
import io.tidemark.replication.log.PartitionLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The offsets of a kept log, which the checkpoints do not list since they go by names. The file {@code kept-offsets} in
 * its directory has them in one line, after the version 0, and then the word {@code clean} if that applies. An empty log
 * has no such file.
 *
 * @param endOffset the log is synced up to here, so one that ends earlier has lost records
 * @param isClean whether all other files of the log were synced too, so that it needs no recovery
 */
record KeptOffsets(long logStartOffset, long recoveryPoint, long highWatermark, long cleanedUpTo,
        long endOffset, boolean isClean) {
    static final String FILE_NAME = "kept-offsets";
    static final KeptOffsets NONE = new KeptOffsets(0, 0, 0, 0, 0, false);

    /** The end of a log that is known to lack records, or whose file is damaged. */
    private static final long UNREACHABLE = Long.MAX_VALUE;
    private static final int MAX_BYTES = 256;
    private static final int FIELDS = 6;
    private static final String CLEAN = " clean";

    static AtomicFile file(Disk disk, Path log) {
        return new AtomicFile(disk, log.resolve(FILE_NAME));
    }

    static KeptOffsets read(Disk disk, Path log) throws IOException {
        KeptOffsets damaged = new KeptOffsets(0, 0, 0, 0, UNREACHABLE, false);
        try {
            String text = file(disk, log).readText(MAX_BYTES);
            if (text == null)
                return NONE;
            long[] fields = Arrays.stream(text.replace(CLEAN, "").strip().split(" ", -1))
                    .mapToLong(Long::parseLong).toArray();
            return fields.length == FIELDS && fields[0] == 0 && 0 <= fields[1] && fields[1] <= fields[5]
                    ? new KeptOffsets(fields[1], fields[2], fields[3], fields[4], fields[5],
                            text.strip().endsWith(CLEAN))
                    : damaged;
        } catch (CorruptStateFileException | NumberFormatException e) {
            return damaged;
        }
    }

    /** Adds the offsets of a log, which a crash may have left without its checkpoints. */
    KeptOffsets with(PartitionLog log, boolean lacksRecords, boolean isSynced) {
        return new KeptOffsets(Math.max(logStartOffset, log.logStartOffset()),
                isSynced ? log.logEndOffset() : log.recoveryPoint(),
                Math.max(highWatermark, log.highWatermark()), Math.max(cleanedUpTo, log.cleanedUpTo()),
                lacksRecords ? UNREACHABLE : Math.max(endOffset, log.logEndOffset()), isSynced);
    }

    /** Whether the log's segments are known to have begun at {@code logStartOffset} or before it. */
    boolean hasExactStart() {
        return endOffset > 0 && endOffset != UNREACHABLE;
    }

    void write(Disk disk, Path log) throws IOException {
        file(disk, log)
                .write(LongStream.of(0, logStartOffset, recoveryPoint, highWatermark, cleanedUpTo, endOffset)
                        .mapToObj(Long::toString)
                        .collect(Collectors.joining(" ", "", isClean ? CLEAN + "\n" : "\n")));
    }

    CheckpointedOffsets checkpointed() {
        return new CheckpointedOffsets(logStartOffset, recoveryPoint, highWatermark, isClean, cleanedUpTo);
    }
}
