package io.tidemark.broker.scheduler;

import io.tidemark.replication.producer.TransactionMarker;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a record of the log means for the {@link ScheduleIndex}. */
sealed interface LogChange {
    /** The producer id of a record outside a transaction. */
    long NO_TRANSACTION = -1;
    /** The time of a tombstone. */
    long NEVER = -1;

    /**
     * A schedule, or with {@link #NEVER} a tombstone.
     *
     * @param target null for a tombstone or a malformed record
     */
    record KeyWritten(ScheduleId id, long offset, long dueMs, @Nullable String target,
            long producerId) implements LogChange {}

    record TransactionEnded(long producerId, boolean isCommitted) implements LogChange {}

    /** Adds the changes of a batch, from an offset on. Called on an I/O thread. */
    static void parse(RecordBatch batch, long from, List<LogChange> changes) throws IOException {
        if (batch.isControl()) {
            TransactionMarker marker = TransactionMarker.read(batch);
            if (marker != null)
                changes.add(new TransactionEnded(batch.producerId(), !marker.isAbort()));
            return;
        }
        long producerId = batch.isTransactional() ? batch.producerId() : NO_TRANSACTION;
        try (RecordInput in = new RecordInput(batch)) {
            while (ScheduleRecord.advance(in)) {
                ScheduleRecord record = ScheduleRecord.read(in);
                if (record != null && record.offset() >= from)
                    changes.add(written(record, producerId));
            }
        }
    }

    /** A malformed record, which only an earlier release can have accepted, is due at once, and is then reported. */
    private static KeyWritten written(ScheduleRecord record, long producerId) {
        ScheduleId id = ScheduleId.of(record.key());
        if (record.isTombstone())
            return new KeyWritten(id, record.offset(), NEVER, null, producerId);
        try {
            Schedule schedule = Schedule.of(record);
            // All schedules of a target share one copy of its name.
            return new KeyWritten(id, record.offset(), schedule.dueMs(), schedule.topic().intern(),
                    producerId);
        } catch (Schedule.MalformedSchedule e) {
            return new KeyWritten(id, record.offset(), 0, null, producerId);
        }
    }
}
