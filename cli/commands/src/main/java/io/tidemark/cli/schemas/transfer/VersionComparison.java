package io.tidemark.cli.schemas.transfer;

import io.tidemark.cli.CommandException;
import io.tidemark.cli.registry.RegisteredVersion;
import io.tidemark.cli.registry.SchemaDefinition;
import io.tidemark.cli.registry.SchemaLinker;
import io.tidemark.cli.registry.VersionName;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.ParsedSchema;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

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
        try {
            if (present == null)
                parse(version);
            return holder.definition().equals(version.definition())
                    || normalized(holder).equals(normalized(version)) ? Optional.empty()
                            : Optional.of("its id " + version.id() + " belongs to another schema, in "
                                    + holder.name());
        } catch (InvalidSchemaException e) {
            return Optional.of("it is invalid: " + e.getMessage());
        }
    }

    /** Registries print the same schema differently. */
    private SchemaDefinition normalized(RegisteredVersion version) throws CommandException {
        return version.definition().withText(parse(version).normalizedText());
    }

    private ParsedSchema parse(RegisteredVersion version) throws CommandException {
        return SchemaLinker.parse(version.subject(), version.definition(),
                name -> target.find(name).or(() -> source.find(name)));
    }

    private static String qualifiedId(RegisteredVersion version) {
        return VersionName.contextOf(version.subject()) + version.id();
    }
}
