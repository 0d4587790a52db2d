package io.tidemark.broker.registry.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.tidemark.common.schema.SchemaType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What an id stands for. Versions with equal content share their id.
 *
 * @param metadata tags and properties as {@link RegistryJson#sorted} writes them; only clients interpret them
 * @param ruleSet the rules that clients apply to records, likewise
 */
public record SchemaContent(SchemaType type, String text, List<VersionReference> references,
        @Nullable String metadata, @Nullable String ruleSet) {

    public SchemaContent {
        references = List.copyOf(references);
    }

    /** Reads the fields that requests and stored records have in common. A missing text is empty. */
    public static SchemaContent from(JsonNode json) {
        JsonNode listed = json.path("references");
        if (json.hasNonNull("references") && !listed.isArray())
            throw RegistryError.BAD_REQUEST.exception("The field 'references' must be an array.");
        List<VersionReference> references = new ArrayList<>();
        for (JsonNode each : listed)
            references.add(new VersionReference(RegistryJson.text(each, "name", ""),
                    RegistryJson.text(each, "subject", ""), RegistryJson.integer(each, "version", 0)));
        String type = RegistryJson.text(json, "schemaType", "");
        return new SchemaContent(
                type.isEmpty() ? SchemaType.AVRO
                        : RegistryJson.constant(SchemaType.class, "schema type", type,
                                RegistryError.INVALID_SCHEMA),
                RegistryJson.text(json, "schema", ""), references, RegistryJson.sorted(json.get("metadata")),
                RegistryJson.sorted(json.get("ruleSet")));
    }

    /** Adds the fields that {@link #from} reads. */
    public ObjectNode addTo(ObjectNode json) {
        json.put("schemaType", type.name());
        for (VersionReference each : references)
            json.withArrayProperty("references").addObject().put("name", each.name())
                    .put("subject", each.subject())
                    .put("version", each.version());
        if (metadata != null)
            json.putRawValue("metadata", new RawValue(metadata));
        if (ruleSet != null)
            json.putRawValue("ruleSet", new RawValue(ruleSet));
        return json.put("schema", text);
    }

    public SchemaContent withText(String other) {
        return new SchemaContent(type, other, references, metadata, ruleSet);
    }

    public SchemaContent withReferences(List<VersionReference> others) {
        return new SchemaContent(type, text, others, metadata, ruleSet);
    }

    /** Returns its references by what they mean in a context, whatever their order and spelling are. */
    public Set<Map.Entry<String, VersionKey>> targets(String context) {
        return references.stream().map(each -> Map.entry(each.name(), each.target(context)))
                .collect(Collectors.toSet());
    }

    /** Returns a property of the metadata. */
    public Optional<String> property(String name) {
        return Optional.ofNullable(metadata)
                .map(each -> RegistryJson.parse(each).path("properties").get(name))
                .map(JsonNode::asText);
    }

    /** Computes the GUID: the MD5 of everything but the type. */
    public UUID guid() {
        MessageDigest digest = md5();
        digest.update(text.getBytes(StandardCharsets.UTF_8));
        for (VersionReference each : references) {
            digest.update((each.name() + each.subject()).getBytes(StandardCharsets.UTF_8));
            digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(each.version()).flip());
        }
        if (metadata != null)
            digest.update(metadata.getBytes(StandardCharsets.UTF_8));
        if (ruleSet != null)
            digest.update(ruleSet.getBytes(StandardCharsets.UTF_8));
        ByteBuffer hash = ByteBuffer.wrap(digest.digest());
        return new UUID(hash.getLong(), hash.getLong());
    }

    /** Returns the GUID with a text; empty if that is malformed. */
    public static Optional<UUID> parseGuid(String text) {
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(UUID.fromString(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static MessageDigest md5() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This Java has no MD5", e);
        }
    }
}
