package io.tidemark.common.schema;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A valid schema. Safe on any thread, but its methods take too long for a shard.
 *
 * <p>A payload is what follows the schema's id in a record; in Protobuf it begins with the indexes of its message.
 * Methods do not move its position, and throw {@link InvalidPayloadException} if it does not match the schema.
 */
public interface ParsedSchema {

    /** Returns the text that the registry stores: the same for texts that differ only in layout and comments. */
    String canonicalText();

    /** Returns a text that is also the same for schemas that differ only in an order or a spelling without meaning. */
    String normalizedText();

    /**
     * Returns a text that is equal for the spellings of a schema that a lookup treats as one. It is never stored, so
     * unlike the other texts it may change between releases.
     *
     * @param isNormalized whether to ignore also what this or another registry changes when it normalizes
     */
    String identity(boolean isNormalized);

    /**
     * Returns the defects that some clients fail on, as sentences for the author. Parsing accepts them, because
     * registries hold such schemas. A defect has the same sentence in each version that has it.
     */
    List<String> defects();

    /** Returns the text in a format of the registry's API, such as {@code serialized}; empty if it has no such format. */
    Optional<String> formatted(String format);

    /**
     * Returns why this schema cannot read all that another one of the same type can write, up to
     * {@link SchemaLimits#MAX_INCOMPATIBILITIES}; empty if it can.
     *
     * @throws InvalidSchemaException if the comparison exceeds a limit
     */
    List<Incompatibility> checkReads(ParsedSchema writer, CompatibilityPolicy policy);

    /** Returns the name that the record name strategies use for a payload; empty if its type has no name. */
    Optional<String> recordName(ByteBuffer payload);

    /** Checks that a payload is exactly one value of this schema. */
    void validate(ByteBuffer payload);

    /**
     * Returns a payload as JSON on one line, with readable logical types and exact numbers. It refuses a payload or a
     * result of more than about this size, and so bounds its memory.
     */
    String toJson(ByteBuffer payload, int maxChars);

    /** As {@link #toJson}, for people and their searches: it also reads what some serializers write by mistake. */
    String show(ByteBuffer payload, int maxChars, DecimalForm decimals);

    /**
     * Returns the payload for a value as {@link #toJson} writes it.
     *
     * @param message the name of a Protobuf message; null for the first one, and for other types of schemas
     * @param maxChars it refuses a value of more than about this size, with the defaults that the schema adds
     */
    byte[] fromJson(String json, @Nullable String message, int maxChars);

    /**
     * As {@link #fromJson}, for senders that follow the JSON encoding of the schema's own specification. What has a meaning
     * there has the same here, or is refused.
     */
    default byte[] fromStandardJson(String json, int maxChars) {
        return fromJson(json, null, maxChars);
    }
}
