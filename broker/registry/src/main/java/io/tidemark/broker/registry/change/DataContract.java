package io.tidemark.broker.registry.change;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.broker.registry.state.RegistryJson;
import io.tidemark.broker.registry.state.SchemaContent;
import io.tidemark.broker.registry.state.SubjectConfig;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The metadata and the rules of a schema. Clients act on them, for example by encrypting fields, so a new version that
 * names none keeps those of its predecessor, and a config can add its own.
 */
final class DataContract {

    /** A property by which clients choose the number of a new version. It is not part of what they compare. */
    static final String VERSION_PROPERTY = "confluent:version";

    private static final String PROPERTIES = "properties";

    private DataContract() {}

    static SchemaContent inherit(SchemaContent sent, SchemaContent previous, SubjectConfig config) {
        String metadata = sent.metadata() == null ? withoutVersion(previous.metadata()) : sent.metadata();
        String ruleSet = sent.ruleSet() == null ? previous.ruleSet() : sent.ruleSet();
        return new SchemaContent(sent.type(), sent.text(), sent.references(),
                merge(config.field("defaultMetadata"), metadata, config.field("overrideMetadata")),
                merge(config.field("defaultRuleSet"), ruleSet, config.field("overrideRuleSet")));
    }

    /** Returns whether a stored schema has the metadata and the rules of a sent one, as far as that has any. */
    static boolean isSatisfiedBy(SchemaContent sent, SchemaContent stored) {
        return (sent.metadata() == null || sent.metadata().equals(stored.metadata())
                || sent.metadata().equals(withoutVersion(stored.metadata())))
                && (sent.ruleSet() == null || sent.ruleSet().equals(stored.ruleSet()));
    }

    private static @Nullable String withoutVersion(@Nullable String metadata) {
        if (metadata == null || !metadata.contains(VERSION_PROPERTY))
            return metadata;
        ObjectNode json = RegistryJson.parse(metadata);
        if (json.get(PROPERTIES) instanceof ObjectNode properties
                && properties.without(VERSION_PROPERTY).isEmpty())
            json.remove(PROPERTIES);
        return json.isEmpty() ? null : RegistryJson.sorted(json);
    }

    private static @Nullable String merge(Optional<String> defaults, @Nullable String own,
            Optional<String> overrides) {
        return Stream.of(defaults, Optional.ofNullable(own), overrides).flatMap(Optional::stream)
                .map(RegistryJson::parse)
                .reduce((merged, next) -> {
                    next.properties().forEach(each -> merged.set(each.getKey(),
                            mergeField(merged.path(each.getKey()), each.getValue())));
                    return merged;
                }).map(RegistryJson::sorted).orElse(null);
    }

    /** Later tags and properties replace those with the same key, and later rules those with the same name. */
    private static JsonNode mergeField(JsonNode earlier, JsonNode later) {
        if (earlier instanceof ObjectNode object && later instanceof ObjectNode more)
            return object.setAll(more);
        if (!earlier.isArray() || !later.isArray())
            return later;
        Map<JsonNode, JsonNode> byName = new LinkedHashMap<>();
        Stream.concat(earlier.valueStream(), later.valueStream())
                .forEach(each -> byName.put(each.has("name") ? each.get("name") : each, each));
        return RegistryJson.array().addAll(byName.values());
    }
}
