package io.tidemark.broker.registry.validation;

import io.tidemark.broker.registry.resolve.ParsedSchemas;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.broker.registry.state.VersionKey;
import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.ParsedSchema;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Judges the keys, or the values, of one batch by one image. Owned by a thread of the pool. */
final class FieldExamination {
    /** @param dependsOnImage whether a newer image might permit the field */
    record Objection(String why, boolean dependsOnImage) {}

    private final SubjectRule rule;
    private final boolean decodes;
    private final RegistryImage image;
    private final ParsedSchemas schemas;
    private final RecordNames names;

    /** Only the last schema is kept beside the node's cache, since one can take tens of megabytes. */
    private final Map<VersionKey, ParsedSchema> parsed = new HashMap<>();

    FieldExamination(SubjectRule rule, boolean decodes, RegistryImage image, ParsedSchemas schemas,
            RecordNames names) {
        this.rule = rule;
        this.decodes = decodes;
        this.image = image;
        this.schemas = schemas;
        this.names = names;
    }

    Optional<Objection> examine(SerializedField field) {
        SchemaIdentifier schema = field.schema();
        if (schema == null)
            return invalid(field.header() == null
                    ? "has no schema id. Write it with a serializer that uses the schema registry."
                    : "has no schema GUID in the header " + rule.side().header() + ".");
        try {
            return examine(field, schema);
        } catch (InvalidPayloadException e) {
            return invalid("does not match " + schema + ": " + e.getMessage());
        } catch (InvalidSchemaException e) {
            return unknown("has " + schema + ", which the broker cannot parse.");
        }
    }

    private Optional<Objection> examine(SerializedField field, SchemaIdentifier schema) {
        SubjectVersion version = rule.find(image, schema, any -> recordName(any, field)).orElse(null);
        if (version == null)
            return unknown("has " + schema + ", which is not registered under the subject '" + rule.describe()
                    + "'.");
        if (!decodes)
            return Optional.empty();
        if (!field.isWhole())
            return invalid("has " + field.length() + " bytes, and this broker decodes at most "
                    + field.start().limit()
                    + ". Give it a larger heap, or switch off schema.payload.validation.");
        parse(version).validate(field.payload(version.content().type()));
        return Optional.empty();
    }

    private Optional<String> recordName(SubjectVersion version, SerializedField field) {
        return names.known(version).or(() -> {
            Optional<String> name = parse(version).recordName(field.payload(version.content().type()));
            name.ifPresent(found -> names.add(version, found));
            return name;
        });
    }

    private ParsedSchema parse(SubjectVersion version) {
        if (!parsed.containsKey(version.key()))
            parsed.clear();
        return parsed.computeIfAbsent(version.key(), _ -> schemas.of(image, version));
    }

    private Optional<Objection> invalid(String predicate) {
        return Optional.of(new Objection("The " + rule.side().noun() + " " + predicate, false));
    }

    private Optional<Objection> unknown(String predicate) {
        return Optional.of(new Objection("The " + rule.side().noun() + " " + predicate, true));
    }
}
