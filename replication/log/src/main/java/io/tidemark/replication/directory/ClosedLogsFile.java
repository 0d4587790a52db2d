package io.tidemark.replication.directory;

import io.tidemark.common.digest.Digests;
import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.log.ClosedLogState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The states of a directory's logs at a clean shutdown, in one file: {@code .tidemark_closed_logs}. In a directory with
 * many logs it replaces the {@linkplain CleanShutdownMarker marker} and several small files of each log. Like the
 * marker it is written last at a shutdown and deleted first at a start. Kafka does not read it, and would recover the
 * logs as after a crash.
 *
 * <pre>
 *   0 version int16 = 0 | 2 crc uint32, CRC32C of all that follows | 6 broker epoch int64
 *  14 of each log an int32 length and a {@link ClosedLogState}
 * </pre>
 *
 * @param brokerEpoch the broker's epoch at the shutdown
 * @param logs the state of each log
 */
record ClosedLogsFile(long brokerEpoch, Map<TopicPartition, ClosedLogState> logs) {
    static final String FILE_NAME = ".tidemark_closed_logs";

    /** The largest size that is written and read: enough for about three million logs. */
    static final int MAX_BYTES = 1 << 30;

    private static final short VERSION = 0;
    private static final int CRC_AT = 2;
    private static final int EPOCH_AT = 6;
    private static final int LOGS_AT = 14;

    /** Writes the file into a log directory; returns when it is synced to disk. */
    static void write(Disk disk, Path logDirectory, long brokerEpoch, List<ByteBuffer> logs)
            throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(size(logs)));
        bytes.putShort(VERSION).putInt(0).putLong(brokerEpoch);
        for (ByteBuffer log : logs) bytes.putInt(log.remaining()).put(log);
        file(disk, logDirectory).write(bytes.putInt(CRC_AT, crcOf(bytes.flip())));
    }

    /** Whether the logs fit into one file. */
    static boolean fit(Collection<ByteBuffer> logs) {
        return size(logs) <= MAX_BYTES;
    }

    private static long size(Collection<ByteBuffer> logs) {
        return LOGS_AT + logs.stream().mapToLong(log -> Integer.BYTES + log.remaining()).sum();
    }

    /** Reads the file of a log directory; returns null if there is none. */
    static @Nullable ClosedLogsFile read(Disk disk, Path logDirectory)
            throws IOException, CorruptStateFileException {
        AtomicFile file = file(disk, logDirectory);
        ByteBuffer bytes = file.read(MAX_BYTES);
        if (bytes == null)
            return null;
        if (bytes.limit() < LOGS_AT || bytes.getShort(0) != VERSION)
            throw new CorruptStateFileException(file.path(), "its header is invalid");
        if (bytes.getInt(CRC_AT) != crcOf(bytes))
            throw new CorruptStateFileException(file.path(), "the checksum is wrong");
        Map<TopicPartition, ClosedLogState> logs = new HashMap<>();
        bytes.position(LOGS_AT);
        while (bytes.hasRemaining()) {
            int length = bytes.getInt();
            ClosedLogState log = new ClosedLogState(bytes.slice(bytes.position(), length));
            logs.put(log.partition(), log);
            bytes.position(bytes.position() + length);
        }
        return new ClosedLogsFile(bytes.getLong(EPOCH_AT), logs);
    }

    /** Deletes the file; called before anything is written to the directory's logs. */
    static void delete(Disk disk, Path logDirectory) throws IOException {
        file(disk, logDirectory).delete();
    }

    private static AtomicFile file(Disk disk, Path logDirectory) {
        return new AtomicFile(disk, logDirectory.resolve(FILE_NAME));
    }

    private static int crcOf(ByteBuffer bytes) {
        return (int) Digests.crc32c(bytes.duplicate().position(EPOCH_AT));
    }
}
