package io.tidemark.controller.decision;

import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.RequestReceipt;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a decision.
 *
 * @param records the records to commit as a whole before the response is sent; none for a query or a refusal
 * @param response the response to the request
 * @param receipt is committed with the records; null if the request is never repeated
 * @param <R> the type of the response
 */
public record ControllerResult<R>(List<MetadataRecord> records, R response,
        @Nullable RequestReceipt receipt) {
    public ControllerResult {
        records = List.copyOf(records);
    }

    public ControllerResult(List<MetadataRecord> records, R response) {
        this(records, response, null);
    }

    /** Returns a result without records. */
    public static <R> ControllerResult<R> withoutRecords(R response) {
        return new ControllerResult<>(List.of(), response);
    }
}
