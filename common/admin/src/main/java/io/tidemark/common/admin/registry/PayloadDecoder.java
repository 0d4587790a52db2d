package io.tidemark.common.admin.registry;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.records.RecordPart;
import io.tidemark.common.admin.text.RawJson;
import io.tidemark.common.schema.DecimalForm;
import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.ParsedSchema;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.schema.SchemaType;
import io.tidemark.common.schema.json.JsonSchema;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decodes the keys or the values of a topic, and caches their schemas. */
public final class PayloadDecoder {

    /** A key or value as JSON, with the id of its schema. */
    public record DecodedPayload(int schemaId, RawJson json) {}

    /** @param parsed null for a JSON schema, whose payloads are shown even if they do not match it */
    private record WriterSchema(int id, boolean isProtobuf, @Nullable ParsedSchema parsed) {

        String toJson(ByteBuffer payload, int maxChars) {
            return parsed == null ? JsonSchema.toJsonUnvalidated(payload, maxChars)
                    : parsed.show(payload, maxChars, DecimalForm.STRING);
        }
    }

    /** The cache is emptied beyond this many characters of schemas, of which an entry counts at least a thousand. */
    private static final int MAX_CACHED_CHARS = 2 * SchemaLimits.MAX_RESOLVED_CHARS;
    private static final int ENTRY_CHARS = 1_000;

    private final RegistryClient registry;
    private final String subject;
    private final Map<String, Optional<WriterSchema>> cache = new HashMap<>();
    private long cachedChars;

    public PayloadDecoder(RegistryClient registry, String topic, RecordPart part) {
        this.registry = registry;
        subject = topic + "-" + part.label();
    }

    /**
     * Decodes a payload.
     *
     * @throws InvalidPayloadException if the fault is in the record or its schema
     * @throws CommandException if the registry is unavailable or refuses the request
     */
    public DecodedPayload decode(TaggedPayload tagged) throws CommandException {
        return decode(tagged, Integer.MAX_VALUE);
    }

    /** The same for a payload of limited size. */
    public DecodedPayload decode(TaggedPayload tagged, int maxChars) throws CommandException {
        try {
            WriterSchema schema = schemaOf(tagged)
                    .orElseThrow(() -> new InvalidSchemaException("the registry has no such schema"));
            return new DecodedPayload(schema.id(), new RawJson(schema.toJson(tagged.payload(), maxChars)));
        } catch (InvalidSchemaException | InvalidPayloadException e) {
            throw new InvalidPayloadException(tagged.schemaName() + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the name of a payload's Protobuf message, for which its first bytes suffice; empty for other types of
     * schemas, and if the payload or its schema is invalid.
     */
    public Optional<String> messageName(TaggedPayload tagged) throws CommandException {
        try {
            return schemaOf(tagged).filter(WriterSchema::isProtobuf).map(WriterSchema::parsed)
                    .flatMap(each -> each.recordName(tagged.payload()));
        } catch (InvalidSchemaException | InvalidPayloadException _) {
            return Optional.empty();
        }
    }

    /** Returns a version that has the schema of a payload. */
    public Optional<RegisteredVersion> find(TaggedPayload tagged) throws CommandException {
        return tagged.guid() == null ? registry.findById(tagged.id(), subject)
                : registry.findByGuid(tagged.guid());
    }

    private Optional<WriterSchema> schemaOf(TaggedPayload tagged) throws CommandException {
        String name = tagged.schemaName();
        if (!cache.containsKey(name))
            cache.put(name, load(tagged));
        return Objects.requireNonNull(cache.get(name));
    }

    private Optional<WriterSchema> load(TaggedPayload tagged) throws CommandException {
        if (cachedChars > MAX_CACHED_CHARS) {
            cache.clear();
            cachedChars = 0;
        }
        Optional<RegisteredVersion> found = counted(find(tagged));
        if (found.isEmpty())
            return Optional.empty();
        RegisteredVersion version = found.get();
        if (version.definition().schemaType().equals(SchemaType.JSON.name()))
            return Optional.of(new WriterSchema(version.id(), false, null));
        return Optional.of(new WriterSchema(version.id(), version.definition().isProtobuf(),
                SchemaLinker.parse(version.subject(), version.definition(),
                        name -> counted(registry.find(name)))));
    }

    private Optional<RegisteredVersion> counted(Optional<RegisteredVersion> version) {
        cachedChars += ENTRY_CHARS + version.map(each -> each.definition().schema().length()).orElse(0);
        return version;
    }
}
