package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.history.OperationStep;
import java.util.ArrayList;
import java.util.List;

/**
 * The records of a history, in no particular order: about 40 bytes for each. A record that was seen at two offsets, or
 * in two partitions, has an entry for each.
 */
final class RecordTable {
    /** Stands for an operation or a record that does not exist. */
    static final int NONE = SparseIndex.NONE;

    /** Some client has read the record. */
    static final int READ = 1;

    /** A client that reads only what is committed has read the record, and not in the transaction that has sent it. */
    static final int READ_AS_COMMITTED = 2;

    /** The record has another entry, which was seen earlier. */
    static final int COPY = 4;

    /** The record was read at another place, for which it has another entry. */
    static final int READ_ELSEWHERE = 8;

    /** The record was read in a partition to which it was not sent. */
    static final int MISPLACED = 16;

    /** The record has a lower offset than one that its transaction had sent to the partition before. */
    static final int OUT_OF_ORDER = 32;
    /** A later record of a compacted partition has the same key, so compaction may have removed this one. */
    static final int SUPERSEDED = 64;

    private final LongColumn values = new LongColumn();
    private final LongColumn offsets = new LongColumn();
    private final IntColumn partitions = new IntColumn();
    private final IntColumn senders = new IntColumn();
    private final IntColumn firstReaders = new IntColumn();
    private final IntColumn flags = new IntColumn();
    private final SparseIndex byValue = new SparseIndex();
    private final List<SparseIndex> byOffset = new ArrayList<>();

    /** Two records at one offset, as pairs. */
    private final IntColumn conflicts = new IntColumn();

    int size() {
        return values.size();
    }

    long value(int id) {
        return values.get(id);
    }

    long offset(int id) {
        return offsets.get(id);
    }

    int partition(int id) {
        return partitions.get(id);
    }

    /** The operation that has sent the record, or {@link #NONE}. */
    int sender(int id) {
        return senders.get(first(id));
    }

    /** Returns the entry of the same record that was seen first. */
    int first(int id) {
        return is(id, COPY) ? byValue.get(values.get(id)) : id;
    }

    /** The first operation that has read the record, or {@link #NONE}. */
    int firstReader(int id) {
        return firstReaders.get(id);
    }

    boolean is(int id, int flag) {
        return (flags.get(id) & flag) != 0;
    }

    void mark(int id, int flag) {
        int before = flags.get(id);
        if ((before & flag) != flag)
            flags.set(id, before | flag);
    }

    IntColumn conflicts() {
        return conflicts;
    }

    /** Returns the records of a partition by offset. Of two records at one offset it has the one that was read. */
    SparseIndex byOffset(int partition) {
        while (byOffset.size() <= partition)
            byOffset.add(new SparseIndex());
        return byOffset.get(partition);
    }

    /** Adds a record that was sent. Returns {@link #NONE} if a record of this number was sent before. */
    int sent(long value, int partition, long offset, int operation) {
        int id = byValue.get(value);
        if (id == NONE)
            id = add(value, partition);
        else if (senders.get(id) != NONE)
            return NONE;
        else if (partitions.get(id) != partition)
            mark(id, MISPLACED);
        senders.set(id, operation);
        if (offset == OperationStep.UNKNOWN_OFFSET)
            return id;
        int known = byOffset(partition).get(offset);
        return known != NONE && values.get(known) == value ? known : place(id, partition, offset, false);
    }

    /** Adds a record that was read, and returns its entry for this place. */
    int read(long value, int partition, long offset, int operation) {
        int id = byOffset(partition).get(offset);
        if (id == NONE || values.get(id) != value) {
            int first = value < 0 ? NONE : byValue.get(value);
            id = place(first == NONE ? add(value, partition) : first, partition, offset, true);
        }
        mark(id, READ);
        if (is(id, COPY))
            mark(first(id), READ_ELSEWHERE);
        if (firstReaders.get(id) == NONE)
            firstReaders.set(id, operation);
        return id;
    }

    /** Notes where a record was seen. Returns its entry for this place. */
    private int place(int first, int partition, long offset, boolean isRead) {
        SparseIndex index = byOffset(partition);
        int other = index.get(offset);
        boolean isHere = partitions.get(first) == partition && offsets.get(first) == offset;
        int id = isHere ? first : addPlace(first, partition, offset, isRead);
        boolean isForeign = values.get(id) < 0 || (other != NONE && values.get(other) < 0);
        if (!isHere && other != NONE && !isForeign) {
            conflicts.add(other);
            conflicts.add(id);
        }
        if (other == NONE || (isRead && (!is(other, READ) || values.get(other) < 0)))
            index.put(offset, id);
        return id;
    }

    private int addPlace(int first, int partition, long offset, boolean isRead) {
        int id = first;
        if (partitions.get(first) != partition || offsets.get(first) != OperationStep.UNKNOWN_OFFSET) {
            id = add(values.get(first), partition);
            mark(id, partitions.get(first) != partition && isRead ? COPY | MISPLACED : COPY);
        }
        offsets.set(id, offset);
        return id;
    }

    private int add(long value, int partition) {
        int id = values.size();
        values.add(value);
        offsets.add(OperationStep.UNKNOWN_OFFSET);
        partitions.add(partition);
        senders.add(NONE);
        firstReaders.add(NONE);
        flags.add(0);
        if (value >= 0 && byValue.get(value) == NONE)
            byValue.put(value, id);
        return id;
    }
}
