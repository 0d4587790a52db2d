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
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Adds a version with the id that another registry has given it. It never replaces a schema.
 *
 * @param key its version is the subject's next one unless it is positive
 * @param guid records name it in their headers, so if it is given, it is kept, and the text is not printed again
 */
public record ImportSchema(ParsedSchemas schemas, VersionKey key, int id, Optional<UUID> guid,
        SchemaContent sent)
        implements
            RegistryChange<SubjectVersion> {

    @Override
    public boolean isIdempotent() {
        return true;
    }

    @Override
    public Decided<SubjectVersion> decide(RegistryImage image) {
        SubjectName subject = key.subject();
        SchemaContent canonical = SubmittedSchema.parse(image, schemas, subject, sent, false).content();
        Optional<SubjectVersion> holder = image.versions().withId(id, subject.wholeContext()).findFirst();
        boolean isIdUsable = holder.map(each -> isSame(image, each, canonical)).orElse(true);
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

    private boolean isSame(RegistryImage image, SubjectVersion stored, SchemaContent canonical) {
        return stored.content().equals(sent) || (stored.content().withText(canonical.text()).equals(canonical)
                && schemas.isSameSchema(image, stored, canonical));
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
