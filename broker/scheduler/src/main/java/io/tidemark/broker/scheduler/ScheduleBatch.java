package io.tidemark.broker.scheduler;

import io.tidemark.broker.produce.BatchValidation.Invalid;
import io.tidemark.broker.produce.BatchValidation.InvalidRecord;
import io.tidemark.broker.produce.RecordChecks;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A producer's batch for a topic with schedules, which must be well-formed and unchanged while this is in use. */
record ScheduleBatch(TopicIdPartition partition, ByteBuffer bytes) {
    /** Sees the records of a batch. */
    @FunctionalInterface
    interface ScheduleCheck {
        /** Returns why a record is refused; otherwise null. */
        @Nullable
        String objection(int index, ScheduleRecord record) throws Schedule.MalformedSchedule;
    }

    /** Applies a check to the records, and returns the refusal of the batch if any of them fails. */
    Optional<Invalid> check(ScheduleCheck check) {
        RecordBatch batch = new RecordBatch().wrap(bytes, bytes.position());
        // The log would clear the flag, and delays would then count from timestamps that were not checked.
        if (batch.isLogAppendTime())
            return Optional.of(new Invalid(Errors.INVALID_TIMESTAMP,
                    "A producer must not set the timestamp type LogAppendTime."));
        List<InvalidRecord> invalid = new ArrayList<>();
        try (RecordInput in = new RecordInput(batch)) {
            for (int i = 0; i < batch.recordCount()
                    && invalid.size() < RecordChecks.MAX_INVALID_RECORDS; i++) {
                ScheduleRecord.next(batch, in);
                if (in.position() + in.remaining() > ScheduleRecord.MAX_BYTES)
                    return Optional.of(
                            new Invalid(Errors.MESSAGE_TOO_LARGE, "Without compression, a batch of schedules"
                                    + " may have at most " + ScheduleRecord.MAX_BYTES + " bytes."));
                String why = objection(check, i, ScheduleRecord.read(batch, in));
                if (why != null)
                    invalid.add(new InvalidRecord(i, Errors.INVALID_RECORD, why));
            }
        } catch (IOException e) {
            return Optional.of(
                    new Invalid(Errors.INVALID_RECORD, "Failed to read the batch: " + e.getMessage() + "."));
        }
        return refusal(invalid);
    }

    private static @Nullable String objection(ScheduleCheck check, int index,
            @Nullable ScheduleRecord record) {
        try {
            return record == null ? "A schedule needs a key, which is its id."
                    : check.objection(index, record);
        } catch (Schedule.MalformedSchedule e) {
            return e.why();
        }
    }

    /** Some clients show only the batch's message, so it repeats that of the first record. */
    static Optional<Invalid> refusal(List<InvalidRecord> invalid) {
        return invalid.stream().findFirst().map(first -> new Invalid(Errors.INVALID_RECORD,
                "Record " + first.index() + " of the batch was refused. " + first.why(),
                List.copyOf(invalid)));
    }
}
