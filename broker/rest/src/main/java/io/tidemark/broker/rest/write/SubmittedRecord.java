package io.tidemark.broker.rest.write;

import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.schema.SchemaAccess;
import io.tidemark.broker.rest.schema.SchemaQuery;
import io.tidemark.broker.rest.schema.UsableSchema;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * A record as a request has it.
 *
 * @param partition {@link #ANY_PARTITION} if the key decides
 * @param timestampMs {@link RecordBatch#NO_TIMESTAMP} for the current time
 */
record SubmittedRecord(int partition, long timestampMs, @Nullable SubmittedField key,
        @Nullable SubmittedField value, List<Header> headers) {
    static final int ANY_PARTITION = -1;
    static final int MAX_PER_REQUEST = 10_000;

    /** Returns the schemas that some records need. */
    static Set<SchemaQuery> schemasOf(List<SubmittedRecord> records) {
        Set<SchemaQuery> queries = new LinkedHashSet<>();
        for (SubmittedRecord each : records) {
            addSchema(each.key, queries);
            addSchema(each.value, queries);
        }
        if (queries.size() > SchemaAccess.MAX_SCHEMAS_PER_CALL)
            throw RestError.tooLarge(
                    "A request may name at most " + SchemaAccess.MAX_SCHEMAS_PER_CALL + " schemas.");
        return queries;
    }

    private static void addSchema(@Nullable SubmittedField field, Set<SchemaQuery> queries) {
        if (field != null && field.encoding() instanceof FieldEncoding.BySchema(SchemaQuery query, _))
            queries.add(query);
    }

    /** @param index its place in the request, for errors */
    OutgoingRecord encode(int index, Map<SchemaQuery, UsableSchema> schemas, long wallMs) {
        return new OutgoingRecord(partition, timestampMs == RecordBatch.NO_TIMESTAMP ? wallMs : timestampMs,
                encode(key, true, index, schemas), encode(value, false, index, schemas),
                headers.toArray(Header[]::new));
    }

    private static @Nullable ByteBuffer encode(@Nullable SubmittedField field, boolean isKey, int index,
            Map<SchemaQuery, UsableSchema> schemas) {
        try {
            return field == null ? null
                    : isKey ? field.encoding().encodeKey(field.data(), schemas)
                            : field.encoding().encode(field.data(), schemas);
        } catch (RestError e) {
            throw e.at("The " + (isKey ? "key" : "value") + " of record " + index);
        }
    }
}
