package io.tidemark.broker.rest.write;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Utils;

/** The bodies of writes by v2 and v3: a value is stored as another parser reads it, and fits the size that is reserved. */
public final class WriteBodyFuzzer implements FuzzTarget {
    private static final List<String> FORMATS = List.of("json", "text", "binary", "avro", "v3");
    private static final ObjectMapper MAPPER = new ObjectMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder().maxNumberLength(Integer.MAX_VALUE).build())
            .build());

    @Override
    public List<byte[]> validInputs() {
        return List.of(input(0,
                "{\"records\":[{\"key\":-1.50e3,\"value\":{\"a\":[true,\"\\\"\"]},\"partition\":1}]}"),
                input(1, "{\"records\":[{\"value\":\"\\ud83d\\ude00 ä\",\"headers\":[{\"key\":\"h\",\"value\":\"AA==\"}]}]}"),
                input(2, "{\"records\":[{\"key\":\"\\/w==\",\"value\":null}]}"),
                input(3, "{\"records\":[{\"key\":1,\"value\":2}],\"key_schema\":\"\\\"int\\\"\",\"value_schema_id\":7}"),
                input(4, "{\"timestamp\":\"2027-01-31T12:00:00Z\",\"key\":{\"type\":\"STRING\",\"data\":\"k\"}}\n"
                        + "{\"partition_id\":0,\"value\":{\"subject\":\"s\",\"schema_version\":2,\"data\":{}}}"));
    }

    private static byte[] input(int format, String body) {
        return FuzzInput.of(format, body.getBytes(UTF_8));
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        FuzzInput in = new FuzzInput(input);
        String format = in.choice(FORMATS);
        byte[] body = in.rest();
        try {
            List<SubmittedRecord> records = format.equals("v3") ? new V3Body("t").read(body)
                    : new V2Body("application/vnd.kafka." + format + ".v2+json", "t",
                            SubmittedRecord.ANY_PARTITION)
                            .read(body, SubmittedRecord.MAX_PER_REQUEST);
            if (SubmittedRecord.schemasOf(records).isEmpty())
                check(format, body, records);
            return true;
        } catch (RestError refused) {
            assertThat(refused.status()).isBetween(400, 422);
            return false;
        }
    }

    private static void check(String format, byte[] body, List<SubmittedRecord> records) throws IOException {
        for (int i = 0; i < records.size(); i++) {
            OutgoingRecord record = records.get(i).encode(i, Map.of(), 0);
            assertThat(MemoryRecords.withRecords(Compression.NONE, record.toSimpleRecord()).sizeInBytes())
                    .isLessThanOrEqualTo(RecordBatch.HEADER_BYTES + record.maxBytes);
            if (record.value == null || format.equals("v3"))
                continue;
            JsonNode whole = MAPPER.readTree(new String(body, UTF_8).replaceFirst("^\uFEFF", ""))
                    .path("records").path(i);
            if (record.key != null && format.equals("json"))
                assertThat(MAPPER.readTree(Utils.toArray(record.key))).isEqualTo(whole.path("key"));
            JsonNode sent = whole.path("value");
            String stored = new String(Utils.toArray(record.value), UTF_8);
            if (format.equals("json"))
                assertThat(MAPPER.readTree(stored)).isEqualTo(sent);
            else if (format.equals("text"))
                assertThat(stored).isEqualTo(sent.textValue());
        }
    }
}
