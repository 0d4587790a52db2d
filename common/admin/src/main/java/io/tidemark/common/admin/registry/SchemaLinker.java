package io.tidemark.common.admin.registry;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.SchemaDefinition.NamedReference;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.ParsedSchema;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.schema.SchemaSource;
import io.tidemark.common.schema.SchemaType;
import io.tidemark.common.schema.parse.SchemaParser;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/** Parses a schema together with all that it refers to. */
public final class SchemaLinker {

    /** Finds the targets of references. */
    public interface VersionLookup {
        Optional<RegisteredVersion> find(VersionName name) throws CommandException;
    }

    private final VersionLookup versions;
    private final SequencedMap<String, String> texts = new LinkedHashMap<>();
    /** Where two references have one name, that of a referrer wins, as in the registry. */
    private final Map<String, VersionName> targets = new HashMap<>();
    private final Set<String> entered = new HashSet<>();
    private long chars;

    private SchemaLinker(VersionLookup versions) {
        this.versions = versions;
    }

    /**
     * Parses a schema of a subject.
     *
     * @throws InvalidSchemaException if it is malformed or too large, or a reference is missing or circular
     */
    public static ParsedSchema parse(String subject, SchemaDefinition schema, VersionLookup versions)
            throws CommandException {
        SchemaType type = Stream.of(SchemaType.values())
                .filter(each -> each.name().equals(schema.schemaType())).findAny()
                .orElseThrow(
                        () -> new InvalidSchemaException("The type " + schema.schemaType() + " is unknown"));
        SchemaLinker linker = new SchemaLinker(versions);
        linker.addReferences(subject, schema, 0);
        return SchemaParser.parse(new SchemaSource(type, schema.schema(), linker.texts));
    }

    private void addReferences(String subject, SchemaDefinition schema, int depth) throws CommandException {
        schema.references().forEach(each -> targets.putIfAbsent(each.name(), each.target(subject)));
        chars += schema.schema().length();
        if (depth > SchemaLimits.MAX_DEPTH || targets.size() > SchemaLimits.MAX_REFERENCES
                || chars > SchemaLimits.MAX_RESOLVED_CHARS)
            throw new InvalidSchemaException(
                    "A schema may have %d references, in chains of %d, with %d characters in all"
                            .formatted(SchemaLimits.MAX_REFERENCES, SchemaLimits.MAX_DEPTH,
                                    SchemaLimits.MAX_RESOLVED_CHARS));
        for (NamedReference each : schema.references()) {
            if (texts.containsKey(each.name()))
                continue;
            VersionName name = Objects.requireNonNull(targets.get(each.name()));
            if (!entered.add(each.name()))
                throw new InvalidSchemaException("The reference to " + name + " is circular");
            RegisteredVersion target = versions.find(name)
                    .orElseThrow(() -> new InvalidSchemaException("The referenced " + name + " is missing"));
            addReferences(target.subject(), target.definition(), depth + 1);
            texts.put(each.name(), target.definition().schema());
        }
    }
}
