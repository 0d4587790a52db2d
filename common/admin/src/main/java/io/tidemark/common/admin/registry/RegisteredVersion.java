package io.tidemark.common.admin.registry;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.JsonLines.OmitNull;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A version of a subject, with the fields of the registry's API.
 *
 * @param guid null if the registry is too old to have one
 * @param deleted whether it is soft-deleted
 */
public record RegisteredVersion(String subject, int version, int id, @OmitNull @Nullable String guid,
        boolean deleted,
        @Inline SchemaDefinition definition) {

    /** Whether an object has the fields that every version has. */
    public static boolean isComplete(JsonNode json) {
        return json.path("subject").isTextual() && json.path("schema").isTextual() && json.path("id").isInt()
                && json.path("version").isInt() && !json.path("subject").asText().isEmpty()
                && json.path("id").asInt() >= 0 && json.path("version").asInt() > 0;
    }

    public static RegisteredVersion from(JsonNode json) {
        return new RegisteredVersion(json.path("subject").asText(), json.path("version").asInt(),
                json.path("id").asInt(), json.path("guid").textValue(), json.path("deleted").asBoolean(),
                SchemaDefinition.from(json));
    }

    /** Returns the versions to which it refers. */
    public List<VersionName> targets() {
        return definition.references().stream().map(each -> each.target(subject)).toList();
    }

    public VersionName name() {
        return new VersionName(subject, version);
    }
}
