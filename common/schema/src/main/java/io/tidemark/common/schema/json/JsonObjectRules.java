package io.tidemark.common.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.common.schema.CompatibilityPolicy;
import io.tidemark.common.schema.bounded.PairComparison;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares schemas of objects. For a property that it does not declare, an object is open (any value), closed (none)
 * or partially open (those of a schema).
 */
record JsonObjectRules(PairComparison<JsonNode> pairs, Subschemas schemas, CompatibilityPolicy policy) {

    private static final String UNLESS_LENIENT = "; the compatibilityPolicy LENIENT permits this";

    void compare(JsonNode reader, JsonNode writer) {
        Set<String> newlyRequired = names(reader.path("required"));
        newlyRequired.removeAll(names(writer.path("required")));
        JsonNode read = reader.path("properties");
        JsonNode written = writer.path("properties");
        pairs.budget().spend((long) read.size() + written.size());
        for (Map.Entry<String, JsonNode> property : read.properties()) {
            String name = property.getKey();
            if (written.has(name))
                pairs.check(name, property.getValue(), written.get(name));
            else
                checkAdded(name, property.getValue(), newlyRequired.remove(name), writer);
        }
        written.forEachEntry((name, property) -> {
            if (!read.has(name))
                checkRemoved(name, property, reader);
        });
        newlyRequired.stream().filter(name -> !schemas.hasValidDefault(read.path(name), pairs.budget()))
                .forEach(name -> reportRequired("REQUIRED_ATTRIBUTE_ADDED", name));
        compareUndeclared(reader, writer);
        comparePatterns(reader, writer);
        compareDependencies(reader, writer);
    }

    private void checkAdded(String name, JsonNode property, boolean required, JsonNode writer) {
        List<JsonNode> written = undeclared(writer, name);
        boolean open = written.stream().allMatch(schemas::acceptsAll);
        if (required && !schemas.hasValidDefault(property, pairs.budget())) {
            reportRequired(open
                    ? "REQUIRED_PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL"
                    : "REQUIRED_PROPERTY_ADDED_TO_UNOPEN_CONTENT_MODEL", name);
        } else if (!open) {
            if (written.stream().noneMatch(schema -> pairs.reads(property, schema)))
                pairs.checkAs("PROPERTY_ADDED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL", name, property,
                        written.getFirst());
        } else if (policy == CompatibilityPolicy.STRICT && !schemas.acceptsAll(property)) {
            String kind = required
                    ? "REQUIRED_PROPERTY_WITH_DEFAULT_ADDED_TO_OPEN_CONTENT_MODEL"
                    : "OPTIONAL_PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL";
            pairs.report(kind, name,
                    "only the reader declares it, and the writer's open object allows any value "
                            + "for it" + UNLESS_LENIENT);
        }
    }

    private void checkRemoved(String name, JsonNode property, JsonNode reader) {
        for (JsonNode schema : undeclared(reader, name)) {
            if (!schemas.acceptsNothing(schema))
                pairs.checkAs("PROPERTY_REMOVED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL", name, schema,
                        property);
            else if (policy == CompatibilityPolicy.STRICT && !schemas.acceptsNothing(property))
                pairs.report("PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL", name,
                        "the writer declares it, and the reader's closed object does not" + UNLESS_LENIENT);
        }
    }

    private void compareAdditional(JsonNode read, JsonNode written) {
        if (policy == CompatibilityPolicy.LENIENT
                && (schemas.acceptsNothing(read) || schemas.acceptsAll(written)))
            return;
        if (schemas.acceptsNothing(read) && !schemas.acceptsNothing(written))
            pairs.report("ADDITIONAL_PROPERTIES_REMOVED", "",
                    "the writer allows additional properties, and the reader does not" + UNLESS_LENIENT);
        else if (schemas.acceptsAll(written))
            pairs.checkAs("ADDITIONAL_PROPERTIES_NARROWED", "*", read, written);
        else
            pairs.check("*", read, written);
    }

    private void compareUndeclared(JsonNode reader, JsonNode writer) {
        compareAdditional(additional(reader), additional(writer));
        if (writer.has("propertyNames")
                && !pairs.reads(reader.path("propertyNames"), writer.path("propertyNames")))
            pairs.report("PROPERTY_NAMES_NARROWED", "",
                    "the reader's propertyNames allows less than the writer's");
    }

    /** Different patterns are not compared: a new one is assumed to replace those that the reader lacks. */
    private void comparePatterns(JsonNode reader, JsonNode writer) {
        JsonNode read = reader.path("patternProperties");
        JsonNode written = writer.path("patternProperties");
        pairs.budget().spend((long) read.size() + written.size());
        boolean hasNewPattern = read.propertyStream().anyMatch(pattern -> !written.has(pattern.getKey()));
        boolean mayDropPattern = policy == CompatibilityPolicy.LENIENT
                && schemas.acceptsNothing(additional(reader));
        written.forEachEntry((pattern, schema) -> {
            if (read.has(pattern))
                pairs.check(pattern, read.get(pattern), schema);
            else if (!hasNewPattern && !mayDropPattern)
                pairs.checkAs("ADDITIONAL_PROPERTIES_NARROWED", pattern, additional(reader), schema);
        });
    }

    private void compareDependencies(JsonNode reader, JsonNode writer) {
        reader.path("dependentRequired").forEachEntry((name, list) -> {
            Set<String> read = names(list);
            Set<String> written = names(writer.path("dependentRequired").path(name));
            String change = read.containsAll(written) ? "DEPENDENCY_ARRAY_EXTENDED"
                    : "DEPENDENCY_ARRAY_CHANGED";
            if (!written.containsAll(read))
                pairs.report(written.isEmpty() ? "DEPENDENCY_ARRAY_ADDED" : change, name,
                        "with it the reader requires " + read + ", the writer " + written);
        });
        reader.path("dependentSchemas").forEachEntry((name, schema) -> {
            if (writer.path("dependentSchemas").has(name))
                pairs.check("", schema, writer.path("dependentSchemas").path(name));
            else
                pairs.report("DEPENDENCY_SCHEMA_ADDED", name,
                        "only the reader has a schema that depends on it");
        });
    }

    /** Returns the schemas that an object applies to a property that it does not declare. */
    private List<JsonNode> undeclared(JsonNode object, String name) {
        List<JsonNode> matching = object.path("patternProperties").propertyStream()
                .filter(pattern -> schemas.pattern(pattern.getKey()).isFoundIn(name, pairs.budget()))
                .map(Map.Entry::getValue).toList();
        return matching.isEmpty() ? List.of(additional(object)) : matching;
    }

    private void reportRequired(String kind, String name) {
        pairs.report(kind, name,
                "the reader requires it and has no valid default, but the writer may omit it");
    }

    private Set<String> names(JsonNode array) {
        pairs.budget().spend(1 + array.valueStream().mapToLong(name -> 1L + name.asText().length()).sum());
        return array.valueStream().map(JsonNode::asText).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static JsonNode additional(JsonNode object) {
        return object
                .path(object.has("additionalProperties") ? "additionalProperties" : "unevaluatedProperties");
    }
}
