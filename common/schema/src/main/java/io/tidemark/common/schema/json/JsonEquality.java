package io.tidemark.common.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import io.tidemark.common.schema.bounded.StepBudget;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;

/** Equality of values as JSON Schema defines it: 1 equals 1.0, and the order of keys does not count. */
final class JsonEquality {

    private JsonEquality() {}

    /** Returns a text for each distinct value. A set of strings stays fast even if their hashes collide. */
    static Set<String> distinct(Iterable<JsonNode> values, StepBudget budget) {
        Set<String> keys = new LinkedHashSet<>();
        for (JsonNode value : values)
            keys.add(key(value, budget));
        return keys;
    }

    /** Returns a text that is the same for equal values. */
    static String key(JsonNode value, StepBudget budget) {
        String key = switch (value.getNodeType()) {
            case NUMBER -> value.decimalValue().stripTrailingZeros().toPlainString();
            case STRING -> quoted(value.asText());
            case ARRAY ->
                value.valueStream().map(item -> key(item, budget)).collect(Collectors.joining(",", "[", "]"));
            case OBJECT -> value.propertyStream()
                    .map(entry -> quoted(entry.getKey()) + ":" + key(entry.getValue(), budget))
                    .sorted().collect(Collectors.joining(",", "{", "}"));
            default -> value.asText();
        };
        budget.spend(key.length());
        return key;
    }

    /** Gives each number in a tree its shortest notation. It changes the tree, and returns it. */
    static JsonNode withShortestNumbers(JsonNode value) {
        if (value instanceof ArrayNode items) {
            for (int i = 0; i < items.size(); i++)
                items.set(i, withShortestNumbers(items.get(i)));
        }
        value.properties().forEach(member -> member.setValue(withShortestNumbers(member.getValue())));
        return value.isNumber() ? DecimalNode.valueOf(value.decimalValue().stripTrailingZeros()) : value;
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
