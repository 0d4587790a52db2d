package io.tidemark.broker.registry.change;

import io.tidemark.broker.registry.resolve.ParsedSchemas;
import io.tidemark.broker.registry.state.RegistryChange;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.RegistryMode;
import io.tidemark.broker.registry.state.SchemaContent;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.broker.registry.state.VersionKey;
import io.tidemark.common.schema.InvalidSchemaException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Adds a version with the id that another registry has given it. It never replaces a schema.
 *
 * @param key its version is the subject's next one unless it is positive
 * @param guid records name it in their headers, so if it is given, it is kept, and the text is not printed again
 * @param isVerbatim whether to store the schema without parsing it or resolving its references
 */
public record ImportSchema(ParsedSchemas schemas, VersionKey key, int id, Optional<UUID> guid,
        SchemaContent sent, boolean isVerbatim)
        implements
            RegistryChange<SubjectVersion> {

    @Override
    public boolean isIdempotent() {
        return true;
    }

    @Override
    public Decided<SubjectVersion> decide(RegistryImage image) {
        SubjectName subject = key.subject();
        Optional<SubmittedSchema> parsed = parse(image);
        SchemaContent canonical = parsed.map(SubmittedSchema::content).orElse(sent);
        Optional<SubjectVersion> holder = image.versions().withId(id, subject.wholeContext()).findFirst();
        boolean isIdUsable = holder.map(each -> each.content().equals(sent)
                || parsed.filter(schema -> isSame(image, each, schema)).isPresent()).orElse(true);
        Optional<SubjectVersion> existing = image.versions().withId(id, subject)
                .filter(each -> isIdUsable && each.isLive() && (key.version() <= 0 || each.key().equals(key)))
                .findFirst();
        if (existing.isPresent())
            return new Decided<>(List.of(), existing.get());
        if (image.mode(subject) != RegistryMode.IMPORT)
            throw RegistryError.NOT_PERMITTED
                    .exception("The " + subject.describe()
                            + " is not in IMPORT mode, so a new schema cannot have an id.");
        if (!isIdUsable)
            throw RegistryError.NOT_PERMITTED.exception("Another schema has the id " + id + ".");
        SchemaContent content = holder.map(SubjectVersion::content)
                .orElse(guid.isPresent() ? canonical.withText(sent.text()) : canonical);
        SubjectVersion added = new SubjectVersion(freeKey(image), id,
                holder.map(SubjectVersion::guid).or(() -> guid).orElseGet(content::guid), content, false, 0);
        return new Decided<>(NewVersions.add(image, added), added);
    }

    private Optional<SubmittedSchema> parse(RegistryImage image) {
        if (!isVerbatim)
            return Optional.of(SubmittedSchema.parse(image, schemas, key.subject(), sent, false));
        SubmittedSchema.requireSize(sent.text());
        if (sent.references().stream()
                .anyMatch(each -> each.name().isEmpty() || each.subject().isEmpty() || each.version() <= 0))
            throw new InvalidSchemaException(
                    "A reference needs a name, a subject and the number of a version.");
        return Optional.empty();
    }

    /** Registries print one schema differently, and may have normalized it. */
    private boolean isSame(RegistryImage image, SubjectVersion stored, SubmittedSchema schema) {
        SchemaContent canonical = schema.content();
        return stored.content().withText(canonical.text()).equals(canonical)
                && (schemas.isSameSchema(image, stored, canonical)
                        || schemas.equivalentTo(image, stored.context(), canonical, schema.parsed(), true)
                                .test(stored));
    }

    private VersionKey freeKey(RegistryImage image) {
        if (key.version() <= 0)
            return new VersionKey(key.subject(), NewVersions.nextNumber(image, key.subject()));
        if (image.unreadable().contains(key)
                || image.versions().find(key, true).filter(each -> each.id() != id).isPresent())
            throw RegistryError.NOT_PERMITTED.exception("Another schema is " + key + ".");
        return key;
    }
}
