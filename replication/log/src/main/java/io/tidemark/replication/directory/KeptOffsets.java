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
 * its directory has them in one line, after the version 0. An empty log has no such file.
 *
 * @param endOffset the log is synced up to here, so one that ends earlier has lost records
 */
record KeptOffsets(long logStartOffset, long recoveryPoint, long highWatermark, long cleanedUpTo,
        long endOffset) {
    static final String FILE_NAME = "kept-offsets";
    static final KeptOffsets NONE = new KeptOffsets(0, 0, 0, 0, 0);

    /** The end of a log that is known to lack records, or whose file is damaged. */
    private static final long UNREACHABLE = Long.MAX_VALUE;
    private static final int MAX_BYTES = 256;
    private static final int FIELDS = 6;

    static AtomicFile file(Disk disk, Path log) {
        return new AtomicFile(disk, log.resolve(FILE_NAME));
    }

    static KeptOffsets read(Disk disk, Path log) throws IOException {
        KeptOffsets damaged = new KeptOffsets(0, 0, 0, 0, UNREACHABLE);
        try {
            String text = file(disk, log).readText(MAX_BYTES);
            if (text == null)
                return NONE;
            long[] fields = Arrays.stream(text.strip().split(" ", -1)).mapToLong(Long::parseLong).toArray();
            return fields.length == FIELDS && fields[0] == 0 && 0 <= fields[1] && fields[1] <= fields[5]
                    ? new KeptOffsets(fields[1], fields[2], fields[3], fields[4], fields[5]) : damaged;
        } catch (CorruptStateFileException | NumberFormatException e) {
            return damaged;
        }
    }

    /** Adds the offsets of a log, which a crash may have left without its checkpoints. */
    KeptOffsets with(PartitionLog log, boolean lacksRecords) {
        return new KeptOffsets(Math.max(logStartOffset, log.logStartOffset()), log.recoveryPoint(),
                Math.max(highWatermark, log.highWatermark()), Math.max(cleanedUpTo, log.cleanedUpTo()),
                lacksRecords ? UNREACHABLE : Math.max(endOffset, log.logEndOffset()));
    }

    void write(Disk disk, Path log) throws IOException {
        file(disk, log)
                .write(LongStream.of(0, logStartOffset, recoveryPoint, highWatermark, cleanedUpTo, endOffset)
                        .mapToObj(Long::toString).collect(Collectors.joining(" ", "", "\n")));
    }

    CheckpointedOffsets checkpointed() {
        return new CheckpointedOffsets(logStartOffset, recoveryPoint, highWatermark, false, cleanedUpTo);
    }
}
