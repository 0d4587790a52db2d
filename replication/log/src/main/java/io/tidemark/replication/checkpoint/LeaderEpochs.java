package io.tidemark.replication.checkpoint;

import io.tidemark.common.id.OffsetAndEpoch;
import io.tidemark.common.port.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * The leader epoch of each offset of a log: ascending epochs with ascending start offsets, where each epoch ends at the
 * start of the next one (KIP-101, KIP-279, KIP-320). Followers use it to truncate records that the current leader does
 * not have.
 *
 * <p>Where compaction has removed records between two epochs, the later one starts at the first missing offset.
 * Otherwise a follower with uncommitted records of the earlier epoch there would keep them. One with committed records
 * there fetches them again, as far as they still exist.
 *
 * <p>Stored in the file {@code leader-epoch-checkpoint} of the partition's directory, in Kafka's text format: the line
 * {@code 0}, the number of entries, and {@code EPOCH START_OFFSET} lines. The file may be behind the log after a crash;
 * recovery assigns the epochs of the batches that it scans again. Owned by the partition's shard; call {@link #encode}
 * there, and write the text on a thread that may block.
 */
public final class LeaderEpochs {
    public static final String FILE_NAME = "leader-epoch-checkpoint";

    /** The largest file that is read: enough for half a million leader changes. */
    static final int MAX_FILE_BYTES = 16 << 20;

    /** The size in bytes of an entry in {@link #writeTo}. */
    public static final int ENTRY_BYTES = 4 + 8;

    private static final int[] NO_EPOCHS = {};
    private static final long[] NO_OFFSETS = {};

    private int[] epochs = NO_EPOCHS;
    private long[] startOffsets = NO_OFFSETS;
    private int size;
    private boolean dirty;

    /**
     * Assigns {@code epoch} to the records from {@code startOffset} on. Does nothing if it is the latest epoch already.
     * Removes entries that start there or later, since they had no records.
     *
     * @throws LeaderEpochOutOfOrderException if the log has a later epoch
     */
    public void assign(int epoch, long startOffset) {
        if (epoch < 0 || startOffset < 0)
            throw new IllegalArgumentException("leader epoch " + epoch + " at offset " + startOffset);
        if (size > 0) {
            int latest = epochs[size - 1];
            if (epoch == latest)
                return;
            if (epoch < latest)
                throw new LeaderEpochOutOfOrderException(epoch, startOffset, latest);
        }
        while (size > 0 && startOffsets[size - 1] >= startOffset)
            size--;
        add(epoch, startOffset);
        dirty = true;
    }

    /** The latest epoch; {@link OffsetAndEpoch#NO_EPOCH} if there is none. */
    public int latestEpoch() {
        return size == 0 ? OffsetAndEpoch.NO_EPOCH : epochs[size - 1];
    }

    /** The epoch of an offset; {@link OffsetAndEpoch#NO_EPOCH} if it has none. */
    public int epochFor(long offset) {
        int at = lastStartingAtOrBefore(offset);
        return at < 0 ? OffsetAndEpoch.NO_EPOCH : epochs[at];
    }

    /**
     * Returns the end of the largest epoch that is not larger than {@code requestedEpoch}. For the latest epoch that is
     * the log end offset. An epoch before the first known one ends where that one starts, since its records are no
     * longer in the log.
     */
    public EpochEndOffset endOffsetFor(int requestedEpoch, long logEndOffset) {
        if (size == 0 || requestedEpoch == OffsetAndEpoch.NO_EPOCH || requestedEpoch > epochs[size - 1])
            return EpochEndOffset.UNDEFINED;
        if (requestedEpoch == epochs[size - 1])
            return new EpochEndOffset(requestedEpoch, logEndOffset);
        int found = Arrays.binarySearch(epochs, 0, size, requestedEpoch);
        int floor = found >= 0 ? found : -found - 2;
        int epoch = floor < 0 ? requestedEpoch : epochs[floor];
        return new EpochEndOffset(epoch, startOffsets[floor + 1]);
    }

    /** Removes the epochs that start at {@code endOffset} or later, after the log was truncated there. */
    public void truncateFromEnd(long endOffset) {
        int kept = size;
        while (kept > 0 && startOffsets[kept - 1] >= endOffset)
            kept--;
        dirty |= kept < size;
        size = kept;
    }

    /**
     * Removes the epochs that end at or before {@code startOffset}, the new log start offset. The epoch that covers it
     * stays and starts there.
     */
    public void truncateFromStart(long startOffset) {
        int covering = lastStartingAtOrBefore(startOffset);
        if (covering < 0 || (covering == 0 && startOffsets[0] == startOffset))
            return;
        epochs = Arrays.copyOfRange(epochs, covering, size);
        startOffsets = Arrays.copyOfRange(startOffsets, covering, size);
        size -= covering;
        startOffsets[0] = startOffset;
        dirty = true;
    }

    /**
     * As {@link #assign}, for a batch that was read from the log; ignores one without an epoch or with an earlier one.
     */
    public void assignIfLater(int epoch, long startOffset) {
        if (epoch > latestEpoch())
            assign(epoch, startOffset);
    }

