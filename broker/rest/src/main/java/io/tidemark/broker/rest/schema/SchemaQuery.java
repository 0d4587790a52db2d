package io.tidemark.broker.rest.schema;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tidemark.broker.http.HttpCall;
import io.tidemark.broker.http.HttpCaller;
import io.tidemark.broker.rest.call.JsonReplies;
import io.tidemark.common.schema.SchemaType;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A call to the registry that names a schema.
 *
 * @param subject selects the context of an id; otherwise empty
 * @param id the schema's, if the reply will lack it; otherwise 0
 * @param body empty for a GET
 * @param needsSubject whether the id must be that of a version of the subject
 */
public record SchemaQuery(List<String> path, String subject, int id, String body, boolean needsSubject) {
    private SchemaQuery(List<String> path, String body) {
        this(path, "", 0, body, false);
    }

    /** Returns the call for the id in a stored record, whose schema may belong to any subject. */
    public static SchemaQuery byId(int id, String subject) {
        return new SchemaQuery(List.of("schemas", "ids", Integer.toString(id)), subject, id, "", false);
    }

    /** Returns the call for the id in a write. An id from another environment may name any schema here. */
    public static SchemaQuery byIdWithin(int id, String subject) {
        return new SchemaQuery(byId(id, subject).path(), subject, id, "", true);
    }

    public static SchemaQuery byGuid(UUID guid) {
        return new SchemaQuery(List.of("schemas", "guids", guid.toString()), "");
    }

    /** Returns the call for a version, which is a number or {@code latest}. */
    public static SchemaQuery byVersion(String subject, String version) {
        return new SchemaQuery(List.of("subjects", subject, "versions", version), "");
    }

    /** Returns the call that registers a schema, unless the subject has it already. */
    public static SchemaQuery registering(String subject, SchemaType type, String text) {
        return new SchemaQuery(List.of("subjects", subject, "versions"), JsonNodeFactory.instance
                .objectNode().put("schemaType", type.name()).put("schema", text).toString());
    }

    HttpCall toCall(HttpCaller caller) {
        return new HttpCall(caller, body.isEmpty() ? "GET" : "POST", path,
                subject.isEmpty() ? Map.of() : Map.of("subject", List.of(subject)),
                Map.of("content-type", JsonReplies.JSON, "confluent-accept-unknown-properties", "true"),
                body);
    }
}
