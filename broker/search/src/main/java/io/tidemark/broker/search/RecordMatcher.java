package io.tidemark.broker.search;

import io.netty.buffer.search.AbstractSearchProcessorFactory;
import io.netty.buffer.search.SearchProcessor;
import io.tidemark.broker.registry.validation.ValueSchemas;
import io.tidemark.common.schema.SchemaIdFormat;
import io.tidemark.common.status.ScanFilter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Applies a filter, its cheapest conditions first. Each takes time in proportion to the record, whatever the filter is. */
final class RecordMatcher {
    enum FilterResult {
        MATCH, MISMATCH, UNDECODABLE
    }

    private static final byte[] SCHEMA_HEADER = SchemaIdFormat.VALUE_HEADER.getBytes(StandardCharsets.UTF_8);

    private final byte @Nullable [] key;
    private final byte @Nullable [] headerName;
    private final byte @Nullable [] headerValue;
    private final @Nullable SearchProcessor text;
    private final @Nullable JsonField field;
    private final ValueSchemas.JsonDecoder decoder;

    RecordMatcher(ScanFilter filter, ValueSchemas.JsonDecoder decoder) {
        this.decoder = decoder;
        key = filter.hasKey() ? filter.getKey().toByteArray() : null;
        headerName = filter.hasHeader() ? filter.getHeader().getName().toByteArray() : null;
        headerValue = filter.getHeader().hasValue() ? filter.getHeader().getValue().toByteArray() : null;
        text = filter.getText().isEmpty() ? null : AbstractSearchProcessorFactory
                .newKmpSearchProcessorFactory(filter.getText().toByteArray()).newSearchProcessor();
        field = filter.getFieldPathCount() == 0 ? null
                : new JsonField(filter.getFieldPathList(), filter.getFieldValue());
    }

    /** Whether a single record may take long. */
    boolean decodes() {
        return field != null;
    }

    FilterResult test(BatchCursor record) {
        if ((key != null && !record.key().is(key))
                || (headerName != null && lastHeader(record, headerName, headerValue) < 0)
                || (text != null && !hasText(record, text)))
            return FilterResult.MISMATCH;
        try {
            return field == null || field.isIn(json(record)) ? FilterResult.MATCH : FilterResult.MISMATCH;
        } catch (IOException _) {
            return FilterResult.UNDECODABLE;
        }
    }

    private static int lastHeader(BatchCursor record, byte[] name, byte @Nullable [] value) {
        int index = record.headerCount() - 1;
        while (index >= 0 && !(record.headerName(index).is(name)
                && (value == null || record.headerValue(index).is(value))))
            index--;
        return index;
    }

    private static boolean hasText(BatchCursor record, SearchProcessor wanted) {
        for (int i = 0; i < record.headerCount(); i++) {
            if (record.headerValue(i).contains(wanted))
                return true;
        }
        return record.key().contains(wanted) || record.value().contains(wanted);
    }

    private ByteBuffer json(BatchCursor record) throws IOException {
        int header = record.value().length() < 0 ? -1 : lastHeader(record, SCHEMA_HEADER, null);
        return decoder.toJson(header < 0 ? null : record.headerValue(header).buffer(),
                record.value().buffer());
    }
}