    /** Inserts the entries of {@code earlier} before these; ignores its epochs that are not earlier. */
    public void prepend(LeaderEpochs earlier) {
        LeaderEpochs all = new LeaderEpochs();
        for (int i = 0; i < earlier.size; i++)
            all.add(earlier.epochs[i], earlier.startOffsets[i]);
        for (int i = 0; i < size; i++)
            all.assignIfLater(epochs[i], startOffsets[i]);
        epochs = all.epochs;
        startOffsets = all.startOffsets;
        size = all.size;
        dirty = true;
    }

    /** Replaces all entries by those of {@code others}. */
    public void copyFrom(LeaderEpochs others) {
        epochs = Arrays.copyOf(others.epochs, others.size);
        startOffsets = Arrays.copyOf(others.startOffsets, others.size);
        size = others.size;
        dirty = true;
    }

    public LeaderEpochs copy() {
        LeaderEpochs copy = new LeaderEpochs();
        copy.copyFrom(this);
        return copy;
    }

    /** Removes all entries. */
    public void clear() {
        dirty |= size > 0;
        size = 0;
        epochs = NO_EPOCHS;
        startOffsets = NO_OFFSETS;
    }

    public int size() {
        return size;
    }

    /** The entry {@code index}, from 0 to {@link #size} - 1: an epoch and its start offset. */
    public OffsetAndEpoch entry(int index) {
        if (index >= size)
            throw new IndexOutOfBoundsException(index);
        return new OffsetAndEpoch(startOffsets[index], epochs[index]);
    }

    /** Whether there are changes since the last {@link #encode} or {@link #write}. */
    public boolean isDirty() {
        return dirty;
    }

    /** Encodes the file's text and marks the epochs as not dirty: the caller must write it. */
    public String encode() {
        StringBuilder text = CheckpointText.begin(size);
        for (int i = 0; i < size; i++)
            text.append(epochs[i]).append(' ').append(startOffsets[i]).append('\n');
        dirty = false;
        return text.toString();
    }

    /** Writes the file into a partition's directory; returns when it is synced to disk. */
    public void write(Disk disk, Path directory) throws IOException {
        String text = encode();
        try {
            file(disk, directory).write(text);
        } catch (IOException e) {
            dirty = true;
            throw e;
        }
    }

    /** The leader epoch file of a partition's directory. */
    public static AtomicFile file(Disk disk, Path directory) {
        return new AtomicFile(disk, directory.resolve(FILE_NAME));
    }

    /** Reads the file of a partition's directory; returns no epochs if there is none. */
    public static LeaderEpochs read(Disk disk, Path directory) throws IOException, CorruptStateFileException {
        AtomicFile file = file(disk, directory);
        LeaderEpochs read = new LeaderEpochs();
        String text = file.readText(MAX_FILE_BYTES);
        if (text != null)
            CheckpointText.parse(file.path(), text, 2,
                    (line, fields) -> read.load(file.path(), line, fields));
        return read;
    }

    /** Writes the number of entries, and the entries. */
    public void writeTo(ByteBuffer into) {
        into.putInt(size);
        for (int i = 0; i < size; i++)
            into.putInt(epochs[i]).putLong(startOffsets[i]);
    }

    /**
     * Reads what {@link #writeTo} has written.
     *
     * @param isOnDisk whether the leader epoch file has the same content
     */
    public static LeaderEpochs read(ByteBuffer from, boolean isOnDisk) {
        LeaderEpochs read = new LeaderEpochs();
        int count = from.getInt();
        for (int i = 0; i < count; i++)
            read.add(from.getInt(), from.getLong());
        read.dirty = !isOnDisk;
        return read;
    }

    private void load(Path file, int line, String[] fields) throws CorruptStateFileException {
        int epoch = CheckpointText.smallNumber(file, line, fields[0], "leader epoch");
        long startOffset = CheckpointText.number(file, line, fields[1], "start offset");
        if (size > 0 && (epoch <= epochs[size - 1] || startOffset <= startOffsets[size - 1]))
            throw new CorruptStateFileException(file, line, "epoch " + epoch + " at offset " + startOffset
                    + " does not come after epoch " + epochs[size - 1] + " at offset "
                    + startOffsets[size - 1]);
        add(epoch, startOffset);
    }

    private int lastStartingAtOrBefore(long offset) {
        int found = Arrays.binarySearch(startOffsets, 0, size, offset);
        return found >= 0 ? found : -found - 2;
    }

    private void add(int epoch, long startOffset) {
        if (size == epochs.length) {
            int capacity = size == 0 ? 1 : 2 * size;
            epochs = Arrays.copyOf(epochs, capacity);
            startOffsets = Arrays.copyOf(startOffsets, capacity);
        }
        epochs[size] = epoch;
        startOffsets[size] = startOffset;
        size++;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("leader epochs");
        for (int i = 0; i < size; i++)
            text.append(' ').append(epochs[i]).append('@').append(startOffsets[i]);
        return text.toString();
    }
}
