package io.tidemark.replication.log;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.checkpoint.LogMarker;
import io.tidemark.replication.checkpoint.OffsetFileName;
import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.log.segment.SegmentList;
import io.tidemark.replication.producer.ProducerSnapshot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The state of a log at a clean shutdown. The next start creates the log from it, without reading the log's files.
 * {@code ClosedLogsFile} is the file that contains it:
 *
 * <pre>
 * partition   int16 length and the topic's name in UTF-8, int32 number | topic id, 2 int64: 0 where it is not known
 * flags       int8: {@link #EPOCHS_ON_DISK}, {@link #HAS_LEFTOVERS}, {@link #TIMES_ARE_RIGHT}
 * offsets     5 int64: log start, log end, high watermark, recovery point, compacted up to
 * segments    int32 count; of each the base offset, int64, and the size, int32
 * the active  int64 first timestamp, int64 greatest timestamp, int64 its offset, int32 bytes since an index entry
 * epochs      int32 count; of each the epoch, int32, and its start offset, int64
 * producers   int32 length and a {@link ProducerSnapshot}; {@link #IN_A_FILE} where a file at the log's end has it
 * </pre>
 *
 * <p>Used by one thread at a time.
 */
public final class ClosedLogState {
    /** The maximal size of the producer states in it, in bytes: about seventy producers with five batches each. */
    public static final int MAX_PRODUCER_BYTES = 16 << 10;

    /** The leader epoch file on disk has the same content. */
    private static final int EPOCHS_ON_DISK = 1;

    /** The directory may contain files that no longer belong to the log. */
    private static final int HAS_LEFTOVERS = 2;

    /** The active segment's timestamps are those of its records, even if a batch's header lacks the greatest one. */
    private static final int TIMES_ARE_RIGHT = 4;

    private static final int IN_A_FILE = -1;
    private static final int FIXED_BYTES = 2 + 4 + 16 + 1 + 5 * 8 + 4 + 3 * 8 + 4 + 4 + 4;
    private static final int BYTES_OF_A_SEGMENT = 8 + 4;

    private final TopicPartition partition;
    private final @Nullable Uuid topicId;
    private final int flags;
    private final long logStartOffset;
    private final long logEndOffset;
    private final long highWatermark;
    private final long recoveryPoint;
    private final long cleanedUpTo;

    /** The encoded bytes after the offsets. */
    private final ByteBuffer rest;

    /** Decodes the state of a log from intact bytes, and keeps a reference to them. */
    public ClosedLogState(ByteBuffer bytes) {
        byte[] topic = new byte[bytes.getShort()];
        bytes.get(topic);
        partition = new TopicPartition(new String(topic, StandardCharsets.UTF_8), bytes.getInt());
        Uuid id = new Uuid(bytes.getLong(), bytes.getLong());
        topicId = id.equals(Uuid.ZERO_UUID) ? null : id;
        flags = bytes.get();
        logStartOffset = bytes.getLong();
        logEndOffset = bytes.getLong();
        highWatermark = bytes.getLong();
        recoveryPoint = bytes.getLong();
        cleanedUpTo = bytes.getLong();
        rest = bytes;
    }

    /**
     * Encodes the state of a closed log. All its files must be synced before the result is read.
     *
     * @param producers the encoded {@link ProducerSnapshot}; null if a snapshot file at the log's end has it
     */
    static ByteBuffer encode(TopicPartition partition, PartitionLog log, long recoveryPoint,
            @Nullable ByteBuffer producers) {
        byte[] topic = partition.topic().getBytes(StandardCharsets.UTF_8);
        SegmentList segments = log.parts().segments();
        LeaderEpochs epochs = log.parts().epochs();
        ByteBuffer bytes = ByteBuffer.allocate(FIXED_BYTES + topic.length
                + segments.count() * BYTES_OF_A_SEGMENT + epochs.size() * LeaderEpochs.ENTRY_BYTES
                + (producers == null ? 0 : producers.remaining()));
        Uuid topicId = Objects.requireNonNullElse(log.topicId(), Uuid.ZERO_UUID);
        bytes.putShort((short) topic.length).put(topic).putInt(partition.partition());
        bytes.putLong(topicId.getMostSignificantBits()).putLong(topicId.getLeastSignificantBits());
        bytes.put((byte) flags(log.parts()));
        bytes.putLong(log.logStartOffset()).putLong(log.logEndOffset()).putLong(log.highWatermark());
        bytes.putLong(recoveryPoint).putLong(log.cleanedUpTo());
        bytes.putInt(segments.count());
        for (int i = 0; i < segments.count(); i++)
            bytes.putLong(segments.get(i).baseOffset()).putInt(segments.get(i).writtenSize());
        segments.active().writeState(bytes);
        epochs.writeTo(bytes);
        if (producers == null)
            bytes.putInt(IN_A_FILE);
        else
            bytes.putInt(producers.remaining()).put(producers);
        return bytes.flip();
    }

    private static int flags(LogParts log) {
        return (log.unsynced().areEpochsOnDisk() ? EPOCHS_ON_DISK : 0)
                | (log.files().mayHaveLeftovers() ? HAS_LEFTOVERS : 0)
                | TIMES_ARE_RIGHT;
    }

    public TopicPartition partition() {
        return partition;
    }

    /** The offsets, for a recovery that reads the log's files after all. */
    public LogRecovery.CheckpointedOffsets checkpointedOffsets() {
        return new LogRecovery.CheckpointedOffsets(logStartOffset, recoveryPoint, highWatermark, false,
                cleanedUpTo);
    }

    /**
     * Creates the log from this state.
     *
     * @return null if the log needs a recovery because its files have changed
     */
    public @Nullable PartitionLog open(SegmentFiles files, LogConfig config) throws IOException {
        SegmentList segments = segments(files);
        if ((flags & HAS_LEFTOVERS) != 0 && !deleteLeftovers(files, segments))
            return null;
        if (!isUnchanged(files, segments.active()))
            return null;
        LeaderEpochs epochs = LeaderEpochs.read(rest, (flags & EPOCHS_ON_DISK) != 0);
        epochs.truncateFromEnd(logEndOffset);
        epochs.truncateFromStart(logStartOffset);
        PartitionLog log = new PartitionLog(files, segments, epochs, config);
        if (topicId != null)
            log.assignTopicId(topicId);
        LogParts parts = log.parts();
        parts.offsets().open(checkpointedOffsets(), logEndOffset);
        parts.offsets().advanceDurableOffset(logEndOffset);
        parts.unsynced().opened(true); // the small files beside the segments are still to be written
        parts.flushing().opened(LogMarker.SYNCED.isSet(files.environment().disk(), files.directory()));
        int length = rest.getInt();
        parts.producers().load(logEndOffset,
                length == IN_A_FILE ? null : rest.slice(rest.position(), length));
        parts.producers().opened();
        parts.appender().restart();
        return log;
    }

    private SegmentList segments(SegmentFiles files) {
        int count = rest.getInt();
        List<Segment> segments = new ArrayList<>(count);
        for (int i = 0; i < count; i++) segments.add(new Segment(files, rest.getLong(), rest.getInt()));
        segments.getLast().readState(rest, (flags & TIMES_ARE_RIGHT) != 0);
        return new SegmentList(segments);
    }

    /** Whether the active segment has its old size; somebody may have restored an older or partial copy. */
    private static boolean isUnchanged(SegmentFiles files, Segment active) throws IOException {
        try {
            return files.environment().disk().size(active.path()) == active.size();
        } catch (NoSuchFileException gone) {
            return false;
        }
    }

    /** Renames the removed segments that the stop has left. A crash could leave a gap if they were simply deleted. */
    private static void finishDeletion(SegmentFiles files, List<String> names, long firstKept)
            throws IOException {
        List<Segment> removed = names.stream().map(name -> OffsetFileName.offsetIn(name, SegmentFiles.LOG))
                .filter(base -> base != OffsetFileName.NONE && base < firstKept).sorted()
                .map(base -> new Segment(files, base, 0)).toList();
        new SegmentDeletion(files, removed, firstKept).mark();
    }

    /** Deletes files that no longer belong to the log; returns false if a compaction was interrupted. */
    private static boolean deleteLeftovers(SegmentFiles files, SegmentList segments) throws IOException {
        Disk disk = files.environment().disk();
        Path directory = files.directory();
        List<String> names = disk.names(directory);
        if (SegmentSwap.recover(disk, directory, names))
            return false;
        finishDeletion(files, names, segments.first().baseOffset());
        Set<Long> bases = new HashSet<>();
        for (int i = 0; i < segments.count(); i++) bases.add(segments.get(i).baseOffset());
        for (String name : disk.names(directory)) {
            if (SegmentFiles.isLeftover(name, bases))
                disk.delete(directory.resolve(name));
        }
        return true;
    }
}
