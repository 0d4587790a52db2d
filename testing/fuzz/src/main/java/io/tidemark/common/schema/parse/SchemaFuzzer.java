package io.tidemark.common.schema.parse;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.schema.CompatibilityPolicy;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.ParsedSchema;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.schema.SchemaSource;
import io.tidemark.common.schema.SchemaType;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * A schema and a value. The texts that the registry stores must parse again to the same schema, which is compatible with
 * itself. It is also compared with the sample that it began as.
 */
public final class SchemaFuzzer implements FuzzTarget {
    private final List<ParsedSchema> samples = SchemaSample.ALL.stream().map(SchemaSample::parse).toList();

    @Override
    public List<byte[]> validInputs() {
        return SchemaSample.ALL.stream()
                .map(each -> FuzzInput.of(SchemaSample.ALL.indexOf(each), each.text(), each.value()))
                .toList();
    }

    @Override
    public boolean accepts(byte[] input) {
        FuzzInput in = new FuzzInput(input);
        int sample = in.index(samples.size());
        SchemaType type = SchemaSample.ALL.get(sample).type();
        ParsedSchema schema;
        try {
            schema = parse(type, in.text());
        } catch (InvalidSchemaException _) {
            return false;
        }
        checkStoredTexts(type, schema);
        PayloadFuzzer.acceptsJson(schema, in.text());
        compare(schema, samples.get(sample));
        compare(samples.get(sample), schema);
        return true;
    }

    private static ParsedSchema parse(SchemaType type, String text) {
        return SchemaParser.parse(new SchemaSource(type, text, new LinkedHashMap<>()));
    }

    private static void checkStoredTexts(SchemaType type, ParsedSchema schema) {
        ParsedSchema stored = parse(type, schema.canonicalText());
        assertThat(stored.canonicalText()).isEqualTo(schema.canonicalText());
        assertThat(stored.checkReads(schema, CompatibilityPolicy.LENIENT)).isEmpty();
        String normalized = schema.normalizedText();
        assertThat(parse(type, normalized).normalizedText()).isEqualTo(normalized);
        // A descriptor lacks undeclared options, so it is empty for a file that has nothing else.
        if (normalized.lines().anyMatch(line -> line.matches("(package|import|message|enum|service) .*")))
            schema.formatted("serialized").ifPresent(text -> parse(type, text));
    }

    private static void compare(ParsedSchema reader, ParsedSchema writer) {
        try {
            assertThat(reader.checkReads(writer, CompatibilityPolicy.STRICT))
                    .hasSizeLessThanOrEqualTo(SchemaLimits.MAX_INCOMPATIBILITIES);
        } catch (InvalidSchemaException _) {
            // The comparison has exceeded a limit.
        }
    }

    /** A validation may take a million steps, each of which leaves garbage. */
    @Override
    public long maxAllocatedBytes() {
        return 512 << 20;
    }
}
