package io.tidemark.common.schema.avro;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.SchemaSource;
import io.tidemark.common.schema.bounded.JsonTrees;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Checks and rewrites the JSON of Avro schemas before the library reads it. */
final class AvroTexts {

    /** The library copies a namespace into each name within it, so their product needs a limit of its own. */
    private static final long MAX_QUALIFIED_NAME_CHARS = 32_000_000;

    /** Keeps the memory of a schema in proportion to its text, by which caches weigh it. */
    private static final int MAX_NAME_CHARS_PER_TEXT_CHAR = 64;
    private static final List<String> NESTING_KEYS = List.of("type", "fields", "items", "values", "aliases");

    private static final Set<String> BUILT_IN_TYPES = Set.of("null", "boolean", "int", "long", "float",
            "double",
            "bytes", "string", "record", "error", "enum", "array", "map", "fixed");

    private AvroTexts() {}

    /** Refuses texts that are not JSON, or that would exhaust the stack or the heap in the library. */
    static void check(SchemaSource source) {
        JsonTrees.checkSize(source);
        long chars = Stream.concat(Stream.of(source.text()), source.dependencies().values().stream())
                .mapToLong(text -> namespaceChars(
                        JsonTrees.readSchema(text, JsonParser.Feature.ALLOW_COMMENTS), 0))
                .sum();
        long limit = Math.min(MAX_QUALIFIED_NAME_CHARS, MAX_NAME_CHARS_PER_TEXT_CHAR * source.totalChars());
        if (chars > limit)
            throw new InvalidSchemaException("The schema's full names exceed " + limit
                    + " characters together. Shorten its namespaces.");
    }

    /** Returns a text with {@code "Name"} for each {@code {"type":"Name"}}, which only older libraries accept. */
    static String withBareNames(String text) {
        JsonNode tree = JsonTrees.readSchema(text, JsonParser.Feature.ALLOW_COMMENTS);
        JsonNode unwrapped = unwrap(tree.deepCopy());
        return unwrapped.equals(tree) ? text : unwrapped.toString();
    }

    private static JsonNode unwrap(JsonNode type) {
        if (type instanceof ArrayNode union) {
            for (int i = 0; i < union.size(); i++)
                union.set(i, unwrap(union.get(i)));
        }
        JsonNode name = type.path("type");
        switch (name.asText()) {
            case "record", "error" -> type.path("fields").forEach(field -> unwrapMember(field, "type"));
            case "array" -> unwrapMember(type, "items");
            case "map" -> unwrapMember(type, "values");
            default -> {
            }
        }
        return name.isTextual() && !BUILT_IN_TYPES.contains(name.asText()) ? name : type;
    }

    private static void unwrapMember(JsonNode owner, String key) {
        if (owner instanceof ObjectNode object && object.has(key))
            object.set(key, unwrap(object.get(key)));
    }

    /** Returns a text with its keys and aliases in order. */
    static String sorted(String text) {
        JsonNode tree = JsonTrees.readSchema(text);
        sortAliases(tree);
        return JsonTrees.sortedText(tree);
    }

    private static long namespaceChars(JsonNode node, int inherited) {
        int own = Math.max(node.path("namespace").asText().length(),
                node.path("name").asText().lastIndexOf('.'));
        long chars = node.isTextual() ? inherited : 0;
        for (JsonNode child : children(node))
            chars += namespaceChars(child, Math.max(own, inherited));
        return chars;
    }

    private static void sortAliases(JsonNode node) {
        if (node.get("aliases") instanceof ArrayNode aliases) {
            List<JsonNode> sorted = aliases.valueStream().sorted(Comparator.comparing(JsonNode::asText))
                    .toList();
            aliases.removeAll().addAll(sorted);
        }
        children(node).forEach(AvroTexts::sortAliases);
    }

    private static Iterable<JsonNode> children(JsonNode node) {
        return node.isObject() ? NESTING_KEYS.stream().filter(node::has).map(node::get).toList() : node;
    }
}
