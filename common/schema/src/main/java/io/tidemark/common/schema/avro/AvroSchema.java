package io.tidemark.common.schema.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.common.schema.CompatibilityPolicy;
import io.tidemark.common.schema.DecimalForm;
import io.tidemark.common.schema.Incompatibility;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.ParsedSchema;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.schema.SchemaSource;
import io.tidemark.common.schema.SchemaType;
import io.tidemark.common.schema.avro.AvroBinaries.BinaryNotation;
import io.tidemark.common.schema.bounded.JsonTrees;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** An Avro schema, with the named types of its references. */
public final class AvroSchema implements ParsedSchema {

    private final Schema schema;
    private final String canonicalText;
    private final SequencedMap<String, String> dependencies;
    private final Set<String> referencedNames;

    private AvroSchema(Schema schema, String canonicalText, SequencedMap<String, String> dependencies,
            Set<String> referencedNames) {
        this.referencedNames = referencedNames;
        this.schema = schema;
        this.canonicalText = canonicalText;
        this.dependencies = dependencies;
    }

    /** Parses a source. Like other registries, it accepts invalid defaults and names, and any namespace. */
    @SuppressWarnings("deprecation") // No other method prints referenced types by their names.
    public static AvroSchema parse(SchemaSource given) {
        AvroTexts.check(given);
        SchemaSource source = given.mapTexts(AvroTexts::withBareNames);
        AvroNames names = new AvroNames();
        Schema.Parser parser = new Schema.Parser(names).setValidateDefaults(false);
        // parse() would take quadratic time to resolve forward references, even if there are none.
        source.dependencies().values().stream().distinct().forEach(parser::parseInternal);
        List<Schema> referenced = List.copyOf(parser.getTypes().values());
        Schema schema = names.link(parser.parseInternal(source.text()), source);
        String canonicalText = schema.toString(referenced, false);
        // Printing moves each definition to its first use, which may be deeper.
        if (!canonicalText.equals(source.text()))
            AvroTexts.check(new SchemaSource(SchemaType.AVRO, canonicalText, source.dependencies()));
        return new AvroSchema(schema, canonicalText, source.dependencies(),
                referenced.stream().map(Schema::getFullName).collect(Collectors.toSet()));
    }

    @Override
    public String canonicalText() {
        return canonicalText;
    }

    @Override
    public String normalizedText() {
        return parse(new SchemaSource(SchemaType.AVRO, AvroTexts.sorted(canonicalText),
                dependencies)).canonicalText;
    }

    @Override
    public String identity(boolean isNormalized) {
        return new AvroIdentity(isNormalized).of(schema);
    }

    @Override
    public List<String> defects() {
        return AvroDefects.of(
                AvroTypes.named(schema).stream().filter(type -> !referencedNames.contains(type.getFullName()))
                        .toList());
    }

    @Override
    public Optional<String> formatted(String format) {
        try {
            return format.equalsIgnoreCase("resolved") ? Optional.of(schema.toString()) : Optional.empty();
        } catch (AvroRuntimeException e) {
            throw new InvalidSchemaException(
                    "The schema's references are nested too deeply to print as one text", e);
        }
    }

    @Override
    public List<Incompatibility> checkReads(ParsedSchema writer, CompatibilityPolicy policy) {
        return AvroCompatibility.check(schema, ((AvroSchema) writer).schema);
    }

    @Override
    public Optional<String> recordName(ByteBuffer payload) {
        Schema type = schema.isUnion() ? AvroValidator.branchOf(schema, payload) : schema;
        return switch (type.getType()) {
            case RECORD, ENUM, FIXED -> Optional.of(type.getFullName());
            default -> Optional.empty();
        };
    }

    @Override
    public void validate(ByteBuffer payload) {
        if (!isBareBytes())
            AvroValidator.validate(schema, payload);
    }

    @Override
    public String toJson(ByteBuffer payload, int maxChars) {
        return show(payload, maxChars, DecimalForm.STRING);
    }

    @Override
    public String show(ByteBuffer payload, int maxChars, DecimalForm decimals) {
        SchemaLimits.requireAtMost(payload.remaining(), maxChars);
        validate(payload);
        byte[] bytes = new byte[payload.remaining()];
        payload.duplicate().get(bytes);
        try {
            return (isBareBytes() ? AvroBinaries.toJson(schema, bytes)
                    : AvroToJson.decode(schema, bytes, maxChars, decimals))
                    .toString();
        } catch (AvroMismatch e) {
            throw e.toPayloadException();
        }
    }

    @Override
    public byte[] fromJson(String json, @Nullable String message, int maxChars) {
        return encode(json, BinaryNotation.READABLE, maxChars);
    }

    @Override
    public byte[] fromStandardJson(String json, int maxChars) {
        return encode(json, BinaryNotation.STANDARD, maxChars);
    }

    private byte[] encode(String json, BinaryNotation notation, int maxChars) {
        SchemaLimits.requireAtMost(json.length(), maxChars);
        JsonNode value = JsonTrees.readValueWithNonFinite(json);
        try {
            return isBareBytes() ? AvroBinaries.fromJson(schema, value, notation)
                    : AvroFromJson.encode(schema, value, notation, maxChars);
        } catch (AvroMismatch e) {
            throw e.toPayloadException();
        }
    }

    /** Serializers write a value of the schema {@code "bytes"} as it is, without a length. */
    private boolean isBareBytes() {
        return schema.getType() == Schema.Type.BYTES;
    }
}
