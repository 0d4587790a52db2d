package io.tidemark.broker.search;

import static io.tidemark.broker.search.RecordCursor.KEY_SCHEMA;
import static io.tidemark.broker.search.RecordCursor.VALUE_SCHEMA;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tidemark.broker.registry.validation.ValueSchemas;
import io.tidemark.common.status.KeyBloomFilter;
import io.tidemark.common.status.ScanFilter;
import io.tidemark.common.text.SharedJson;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies a filter, its cheapest conditions first. Each takes time in proportion to the record, whatever the filter is. */
final class RecordMatcher {
    enum FilterResult {
        MATCH, MISMATCH, UNDECODABLE
    }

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
        key = filter.hasKey() ? new SoughtText(filter.getKey(), filter.getKeyIsBinary(), ignoresCase) : null;
        headerName = filter.hasHeader() ? BytePattern.of(filter.getHeader().getName(), ignoresCase) : null;
        headerValue = filter.getHeader().hasValue()
                ? new SoughtText(filter.getHeader().getValue(), false, ignoresCase) : null;
        text = filter.getText().isEmpty() ? null
                : new SoughtText(filter.getText(), filter.getTextIsBinary(), ignoresCase);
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

    FilterResult test(RecordCursor record) {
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

    private boolean hasHeader(RecordCursor record, BytePattern name) {
        for (int i = 0; i < record.headerCount(); i++) {
            if (name.isAllOf(record.headerName(i))
                    && (headerValue == null || headerValue.isAllOf(record.headerValue(i))))
                return true;
        }
        return false;
    }

    private boolean hasKey(RecordCursor record, SoughtText wanted) throws IOException {
        if (wanted.isAllOf(record.key()))
            return true;
        String decoded = wanted.isReadable() ? decode(record, record.key(), KEY_SCHEMA) : null;
        return decoded != null && wanted.equalsJson(decoded);
    }

    private boolean hasText(RecordCursor record, SoughtText wanted) throws IOException {
        for (int i = 0; i < record.headerCount(); i++) {
            if (wanted.isIn(record.headerValue(i)))
                return true;
        }
        return wanted.isIn(record.key()) || wanted.isIn(record.value())
                || (wanted.isReadable() && hasDecodedText(record, wanted));
    }

    /** A match in one part counts even if the other cannot be decoded. */
    private boolean hasDecodedText(RecordCursor record, SoughtText wanted) throws IOException {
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
    private @Nullable String decode(RecordCursor record, FieldSlice part, byte[] headerOfSchema)
            throws IOException {
        if (!record.namesSchema(part, headerOfSchema))
            return null;
        decodes = true;
        return decoder.toShownText(schemaHeader(record, part, headerOfSchema), part.buffer());
    }

    private static @Nullable ByteBuffer schemaHeader(RecordCursor record, FieldSlice part, byte[] name) {
        int index = part.length() < 0 ? -1 : record.lastHeader(name);
        return index < 0 ? null : record.headerValue(index).buffer();
    }

    /** The condition that a field equals a text or a number. Where the path meets an array, any element may meet it. */
    private static final class JsonField {
        private static final Pattern NUMBER = Pattern
                .compile("-?\\d{1,100}(\\.\\d{1,100})?([eE][+-]?\\d{1,3})?");

        private final UnaryOperator<String> spelling;
        private final List<String> path;
        /** The value as it was typed, without its escapes, and also without the quotes that it is shown in. */
        private final List<String> texts;
        private final @Nullable BigDecimal number;

        JsonField(List<String> path, String text, boolean ignoresCase) {
            spelling = SoughtText.spelling(ignoresCase);
            this.path = path.stream().map(spelling).toList();
            String unquoted = SoughtText.unquoted(text);
            texts = Stream.of(text, SoughtText.asJsonString(text), unquoted).map(spelling).distinct()
                    .toList();
            number = NUMBER.matcher(unquoted).matches() ? new BigDecimal(unquoted) : null;
        }

        /** Returns whether a document meets the condition; throws if it is not JSON. */
        boolean isIn(ByteBuffer json) throws IOException {
            int start = json.arrayOffset() + json.position();
            // The limits of the parser bound the nesting, and so the recursion here.
            try (JsonParser parser = SharedJson.STREAMS.createParser(json.array(), start, json.remaining())) {
                return parser.nextToken() != null && matches(parser, 0);
            } catch (NumberFormatException e) {
                throw new IOException(e);
            }
        }

        /** Reads the value at the current token, to which so many names of the path have led. */
        private boolean matches(JsonParser parser, int depth) throws IOException {
            if (parser.currentToken().isScalarValue())
                return depth == path.size() && ((number != null && parser.currentToken().isNumeric())
                        ? number.compareTo(parser.getDecimalValue()) == 0
                        : texts.contains(spelling.apply(parser.getText())));
            boolean isArray = parser.currentToken() == JsonToken.START_ARRAY;
            while (!parser.nextValue().isStructEnd()) {
                if (!isArray && (depth == path.size()
                        || !path.get(depth).equals(spelling.apply(parser.currentName()))))
                    parser.skipChildren();
                else if (matches(parser, isArray ? depth : depth + 1))
                    return true;
            }
            return false;
        }
    }
}
