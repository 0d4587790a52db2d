package io.tidemark.broker.scheduler;

import io.tidemark.broker.produce.BatchValidation;
import io.tidemark.broker.produce.BatchValidation.Invalid;
import io.tidemark.broker.produce.BatchValidation.InvalidRecord;
import io.tidemark.broker.produce.BatchValidation.Valid;
import io.tidemark.broker.produce.RecordChecks;
import io.tidemark.common.wire.ScheduleNote;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.utils.Utils;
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

    /** Sees the records of a batch that has passed its checks. */
    @FunctionalInterface
    interface ScheduleVisitor {
        void visit(ScheduleRecord record) throws Schedule.MalformedSchedule;
    }

    /** Visits the records of a batch whose headers have been checked. */
    void forEach(ScheduleVisitor visitor) {
        RecordBatch batch = new RecordBatch().wrap(bytes, bytes.position());
        try (RecordInput in = new RecordInput(batch)) {
            while (ScheduleRecord.advance(in))
                visitor.visit(Objects.requireNonNull(ScheduleRecord.read(in)));
        } catch (IOException | Schedule.MalformedSchedule e) {
            throw new IllegalStateException("a checked batch for " + partition + " is invalid", e);
        }
    }

    /**
     * Returns such a batch as the log stores it: each schedule has its due time, and the note of its writer.
     *
     * @param writer null if none is to be stored
     */
    BatchValidation toStored(@Nullable WriterIdentity writer, long arrivalMs, LogConfig.Acceptance log) {
        RecordBatch batch = new RecordBatch().wrap(bytes, bytes.position());
        String note = writer == null ? null : writer.toNote();
        long noteBytes = note == null ? 0 : Utils.utf8Length(note);
        if (noteBytes > ScheduleRecord.MAX_NOTE_BYTES
                || noteBytes * batch.recordCount() > ScheduleRecord.MAX_BYTES)
            return new Invalid(Errors.MESSAGE_TOO_LARGE,
                    "The batch has no room for the name of its writer in each schedule.");
        if (batch.hasProducerId() ? batch.producerEpoch() < 0 || batch.baseSequence() < 0
                : batch.isTransactional())
            return new Invalid(Errors.INVALID_RECORD,
                    "The batch lacks its producer's id, epoch or sequence number.");
        // A forwarded record has an old timestamp. One in the future still counts, unless the log replaces it.
        LongUnaryOperator delayStart = timestampMs -> log.logAppendTime() ? arrivalMs
                : Math.max(arrivalMs, timestampMs);
        return new Valid(FittedBatch.build(codec -> rebuilt(batch, codec, note, delayStart),
                Compression.of(CompressionType.forId(batch.codec())).build(), log.maxMessageBytes()));
    }

    private MemoryRecords rebuilt(RecordBatch batch, Compression codec, @Nullable String note,
            LongUnaryOperator delayStart) {
        MemoryRecordsBuilder builder = MemoryRecords.builder(ByteBuffer.allocate(batch.sizeInBytes()),
                RecordBatch.MAGIC, codec, TimestampType.CREATE_TIME, 0, RecordBatch.NO_TIMESTAMP,
                Math.max(RecordBatch.NO_PRODUCER_ID, batch.producerId()), batch.producerEpoch(),
                batch.baseSequence(), batch.isTransactional(), batch.leaderEpoch());
        forEach(record -> {
            List<Header> headers = record.isTombstone() ? record.headers()
                    : Schedule.of(record, delayStart.applyAsLong(record.timestampMs())).storedHeaders();
            builder.append(record.with(
                    note == null || record.isTombstone() ? headers
                            : ScheduleNote.WRITER.setIn(headers, note)));
        });
        return builder.build();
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
            for (int i = 0; invalid.size() < RecordChecks.MAX_INVALID_RECORDS
                    && ScheduleRecord.advance(in); i++) {
                if (in.position() + in.remaining() > ScheduleRecord.MAX_BYTES)
                    return Optional.of(
                            new Invalid(Errors.MESSAGE_TOO_LARGE, "Without compression, a batch of schedules"
                                    + " may have at most " + ScheduleRecord.MAX_BYTES + " bytes."));
                String why = objection(check, i, ScheduleRecord.read(in));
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
            if (record == null)
                return "A schedule needs a key, which is its id.";
            return record.headers().size() > ScheduleRecord.MAX_HEADERS ? Schedule.OVERSIZED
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
