package io.tidemark.common.schema.parse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.ParsedSchema;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Values of the sample schemas, as payloads and as JSON: the validation and both conversions agree. */
public final class PayloadFuzzer implements FuzzTarget {
    private final List<ParsedSchema> schemas = SchemaSample.ALL.stream().map(SchemaSample::parse).toList();

    @Override
    public List<byte[]> validInputs() {
        List<byte[]> inputs = new ArrayList<>();
        for (int i = 0; i < schemas.size(); i++) {
            String value = SchemaSample.ALL.get(i).value();
            inputs.add(FuzzInput.of(i, 1, value));
            inputs.add(FuzzInput.of(i, 0, schemas.get(i).fromJson(value, null, Integer.MAX_VALUE)));
        }
        return inputs;
    }

    @Override
    public boolean accepts(byte[] input) {
        FuzzInput in = new FuzzInput(input);
        ParsedSchema schema = in.choice(schemas);
        return in.flag() ? acceptsJson(schema, in.text())
                : acceptsPayload(schema, ByteBuffer.wrap(in.rest()));
    }

    static boolean acceptsJson(ParsedSchema schema, String json) {
        Optional<ByteBuffer> payload = ifValid(
                () -> ByteBuffer.wrap(schema.fromJson(json, null, SchemaLimits.MAX_VALUE_CHARS_IN_NODE)));
        payload.ifPresent(schema::validate);
        ifValid(() -> ByteBuffer.wrap(schema.fromStandardJson(json, SchemaLimits.MAX_VALUE_CHARS_IN_NODE)))
                .ifPresent(schema::validate);
        payload.flatMap(bytes -> toJson(schema, bytes))
                .ifPresent(printed -> schema
                        .validate(ByteBuffer.wrap(schema.fromJson(printed, null, Integer.MAX_VALUE))));
        return payload.isPresent();
    }

    /** What is printed can be written again, except a decimal with too many digits. */
    private static boolean acceptsPayload(ParsedSchema schema, ByteBuffer payload) {
        boolean isValid = ifValid(() -> {
            schema.validate(payload);
            return schema.recordName(payload);
        }).isPresent();
        toJson(schema, payload).ifPresent(json -> {
            assertThat(isValid).as("the validation of %s", json).isTrue();
            if (!acceptsJson(schema, json))
                assertThatThrownBy(() -> schema.fromJson(json, null, Integer.MAX_VALUE),
                        "the conversion of %s", json)
                        .hasMessageContaining("a decimal ");
        });
        assertThat(payload.position()).isZero();
        return isValid;
    }

    /** A valid payload may have no JSON, such as a timestamp of Protobuf after the year 9999. */
    private static Optional<String> toJson(ParsedSchema schema, ByteBuffer payload) {
        return ifValid(() -> schema.toJson(payload, SchemaLimits.MAX_VALUE_CHARS_IN_NODE));
    }

    private static <T> Optional<T> ifValid(Supplier<T> step) {
        try {
            return Optional.of(step.get());
        } catch (InvalidPayloadException _) {
            return Optional.empty();
        }
    }

    @Override
    public long maxAllocatedBytes() {
        return 64 << 20;
    }
}
