package io.tidemark.common.schema.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.common.schema.CompatibilityPolicy;
import io.tidemark.common.schema.DecimalForm;
import io.tidemark.common.schema.Incompatibility;
import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.ParsedSchema;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.schema.SchemaSource;
import io.tidemark.common.schema.bounded.JsonTrees;
import io.tidemark.common.text.TextEncoding;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A JSON schema with its references. A payload is a JSON text in UTF-8. */
public final class JsonSchema implements ParsedSchema {

    private final String canonicalText;
    private final @Nullable String title;
    private final JsonBundle bundle;
    /** Built for the first payload, since most schemas of a registry get none. A race only builds it twice. */
    private volatile @Nullable JsonValidator validator;

    private JsonSchema(JsonNode document, JsonBundle bundle) {
        this.canonicalText = document.toString();
        this.title = document.path("title").textValue();
        this.bundle = bundle;
    }

    /** Parses a source, as draft 7 unless its {@code $schema} names another draft. */
    public static JsonSchema parse(SchemaSource source) {
        JsonTrees.checkSize(source);
        JsonNode document = JsonTrees.readSchema(source.text());
        return new JsonSchema(document, JsonBundler.bundle(document, source.dependencies()));
    }

    @Override
    public String canonicalText() {
        return canonicalText;
    }

    @Override
    public String normalizedText() {
        return JsonTrees.sortedText(JsonTrees.readSchema(canonicalText));
    }

    @Override
    public String identity(boolean isNormalized) {
        return JsonTrees.sortedText(JsonEquality.withShortestNumbers(JsonTrees.readSchema(canonicalText)));
    }

    /** An invalid default is no defect: the specification permits it, and generators write {@code null} for any type. */
    @Override
    public List<String> defects() {
        return List.of();
    }

    @Override
    public Optional<String> formatted(String format) {
        return Optional.empty();
    }

    @Override
    public List<Incompatibility> checkReads(ParsedSchema writer, CompatibilityPolicy policy) {
        JsonBundle written = ((JsonSchema) writer).bundle;
        return bundle.root().equals(written.root()) ? List.of()
                : JsonCompatibility.check(bundle, written, policy);
    }

    @Override
    public Optional<String> recordName(ByteBuffer payload) {
        return Optional.ofNullable(title);
    }

    @Override
    public void validate(ByteBuffer payload) {
        validator().read(text(payload));
    }

    @Override
    public String toJson(ByteBuffer payload, int maxChars) {
        SchemaLimits.requireAtMost(payload.remaining(), maxChars);
        return validator().read(text(payload)).toString();
    }

    @Override
    public String show(ByteBuffer payload, int maxChars, DecimalForm decimals) {
        return toJsonUnvalidated(payload, maxChars);
    }

    @Override
    public byte[] fromJson(String json, @Nullable String message, int maxChars) {
        SchemaLimits.requireAtMost(json.length(), maxChars);
        String compact = validator().read(json).toString();
        if (!UTF_8.newEncoder().canEncode(compact))
            throw new InvalidPayloadException("A string has half of a surrogate pair");
        return compact.getBytes(UTF_8);
    }

    /** As {@link #toJson}, but for any JSON. Serializers do not validate by default, and reading needs no schema. */
    public static String toJsonUnvalidated(ByteBuffer payload, int maxChars) {
        SchemaLimits.requireAtMost(payload.remaining(), maxChars);
        return JsonTrees.readValueLeniently(TextEncoding.stripMark(text(payload))).toString();
    }

    private JsonValidator validator() {
        JsonValidator built = validator;
        if (built == null) {
            built = new JsonValidator(bundle);
            validator = built;
        }
        return built;
    }

    private static String text(ByteBuffer payload) {
        try {
            return UTF_8.newDecoder().decode(payload.duplicate()).toString();
        } catch (CharacterCodingException e) {
            throw new InvalidPayloadException("The payload is not valid UTF-8", e);
        }
    }
}
