package io.tidemark.broker.registry.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryJson;
import io.tidemark.broker.registry.state.RegistryMode;
import io.tidemark.broker.registry.state.RegistryRecord;
import io.tidemark.broker.registry.state.RegistryRecord.ClearSubject;
import io.tidemark.broker.registry.state.RegistryRecord.DeleteSubject;
import io.tidemark.broker.registry.state.RegistryRecord.PutConfig;
import io.tidemark.broker.registry.state.RegistryRecord.PutMode;
import io.tidemark.broker.registry.state.RegistryRecord.PutVersion;
import io.tidemark.broker.registry.state.RegistryRecord.RemoveVersion;
import io.tidemark.broker.registry.state.RegistryRecord.ReserveIds;
import io.tidemark.broker.registry.state.SchemaContent;
import io.tidemark.broker.registry.state.SubjectConfig;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.broker.registry.state.VersionKey;
import io.tidemark.common.schema.SchemaType;
import java.util.UUID;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/**
 * The records of {@code _schemas}, in the format of Confluent's registry. Keys and values are JSON objects, and a null
 * value removes its key. Compaction compares keys as bytes, so the order of their fields is part of the format.
 *
 * <pre>
 *   keytype         rest of the key             value
 *   SCHEMA          subject, version, magic 1   subject, version, id, guid, schemaType, references, schema, deleted
 *   CONFIG          subject, magic 0            compatibilityLevel and the other fields of a config
 *   MODE            subject, magic 0            mode
 *   DELETE_SUBJECT  subject, magic 0            subject, version
 *   CLEAR_SUBJECT   subject, magic 0            subject
 *   CONTEXT         tenant, context, magic 0    tenant, context, and maxId, which is our own
 * </pre>
 */
final class SchemaRecordFormat {

    private SchemaRecordFormat() {}

    static SimpleRecord encode(RegistryRecord record, long timestampMs) {
        ObjectNode value = value(record);
        return new SimpleRecord(timestampMs, RegistryJson.bytes(key(record)),
                value == null ? null : RegistryJson.bytes(value));
    }

    private static ObjectNode key(RegistryRecord record) {
        return switch (record) {
            case PutVersion put -> key(put.version().key());
            case RemoveVersion remove -> key(remove.key());
            case DeleteSubject delete -> key("DELETE_SUBJECT", subject(delete.subject()), 0);
            case ClearSubject clear -> key("CLEAR_SUBJECT", subject(clear.scope()), 0);
            case PutConfig put -> key("CONFIG", subject(put.scope()), 0);
            case PutMode put -> key("MODE", subject(put.scope()), 0);
            case ReserveIds reserve -> key("CONTEXT", context(reserve.context()), 0);
        };
    }

    private static ObjectNode key(VersionKey key) {
        return key("SCHEMA", subject(key.subject()).put("version", key.version()), 1);
    }

    private static ObjectNode key(String type, ObjectNode fields, int magic) {
        return RegistryJson.object().put("keytype", type).<ObjectNode>setAll(fields).put("magic", magic);
    }

    private static @Nullable ObjectNode value(RegistryRecord record) {
        return switch (record) {
            case PutVersion put -> value(put.version());
            case RemoveVersion _ -> null;
            case DeleteSubject(SubjectName subject, int last) ->
                last == 0 ? null : subject(subject).put("version", last);
            case ClearSubject clear -> subject(clear.scope());
            case PutConfig put ->
                put.config() == null ? null : subject(put.scope()).setAll(put.config().toJson());
            case PutMode put ->
                put.mode() == null ? null : subject(put.scope()).put("mode", put.mode().name());
            case ReserveIds(String context, int maxId) -> context(context).put("maxId", maxId);
        };
    }

    private static ObjectNode value(SubjectVersion version) {
        ObjectNode value = version.toJson().put("deleted", version.isDeleted());
        return version.content().type() == SchemaType.AVRO ? value.without("schemaType") : value;
    }

    private static ObjectNode subject(SubjectName scope) {
        return RegistryJson.object().put("subject",
                scope.equals(SubjectName.DEFAULT) ? null : scope.toString());
    }

    private static ObjectNode context(String context) {
        return RegistryJson.object().put("tenant", "default").put("context", context);
    }

    /**
     * Returns what a record changes; null for one without an effect here, such as NOOP.
     *
     * @throws RegistryException if it is malformed
     */
    static @Nullable RegistryRecord decode(JsonNode key, @Nullable JsonNode value, long timestampMs) {
        SubjectName scope = scope(key);
        return switch (RegistryJson.text(key, "keytype", "")) {
            case "SCHEMA" -> version(versionKey(key), value, timestampMs);
            case "CONFIG" -> new PutConfig(scope, value == null ? null : SubjectConfig.from(value));
            case "MODE" -> new PutMode(scope, value == null ? null : RegistryMode.from(value));
            case "DELETE_SUBJECT" ->
                new DeleteSubject(scope, value == null ? 0 : RegistryJson.integer(value, "version", 0));
            case "CLEAR_SUBJECT" -> value == null ? null : new ClearSubject(scope);
            case "CONTEXT" -> value == null ? null
                    : new ReserveIds(RegistryJson.text(key, "context", SubjectName.DEFAULT_CONTEXT),
                            RegistryJson.integer(value, "maxId", 0));
            case "" -> throw RegistryError.BAD_REQUEST.exception("The key has no 'keytype'.");
            default -> null;
        };
    }

    static boolean isVersionKey(JsonNode key) {
        return key.path("keytype").asText().equals("SCHEMA");
    }

    /** Returns the version that a key names; its number is 0 if there is none. */
    static VersionKey versionKey(JsonNode key) {
        return new VersionKey(scope(key), key.path("version").asInt());
    }

    private static SubjectName scope(JsonNode key) {
        return SubjectName.parse(key.path("subject").asText(""));
    }

    private static RegistryRecord version(VersionKey key, @Nullable JsonNode value, long timestampMs) {
        if (value == null)
            return new RemoveVersion(key);
        SchemaContent content = SchemaContent.from(value);
        int id = RegistryJson.integer(value, "id", -1);
        if (id < 0 || key.version() < 1 || content.text().isEmpty())
            throw RegistryError.BAD_REQUEST.exception("The id, the version or the schema is missing.");
        UUID guid = SchemaContent.parseGuid(RegistryJson.text(value, "guid", "")).orElseGet(content::guid);
        return new PutVersion(
                new SubjectVersion(key, id, guid, content, value.path("deleted").asBoolean(), timestampMs));
    }
}
