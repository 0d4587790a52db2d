package io.tidemark.common.schema.avro;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.SchemaSource;
import io.tidemark.common.schema.bounded.JsonTrees;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Checks and sorts the JSON of Avro schemas before the library reads it. */
final class AvroTexts {

    /** The library copies a namespace into each name within it, so their product needs a limit of its own. */
    private static final long MAX_QUALIFIED_NAME_CHARS = 32_000_000;

    /** Keeps the memory of a schema in proportion to its text, by which caches weigh it. */
    private static final int MAX_NAME_CHARS_PER_TEXT_CHAR = 64;
    private static final List<String> NESTING_KEYS = List.of("type", "fields", "items", "values", "aliases");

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
