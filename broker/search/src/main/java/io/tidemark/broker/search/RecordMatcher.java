package io.tidemark.broker.search;

import io.tidemark.broker.registry.validation.ValueSchemas;
import io.tidemark.common.schema.SchemaIdFormat;
import io.tidemark.common.status.KeyBloomFilter;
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

    private static final byte[] KEY_SCHEMA = SchemaIdFormat.KEY_HEADER.getBytes(StandardCharsets.UTF_8);
    private static final byte[] VALUE_SCHEMA = SchemaIdFormat.VALUE_HEADER.getBytes(StandardCharsets.UTF_8);

    private final @Nullable SoughtText key;
    private final @Nullable BytePattern headerName;
    private final @Nullable SoughtText headerValue;
    private final @Nullable SoughtText text;
    private final @Nullable JsonField field;
    private final ValueSchemas.JsonDecoder decoder;
    private final @Nullable KeyBloomFilter keys;
    private boolean decodes;

    RecordMatcher(ScanFilter filter, ValueSchemas.JsonDecoder decoder) {
        this.decoder = decoder;
        keys = filter.getKeyBloomFilter().isEmpty() ? null : KeyBloomFilter.parse(filter.getKeyBloomFilter());
        boolean ignoresCase = filter.getIgnoreCase();
        key = filter.hasKey() ? new SoughtText(filter.getKey(), ignoresCase && !filter.getKeyIsBinary())
                : null;
        headerName = filter.hasHeader() ? BytePattern.of(filter.getHeader().getName(), ignoresCase) : null;
        headerValue = filter.getHeader().hasValue()
                ? new SoughtText(filter.getHeader().getValue(), ignoresCase) : null;
        text = filter.getText().isEmpty() ? null
                : new SoughtText(filter.getText(), ignoresCase && !filter.getTextIsBinary());
        field = filter.getFieldPathCount() == 0 ? null
                : new JsonField(filter.getFieldPathList(), filter.getFieldValue(), ignoresCase);
        decodes = field != null;
    }

    /** Whether a single record may take long. */
    boolean decodes() {
        return decodes;
    }

    /** Why a record was {@code UNDECODABLE}. */
    String undecodableReason() {
        return field != null ? "the value is not JSON, and no schema decodes it"
                : "the key or the value names a schema, but cannot be decoded";
    }

    FilterResult test(BatchCursor record) {
        if (keys != null && (record.key().length() < 0 || !keys.mayContain(record.key().buffer())))
            return FilterResult.MISMATCH;
        try {
            return (headerName == null || hasHeader(record, headerName))
                    && (key == null || hasKey(record, key)) && (text == null || hasText(record, text))
                    && (field == null
                            || field.isIn(decoder.toJson(schemaHeader(record, record.value(), VALUE_SCHEMA),
                                    record.value().buffer()))) ? FilterResult.MATCH : FilterResult.MISMATCH;
        } catch (IOException _) {
            return FilterResult.UNDECODABLE;
        }
    }

    private boolean hasHeader(BatchCursor record, BytePattern name) {
        for (int i = 0; i < record.headerCount(); i++) {
            if (name.isAllOf(record.headerName(i))
                    && (headerValue == null || headerValue.isAllOf(record.headerValue(i))))
                return true;
        }
        return false;
    }

    private static int lastHeader(BatchCursor record, byte[] name) {
        int index = record.headerCount() - 1;
        while (index >= 0 && !record.headerName(index).is(name))
            index--;
        return index;
    }

    private boolean hasKey(BatchCursor record, SoughtText wanted) throws IOException {
        if (wanted.isAllOf(record.key()))
            return true;
        String decoded = wanted.isReadable() ? decode(record, record.key(), KEY_SCHEMA) : null;
        return decoded != null && wanted.equalsJson(decoded);
    }

    private boolean hasText(BatchCursor record, SoughtText wanted) throws IOException {
        for (int i = 0; i < record.headerCount(); i++) {
            if (wanted.isIn(record.headerValue(i)))
                return true;
        }
        return wanted.isIn(record.key()) || wanted.isIn(record.value())
                || (wanted.isReadable() && hasDecodedText(record, wanted));
    }

    /** A match in one part counts even if the other cannot be decoded. */
    private boolean hasDecodedText(BatchCursor record, SoughtText wanted) throws IOException {
        try {
            if (isIn(decode(record, record.value(), VALUE_SCHEMA), wanted))
                return true;
        } catch (IOException e) {
            if (isIn(decode(record, record.key(), KEY_SCHEMA), wanted))
                return true;
            throw e;
        }
        return isIn(decode(record, record.key(), KEY_SCHEMA), wanted);
    }

    private static boolean isIn(@Nullable String decoded, SoughtText wanted) {
        return decoded != null && wanted.isIn(FieldSlice.of(decoded));
    }

    /** Returns null, at little cost, for a part without a schema. */
    private @Nullable String decode(BatchCursor record, FieldSlice part, byte[] headerOfSchema)
            throws IOException {
        ByteBuffer header = schemaHeader(record, part, headerOfSchema);
        if (header == null && !part.startsWith(SchemaIdFormat.ID_MAGIC))
            return null;
        decodes = true;
        return decoder.toShownText(header, part.buffer());
    }

    private static @Nullable ByteBuffer schemaHeader(BatchCursor record, FieldSlice part, byte[] name) {
        int index = part.length() < 0 ? -1 : lastHeader(record, name);
        return index < 0 ? null : record.headerValue(index).buffer();
    }
}
