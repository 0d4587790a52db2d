package io.tidemark.cli.schemas.transfer;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.RegisteredVersion;
import io.tidemark.common.admin.registry.SchemaDefinition;
import io.tidemark.common.admin.registry.SchemaLinker;
import io.tidemark.common.admin.registry.VersionName;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.ParsedSchema;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.schema.SchemaType;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the versions of a source that a target cannot take with their ids and numbers. */
final class VersionComparison {

    private final RegistryDump source;
    private final RegistryDump target;
    /** A version for each id, by the prefix of its context and the id. */
    private final Map<String, RegisteredVersion> holders = new HashMap<>();

    VersionComparison(RegistryDump source, RegistryDump target) {
        this.source = source;
        this.target = target;
        target.versions().values().forEach(each -> holders.putIfAbsent(qualifiedId(each), each));
    }

    /** Returns why a version cannot be imported, and reserves its id against later ones. */
    Optional<String> conflict(RegisteredVersion version) throws CommandException {
        RegisteredVersion present = target.versions().get(version.name());
        if (present != null && present.id() != version.id())
            return Optional
                    .of("it has the id " + version.id() + " in the source, and " + present.id() + " here");
        if (present != null && present.deleted() && !version.deleted())
            return Optional.of("it is soft-deleted here, but not in the source");
        RegisteredVersion holder = holders.computeIfAbsent(qualifiedId(version), _ -> version);
        if (!isSameSchema(holder, version))
            return Optional.of("its id " + version.id() + " belongs to another schema, in " + holder.name());
        return present == null ? whyUnstorable(version).map(reason -> "it is invalid: " + reason)
                : Optional.empty();
    }

    /** Returns why a version's schema cannot be parsed; empty if it can. */
    Optional<String> parseFailure(RegisteredVersion version) throws CommandException {
        try {
            parse(version);
            return Optional.empty();
        } catch (InvalidSchemaException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private Optional<String> whyUnstorable(RegisteredVersion version) {
        SchemaDefinition schema = version.definition();
        if (Stream.of(SchemaType.values()).noneMatch(each -> each.name().equals(schema.schemaType())))
            return Optional.of("The type " + schema.schemaType() + " is unknown");
        if (schema.schema().isBlank() || schema.schema().length() > SchemaLimits.MAX_TEXT_CHARS
                || schema.references().size() > SchemaLimits.MAX_REFERENCES)
            return Optional.of("A schema must have 1 to %d characters, and at most %d references"
                    .formatted(SchemaLimits.MAX_TEXT_CHARS, SchemaLimits.MAX_REFERENCES));
        // Confluent's registry permits the permanent deletion of what only soft-deleted versions refer to.
        return schema.references().stream().map(each -> each.target(version.subject()))
                .filter(name -> find(name).isEmpty() && !(version.deleted() && name.version() > 0))
                .findFirst()
                .map(name -> "The referenced " + name + " is missing");
    }

    /** Registries print the same schema differently. */
    private boolean isSameSchema(RegisteredVersion one, RegisteredVersion other) throws CommandException {
        try {
            return one.definition().equals(other.definition()) || identity(one).equals(identity(other));
        } catch (InvalidSchemaException e) {
            return false;
        }
    }

    private SchemaDefinition identity(RegisteredVersion version) throws CommandException {
        return version.definition().withText(parse(version).identity(true));
    }

    private Optional<RegisteredVersion> find(VersionName name) {
        return target.find(name).or(() -> source.find(name));
    }

    private ParsedSchema parse(RegisteredVersion version) throws CommandException {
        return SchemaLinker.parse(version.subject(), version.definition(), this::find);
    }

    private static String qualifiedId(RegisteredVersion version) {
        return VersionName.contextOf(version.subject()) + version.id();
    }
}
