package io.tidemark.broker.registry.change;

import io.tidemark.broker.registry.resolve.ParsedSchemas;
import io.tidemark.broker.registry.state.RegistryChange;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.RegistryMode;
import io.tidemark.broker.registry.state.RegistryRecord;
import io.tidemark.broker.registry.state.SchemaContent;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.broker.registry.state.VersionKey;
import io.tidemark.broker.registry.state.VersionReference;
import io.tidemark.common.schema.InvalidSchemaException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Makes a schema the next version of a subject. If a live version has it already, that is the result, in any mode. */
public final class RegisterSchema implements RegistryChange<SubjectVersion> {

    private final ParsedSchemas schemas;
    private final SubjectName subject;
    private final SchemaContent sent;
    private final boolean normalize;
    private final int wantedVersion;
    private final CompatibilityCheck compatibility;

    /** @param wantedVersion if positive, the number that the version must have */
    public RegisterSchema(ParsedSchemas schemas, SubjectName subject, SchemaContent sent, boolean normalize,
            int wantedVersion) {
        this.schemas = schemas;
        this.subject = subject;
        this.sent = sent;
        this.normalize = normalize;
        this.wantedVersion = wantedVersion;
        compatibility = new CompatibilityCheck(schemas);
    }

    @Override
    public boolean isIdempotent() {
        return true;
    }

    @Override
    public Decided<SubjectVersion> decide(RegistryImage image) {
        SchemaLookup lookup = new SchemaLookup(image, schemas, subject, false);
        SubmittedSchema plain;
        try {
            plain = SubmittedSchema.of(image, schemas, subject, withText(image), normalize);
        } catch (InvalidSchemaException e) {
            return unchanged(lookup.findVerbatim(sent)).orElseThrow(() -> e);
        }
        SubmittedSchema schema = plain.withInheritedContract(image);
        return unchanged(
                lookup.find(schema, List.of(schema.content(), plain.withOwnContract(image).content())))
                .orElseGet(() -> add(image, schema));
    }

    private Optional<Decided<SubjectVersion>> unchanged(Optional<SubjectVersion> existing) {
        return existing.filter(each -> wantedVersion <= 0 || each.version() == wantedVersion)
                .map(each -> new Decided<>(List.of(), each));
    }

    /** A request with only metadata or rules means the schema of the latest version. */
    private SchemaContent withText(RegistryImage image) {
        if (!sent.text().isEmpty() || (sent.metadata() == null && sent.ruleSet() == null))
            return sent;
        return image.versions().newestFirst(subject, false).findFirst().map(SubjectVersion::content)
                .map(latest -> new SchemaContent(latest.type(), latest.text(), latest.references(),
                        sent.metadata(),
                        sent.ruleSet()))
                .orElse(sent);
    }

    private Decided<SubjectVersion> add(RegistryImage image, SubmittedSchema schema) {
        requireAcceptable(image, schema);
        int number = NewVersions.nextNumber(image, subject);
        if (wantedVersion > 0 && wantedVersion != number)
            throw new InvalidSchemaException(
                    "The next version is " + number + ", not " + wantedVersion + ".");
        SchemaContent content = schema.content();
        UUID guid = content.guid();
        int id = image.versions().withGuid(guid, subject.wholeContext())
                .filter(each -> each.content().equals(content))
                .findFirst().map(SubjectVersion::id)
                .orElseGet(() -> NewVersions.nextId(image, subject.context()));
        SubjectVersion added = new SubjectVersion(new VersionKey(subject, number), id, guid, content, false,
                0);
        List<RegistryRecord> records = NewVersions.add(image, added);
        // The new version takes the place of soft-deleted ones with the same schema.
        image.versions().withId(id, subject)
                .filter(each -> each.isDeleted()
                        && image.versions().referringTo(each.key()).findAny().isEmpty())
                .forEach(each -> records.add(new RegistryRecord.RemoveVersion(each.key())));
        return new Decided<>(records, added);
    }

    private void requireAcceptable(RegistryImage image, SubmittedSchema schema) {
        image.requireWritable(subject);
        if (image.mode(subject) == RegistryMode.IMPORT)
            throw RegistryError.NOT_PERMITTED
                    .exception(
                            "The " + subject.describe() + " is in IMPORT mode, so a new schema needs an id.");
        for (VersionReference each : schema.content().references()) {
            if (image.versions().require(each.target(subject.context()), true).isDeleted())
                throw new InvalidSchemaException("The reference '" + each.name() + "' is to a deleted version.");
        }
        new DefectCheck(image, schemas).requireNoNewDefect(schema);
        List<String> reasons = compatibility.asNextVersion(image, schema);
        if (!reasons.isEmpty())
            throw RegistryError.INCOMPATIBLE_SCHEMA.exception(
                    "Schema being registered is incompatible with an earlier schema for subject '%s' (%s): %s"
                            .formatted(subject, image.config(subject).level(), String.join("; ", reasons)));
    }
}
