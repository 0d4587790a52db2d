package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.history.OperationStep.ReadRecordValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The log of a partition as it has to be: what is written stays, and readers see it in order. */
final class FaultlessLog {
    /** Stands at a place in the log that no reader sees, such as the marker that ends a transaction. */
    static final long MARKER = Long.MIN_VALUE;

    /** A transaction on the side of the server. */
    static final class OpenTransaction {
        private boolean isOpen = true;
        private boolean isAborted;

        /** Ends the transaction, and writes its markers. */
        void end(boolean isCommitted, List<FaultlessLog> partitions) {
            isOpen = false;
            isAborted = !isCommitted;
            for (FaultlessLog each : partitions)
                each.append(MARKER, null);
        }
    }

    private record Entry(long value, @Nullable OpenTransaction transaction) {
        boolean isVisible(boolean isReadCommitted) {
            return value != MARKER && !(isReadCommitted && transaction != null && transaction.isAborted);
        }
    }

    /** Records that were read, and the offset at which the reader goes on. */
    record Read(List<ReadRecordValue> records, long next) {}

    private final List<Entry> entries = new ArrayList<>();
    private int lastStableOffset;

    /** Writes a record and returns its offset. */
    long append(long value, @Nullable OpenTransaction transaction) {
        entries.add(new Entry(value, transaction));
        return entries.size() - 1L;
    }

    long end() {
        return entries.size();
    }

    /** Removes a record, as a server must never do. */
    void erase(long offset) {
        entries.set((int) offset, new Entry(MARKER, null));
    }

    /** Aborts a record, whatever its transaction does. */
    void abort(long offset) {
        OpenTransaction aborted = new OpenTransaction();
        aborted.end(false, List.of());
        entries.set((int) offset, new Entry(entries.get((int) offset).value, aborted));
    }

    Read read(long from, int most, boolean isReadCommitted) {
        List<ReadRecordValue> records = new ArrayList<>();
        long end = isReadCommitted ? lastStableOffset() : end();
        long offset = from;
        for (; offset < end && records.size() < most; offset++) {
            Entry entry = entries.get((int) offset);
            if (entry.isVisible(isReadCommitted))
                records.add(new ReadRecordValue(offset, entry.value));
        }
        return new Read(records, offset);
    }

    private int lastStableOffset() {
        while (lastStableOffset < entries.size()) {
            OpenTransaction transaction = entries.get(lastStableOffset).transaction;
            if (transaction != null && transaction.isOpen)
                break;
            lastStableOffset++;
        }
        return lastStableOffset;
    }
}
