package io.tidemark.common.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Set;

/**
 * A schema with all that it refers to, as one document of draft 2020-12. It has only {@code default} and keywords that
 * constrain values, and is never modified.
 *
 * @param targets the member of the root's {@code $defs} for each value of a {@code $ref}, by identity
 * @param patterns the regular expressions by their texts
 * @param subschemas its parts that are schemas and not booleans, by identity
 */
record JsonBundle(JsonNode root, Map<JsonNode, JsonNode> targets, Map<String, MeteredPattern> patterns,
        Set<JsonNode> subschemas) {

    /** Returns a bundle that accepts the values of one of its subschemas. */
    JsonBundle rootedAt(JsonNode subschema) {
        ObjectNode other = JsonNodeFactory.instance.objectNode().set("$defs", root.get("$defs"));
        other.putArray("allOf").add(subschema);
        return new JsonBundle(other, targets, patterns, subschemas);
    }
}
