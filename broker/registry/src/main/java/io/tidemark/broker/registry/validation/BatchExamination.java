package io.tidemark.broker.registry.validation;

import io.tidemark.broker.produce.BatchValidation.Invalid;
import io.tidemark.broker.produce.BatchValidation.InvalidRecord;
import io.tidemark.broker.produce.RecordChecks;
import io.tidemark.broker.produce.SchemaValidation;
import io.tidemark.broker.registry.validation.FieldExamination.Objection;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.protocol.Errors;

/** Reads a well-formed batch, and collects the reasons against its records. Owned by a thread of the pool. */
final class BatchExamination {
    private static final int MAX_REASON_CHARS = 700;

    /** @param dependsOnImage whether a newer image might give another outcome */
    record Outcome(Optional<Invalid> refusal, boolean dependsOnImage) {}

    private final Map<RecordSide, FieldExamination> sides;
    private final int maxFieldBytes;
    private final BooleanSupplier isOverdue;
    private final List<InvalidRecord> invalid = new ArrayList<>();
    private boolean dependsOnImage;

    /** @param sides those that are validated */
    BatchExamination(Map<RecordSide, FieldExamination> sides, int maxFieldBytes, BooleanSupplier isOverdue) {
        this.sides = sides;
        this.maxFieldBytes = maxFieldBytes;
        this.isOverdue = isOverdue;
    }

    Outcome examine(ByteBuffer bytes) {
        RecordBatch batch = new RecordBatch().wrap(bytes, bytes.position());
        try (RecordInput in = new RecordInput(batch)) {
            for (int i = 0; i < batch.recordCount()
                    && invalid.size() < RecordChecks.MAX_INVALID_RECORDS; i++) {
                if (isOverdue.getAsBoolean())
                    return new Outcome(
                            Optional.of(new Invalid(SchemaValidation.RETRY, "Schema validation timed out.")),
                            false);
                examine(i, SerializedField.readRecord(in, maxFieldBytes));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        // Some clients show only the batch's message.
        return new Outcome(invalid.stream().findFirst().map(first -> new Invalid(Errors.INVALID_RECORD,
                "Record " + first.index() + " of the batch failed schema validation. " + first.why(),
                List.copyOf(invalid))), dependsOnImage);
    }

    /** A record gets one reason at most, since clients keep them by index. */
    private void examine(int index, Map<RecordSide, SerializedField> fields) {
        for (Map.Entry<RecordSide, FieldExamination> side : sides.entrySet()) {
            Objection objection = Optional.ofNullable(fields.get(side.getKey()))
                    .flatMap(side.getValue()::examine)
                    .orElse(null);
            if (objection != null) {
                invalid.add(new InvalidRecord(index, Errors.INVALID_RECORD, shortened(objection.why())));
                dependsOnImage |= objection.dependsOnImage();
                return;
            }
        }
    }

    private static String shortened(String why) {
        return why.length() <= MAX_REASON_CHARS ? why : why.substring(0, MAX_REASON_CHARS) + "...";
    }
}
