package io.tidemark.broker.registry.state;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.UUID;

/**
 * A schema as it is registered under a subject.
 *
 * @param id unique within the subject's context
 * @param isDeleted whether it is soft-deleted: hidden, but still found by its id
 * @param timestampMs that of its record; 0 until the record is written
 */
public record SubjectVersion(VersionKey key, int id, UUID guid, SchemaContent content, boolean isDeleted,
        long timestampMs) {

    public SubjectName subject() {
        return key.subject();
    }

    public String context() {
        return key.subject().context();
    }

    public int version() {
        return key.version();
    }

    public boolean isLive() {
        return !isDeleted;
    }

    public SubjectVersion softDeleted() {
        return new SubjectVersion(key, id, guid, content, true, timestampMs);
    }

    /** Returns the fields that responses and stored records have in common. */
    public ObjectNode toJson() {
        return content
                .addTo(RegistryJson.object().put("subject", subject().toString()).put("version", version())
                        .put("id", id).put("guid", guid.toString()));
    }
}
