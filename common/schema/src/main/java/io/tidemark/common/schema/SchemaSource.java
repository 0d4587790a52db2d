package io.tidemark.common.schema;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.UnaryOperator;

/**
 * The text of a schema, with all that it refers to.
 *
 * @param dependencies the texts of its direct and indirect references by their names (a full name in Avro, an import
 *     path in Protobuf, a {@code $ref} in JSON Schema), each after those that it refers to
 */
public record SchemaSource(SchemaType type, String text, SequencedMap<String, String> dependencies) {

    /** Returns the length of its text and of those of its references. */
    public long totalChars() {
        return text.length() + dependencies.values().stream().mapToLong(String::length).sum();
    }

    /** Returns it with a change applied to its text and to those of its references. */
    public SchemaSource mapTexts(UnaryOperator<String> change) {
        SequencedMap<String, String> changed = new LinkedHashMap<>();
        dependencies.forEach((name, each) -> changed.put(name, change.apply(each)));
        return new SchemaSource(type, change.apply(text), changed);
    }
}
