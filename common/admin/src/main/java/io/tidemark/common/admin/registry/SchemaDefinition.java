package io.tidemark.common.admin.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.tidemark.common.admin.text.JsonLines.OmitNull;
import io.tidemark.common.admin.text.RawJson;
import io.tidemark.common.schema.SchemaType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What an id stands for, with the fields of the registry's API. */
public record SchemaDefinition(String schemaType, List<NamedReference> references,
        @OmitNull @Nullable RawJson metadata,
        @OmitNull @Nullable RawJson ruleSet, String schema) {

    /** The version that a name in the schema stands for. */
    public record NamedReference(String name, String subject, int version) {

        /** Returns the version; it is in the context of the referring subject, unless it names another. */
        public VersionName target(String referrer) {
            String qualified = subject.startsWith(":.") ? subject : VersionName.contextOf(referrer) + subject;
            return new VersionName(VersionName.withoutDefaultContext(qualified), version);
        }
    }

    static SchemaDefinition from(JsonNode json) {
        List<NamedReference> references = json.path("references").valueStream()
                .map(each -> new NamedReference(each.path("name").asText(), each.path("subject").asText(),
                        each.path("version").asInt()))
                .toList();
        return new SchemaDefinition(json.path("schemaType").asText(SchemaType.AVRO.name()), references,
                RestJson.sorted(json.path("metadata")), RestJson.sorted(json.path("ruleSet")),
                json.path("schema").asText());
    }

    ObjectNode toJson() {
        ObjectNode json = RestJson.object().put("schemaType", schemaType).put("schema", schema);
        for (NamedReference each : references)
            json.withArrayProperty("references").addObject().put("name", each.name())
                    .put("subject", each.subject())
                    .put("version", each.version());
        if (metadata != null)
            json.putRawValue("metadata", new RawValue(metadata.text()));
        if (ruleSet != null)
            json.putRawValue("ruleSet", new RawValue(ruleSet.text()));
        return json;
    }

    boolean isProtobuf() {
        return schemaType.equals(SchemaType.PROTOBUF.name());
    }

    public SchemaDefinition withReferences(List<NamedReference> others) {
        return new SchemaDefinition(schemaType, others, metadata, ruleSet, schema);
    }

    public SchemaDefinition withText(String text) {
        return new SchemaDefinition(schemaType, references, metadata, ruleSet, text);
    }
}
