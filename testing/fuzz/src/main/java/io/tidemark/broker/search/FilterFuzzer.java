package io.tidemark.broker.search;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.ByteString;
import io.tidemark.broker.registry.validation.ValueSchemas;
import io.tidemark.broker.search.RecordMatcher.FilterResult;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.admin.records.MalformedLine;
import io.tidemark.common.admin.records.RecordJson;
import io.tidemark.common.admin.records.RecordJsonParser;
import io.tidemark.common.admin.records.SearchCursor;
import io.tidemark.common.admin.records.SearchFilters;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.status.ScanFilter;
import io.tidemark.common.system.SystemClock;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/** What users type to search, consume and produce: filters, positions, cursors, and records as JSON. */
public final class FilterFuzzer implements FuzzTarget {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

    @Override
    public List<byte[]> validInputs() {
        byte[] value = "{\"a\":[{\"b.c\":1.50},{\"d\":\"\\u00e4\"}],\"e\":null}".getBytes(UTF_8);
        SearchCursor cursor = new SearchCursor(new Uuid(1, 2), List.of(SearchCursor.Span.of(0, 90, 5)), 1);
        return Stream.concat(Stream.of(
                FuzzInput.of(0, "a.b\\.c=15e-1", value),
                FuzzInput.of(0, "a.d=ä", value),
                FuzzInput.of(1, "00 ff", "null", "name=value", value),
                FuzzInput.of(2, cursor.encode()),
                FuzzInput.of(3,
                        "{\"key\":{\"a\":1e3},\"valueBase64\":\"/w==\",\"headers\":{\"a\":null},\"offset\":1}"),
                FuzzInput.of(3,
                        "{\"partition\":1,\"timestamp\":5,\"headers\":[{\"name\":\"a\",\"value\":\"b\"}]}")),
                Stream.of("latest", "42", "-5", "15m", "@1698253000000", "+12026-01-31",
                        "2026-01-31T12:00+01:00")
                        .map(position -> FuzzInput.of(4, position)))
                .toList();
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        FuzzInput in = new FuzzInput(input);
        try {
            switch (in.index(5)) {
                case 0 -> checkField(SearchFilters.of(null, false, null, null, in.text()), in.rest());
                case 1 -> checkText(SearchFilters.of(in.text(), true, in.text(), in.text(), null), in.rest());
                case 2 -> checkCursor(SearchCursor.decode(in.text()));
                case 3 -> checkRecord(RecordJsonParser.parse("orders", in.text().getBytes(UTF_8), Set.of()));
                default -> Position.parse(in.text(), SystemClock.INSTANCE);
            }
            return true;
        } catch (CommandException | MalformedLine _) {
            return false;
        }
    }

    /** Applies a filter to a record with the filter's own key and header. */
    private static FilterResult search(ScanFilter filter, byte[] value) throws IOException {
        RecordHeader[] headers = {new RecordHeader(filter.getHeader().getName().toStringUtf8(),
                filter.getHeader().getValue().toByteArray())};
        SimpleRecord record = new SimpleRecord(0, filter.getKey().toByteArray(), value, headers);
        RecordCursor cursor = new RecordCursor(Integer.MAX_VALUE);
        cursor.open(new RecordBatch().wrap(MemoryRecords.withRecords(Compression.NONE, record).buffer(), 0));
        cursor.next();
        return new RecordMatcher(filter, new WithoutSchemas()).test(cursor);
    }

    private static final class WithoutSchemas implements ValueSchemas.JsonDecoder {
        @Override
        public ByteBuffer toJson(@Nullable ByteBuffer header, ByteBuffer value) {
            return value;
        }

        @Override
        public @Nullable String toShownText(@Nullable ByteBuffer header, ByteBuffer data) {
            return null;
        }
    }

    private static void checkText(ScanFilter filter, byte[] value) throws IOException {
        boolean isContained = Stream
                .of(filter.getKey(), filter.getHeader().getValue(), ByteString.copyFrom(value))
                .anyMatch(each -> each.toString(ISO_8859_1).contains(filter.getText().toString(ISO_8859_1)));
        FilterResult result = search(filter, value);
        // Hex and escapes also stand for other bytes, and JSON is also found as it is shown.
        boolean hasJson = Stream
                .of(filter.getKey().toByteArray(), filter.getHeader().getValue().toByteArray(), value)
                .map(FieldSlice::of).anyMatch(FieldSlice::opensJson);
        if (isContained || !(hasJson || filter.getText().toStringUtf8()
                .matches("(?s)\\p{XDigit}{2}(?: \\p{XDigit}{2})++|.*\\\\u\\p{XDigit}{4}.*")))
            assertThat(result).isEqualTo(isContained ? FilterResult.MATCH : FilterResult.MISMATCH);
    }

    /** Compares the search with a walk of the value's tree, unless that leads to numbers. */
    private static void checkField(ScanFilter filter, byte[] value) throws IOException {
        FilterResult result = search(filter, value);
        List<JsonNode> found;
        try {
            found = select(JSON.readTree(value), filter.getFieldPathList()).toList();
        } catch (IOException notJson) {
            return;
        }
        boolean isEqual = found.stream().anyMatch(each -> each.asText().equals(filter.getFieldValue())
                || each.asText().equals(SoughtText.asJsonString(filter.getFieldValue()))
                || each.asText().equals(SoughtText.unquoted(filter.getFieldValue())));
        if (found.stream().noneMatch(JsonNode::isNumber))
            assertThat(result).isEqualTo(isEqual ? FilterResult.MATCH : FilterResult.MISMATCH);
    }

    private static Stream<JsonNode> select(JsonNode node, List<String> path) {
        if (node.isArray())
            return node.valueStream().flatMap(each -> select(each, path));
        return path.isEmpty() || node.isMissingNode() ? Stream.of(node).filter(JsonNode::isValueNode)
                : select(node.path(path.getFirst()), path.subList(1, path.size()));
    }

    private static void checkCursor(SearchCursor cursor) throws CommandException {
        assertThat(SearchCursor.decode(cursor.encode())).isEqualTo(cursor);
    }

    /** {@code produce --json} reads what {@code consume --json} prints. */
    private static void checkRecord(ProducerRecord<byte[], byte[]> sent) {
        ConsumerRecord<byte[], byte[]> consumed = new ConsumerRecord<>("orders", 0, 0, sent.key(),
                sent.value());
        sent.headers().forEach(consumed.headers()::add);
        StringWriter line = new StringWriter();
        new JsonLines(line).write(RecordJson.of(consumed));
        ProducerRecord<byte[], byte[]> again = assertDoesNotThrow(
                () -> RecordJsonParser.parse("orders", line.toString().getBytes(UTF_8), Set.of()));
        assertThat(again.key()).isEqualTo(sent.key());
        assertThat(again.value()).isEqualTo(sent.value());
        assertThat(again.headers().toArray()).extracting(each -> each.value())
                .containsExactlyElementsOf(
                        Stream.of(sent.headers().toArray()).map(each -> each.value()).toList());
    }
}
