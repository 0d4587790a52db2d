package io.tidemark.common.schema.avro;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.common.schema.bounded.JsonTrees;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.avro.JsonProperties;
import org.apache.avro.Schema;
import org.apache.avro.util.internal.Accessor;
import org.jspecify.annotations.Nullable;

/**
 * Describes a schema without the order of its properties and aliases, the notation of its defaults, and whether its
 * types are inline or referenced.
 */
record AvroIdentity(boolean ignoresEmptyDocs) {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    String of(Schema root) {
        return AvroTypes.named(root).stream().map(this::definition).map(JsonTrees::sortedText)
                .collect(Collectors.joining("", JsonTrees.sortedText(use(root)), ""));
    }

    private JsonNode use(Schema type) {
        return AvroTypes.isNamed(type) ? NODES.textNode(type.getFullName()) : definition(type);
    }

    private JsonNode definition(Schema type) {
        ObjectNode out = attributes(type, type.getDoc(),
                AvroTypes.isNamed(type) ? type.getAliases() : Set.of())
                .put("type", type.getType().name()).put("name", type.isUnion() ? "" : type.getFullName());
        return switch (type.getType()) {
            case RECORD -> out.put("error", type.isError()).set("fields",
                    NODES.arrayNode().addAll(type.getFields().stream().map(this::field).toList()));
            case UNION ->
                out.set("branches",
                        NODES.arrayNode().addAll(type.getTypes().stream().map(this::use).toList()));
            case ARRAY -> out.set("items", use(type.getElementType()));
            case MAP -> out.set("values", use(type.getValueType()));
            case ENUM -> out.put("default", type.getEnumDefault()).putPOJO("symbols", type.getEnumSymbols());
            case FIXED -> out.put("size", type.getFixedSize());
            default -> out;
        };
    }

    private JsonNode field(Schema.Field field) {
        ObjectNode out = attributes(field, field.doc(), field.aliases()).put("name", field.name())
                .put("order", field.order().name()).set("type", use(field.schema()));
        return field.hasDefaultValue()
                ? out.set("default", value(field.schema(), Accessor.defaultValue(field)))
                : out;
    }

    private ObjectNode attributes(JsonProperties owner, @Nullable String doc, Set<String> aliases) {
        ObjectNode out = NODES.objectNode();
        owner.forEachProperty(
                (name, value) -> out.withObjectProperty("properties").set(name, property(value)));
        new TreeSet<>(aliases).forEach(alias -> out.withArrayProperty("aliases").add(alias));
        return doc == null || (ignoresEmptyDocs && doc.isEmpty()) ? out : out.put("doc", doc);
    }

    /** The library returns the JSON of a property as maps, lists and scalars. */
    private static JsonNode property(@Nullable Object value) {
        if (value instanceof Map<?, ?> members) {
            ObjectNode out = NODES.objectNode();
            members.forEach((name, member) -> out.set(name.toString(), property(member)));
            return out;
        }
        if (value instanceof List<?> items)
            return NODES.arrayNode().addAll(items.stream().map(AvroIdentity::property).toList());
        return value instanceof JsonProperties.Null ? NODES.nullNode() : NODES.pojoNode(value);
    }

    /** Clients and registries print a default of a float or a double as 1 or as 1.0. */
    private static JsonNode value(Schema type, JsonNode value) {
        return switch (type.getType()) {
            case FLOAT -> value.isNumber() ? NODES.numberNode(value.floatValue()) : value;
            case DOUBLE -> value.isNumber() ? NODES.numberNode(value.doubleValue()) : value;
            case UNION -> type.getTypes().stream().filter(branch -> branch.getType() != Schema.Type.NULL)
                    .findFirst().map(branch -> value(branch, value)).orElse(value);
            case ARRAY -> value.isArray() ? items(type.getElementType(), value) : value;
            case MAP, RECORD -> value.isObject() ? members(type, value) : value;
            default -> value;
        };
    }

    private static JsonNode items(Schema type, JsonNode array) {
        List<JsonNode> items = array.valueStream().map(item -> value(type, item)).toList();
        return NODES.arrayNode().addAll(items);
    }

    private static JsonNode members(Schema type, JsonNode object) {
        ObjectNode out = NODES.objectNode();
        object.forEachEntry((name, member) -> {
            if (type.getType() == Schema.Type.MAP)
                out.set(name, value(type.getValueType(), member));
            else if (type.getField(name) != null)
                out.set(name, value(type.getField(name).schema(), member));
        });
        return out;
    }
}
