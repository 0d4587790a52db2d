package io.tidemark.broker.registry.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.tidemark.common.schema.CompatibilityPolicy;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The config of a subject or a context.
 *
 * @param fields the validated texts of those that are set, by their names in the API
 */
public record SubjectConfig(Map<String, String> fields) {

    public static final String LEVEL = "compatibilityLevel";
    public static final SubjectConfig EMPTY = new SubjectConfig(Map.of());
    static final SubjectConfig DEFAULTS = new SubjectConfig(
            Map.of(LEVEL, CompatibilityLevel.BACKWARD.name()));

    private static final String POLICY = "compatibilityPolicy";
    private static final Set<String> TEXTS = Set.of(LEVEL, POLICY, "alias", "compatibilityGroup");
    private static final Set<String> FLAGS = Set.of("normalize", "validateFields", "validateRules");
    private static final Set<String> OBJECTS = Set.of("defaultMetadata", "overrideMetadata", "defaultRuleSet",
            "overrideRuleSet");

    public SubjectConfig {
        fields = Map.copyOf(fields);
    }

    /** Reads the fields of a config, and ignores others. */
    public static SubjectConfig from(JsonNode json) {
        Map<String, String> fields = new HashMap<>();
        Stream.of(TEXTS, FLAGS, OBJECTS).flatMap(Set::stream).filter(json::hasNonNull)
                .forEach(name -> fields.put(name, read(json, name)));
        return new SubjectConfig(fields);
    }

    private static String read(JsonNode json, String name) {
        if (OBJECTS.contains(name))
            return Objects.requireNonNull(RegistryJson.sorted(json.get(name)));
        String text = RegistryJson.text(json, name, "");
        if (FLAGS.contains(name) && !text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false"))
            throw RegistryError.BAD_REQUEST.exception("The field '" + name + "' must be true or false.");
        RegistryError invalid = RegistryError.INVALID_COMPATIBILITY;
        return switch (name) {
            case LEVEL ->
                RegistryJson.constant(CompatibilityLevel.class, "compatibility level", text, invalid).name();
            case POLICY -> RegistryJson
                    .constant(CompatibilityPolicy.class, "compatibility policy", text, invalid).name();
            default -> text;
        };
    }

    public ObjectNode toJson() {
        ObjectNode json = RegistryJson.object();
        new TreeMap<>(fields).forEach((name, text) -> {
            if (OBJECTS.contains(name))
                json.putRawValue(name, new RawValue(text));
            else if (FLAGS.contains(name))
                json.put(name, Boolean.parseBoolean(text));
            else
                json.put(name, text);
        });
        return json;
    }

    /** Returns this config, with the other's value for each field that this one does not set. */
    public SubjectConfig orElse(SubjectConfig other) {
        Map<String, String> merged = new HashMap<>(other.fields);
        merged.putAll(fields);
        return new SubjectConfig(merged);
    }

    public CompatibilityLevel level() {
        return field(LEVEL).map(CompatibilityLevel::valueOf).orElse(CompatibilityLevel.BACKWARD);
    }

    public CompatibilityPolicy policy() {
        return field(POLICY).map(CompatibilityPolicy::valueOf).orElse(CompatibilityPolicy.STRICT);
    }

    public boolean isOn(String flag) {
        return Boolean.parseBoolean(fields.get(flag));
    }

    /** Returns a field, unless it is missing or empty. */
    public Optional<String> field(String name) {
        return Optional.ofNullable(fields.get(name)).filter(each -> !each.isEmpty());
    }
}
