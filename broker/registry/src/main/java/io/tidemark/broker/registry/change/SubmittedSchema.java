package io.tidemark.broker.registry.change;

import io.tidemark.broker.registry.resolve.ParsedSchemas;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.SchemaContent;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.broker.registry.state.VersionKey;
import io.tidemark.broker.registry.state.VersionReference;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.ParsedSchema;
import io.tidemark.common.schema.SchemaLimits;
import java.util.Comparator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A schema that a client sends for a subject, in the form in which it would be stored.
 *
 * @param content with the canonical text, and with numbers for references to the latest versions
 */
public record SubmittedSchema(SubjectName subject, SchemaContent content, ParsedSchema parsed,
        boolean isNormalized) {

    /**
     * Parses a client's schema.
     *
     * @param normalize whether the client asks for that; the subject's config may too
     * @throws InvalidSchemaException if the text or a reference is invalid
     */
    public static SubmittedSchema of(RegistryImage image, ParsedSchemas schemas, SubjectName subject,
            SchemaContent sent, boolean normalize) {
        return parse(image, schemas, subject, sent, normalize || image.config(subject).isOn("normalize"));
    }

    /** As {@link #of}, whatever the subject's config says. */
    static SubmittedSchema parse(RegistryImage image, ParsedSchemas schemas, SubjectName subject,
            SchemaContent sent,
            boolean isNormalized) {
        requireSize(sent.text());
        Stream<VersionReference> references = sent.references().stream()
                .map(each -> pinned(image, subject, each));
        if (isNormalized)
            references = references.distinct().sorted(Comparator.comparing(VersionReference::subject)
                    .thenComparingInt(VersionReference::version).thenComparing(VersionReference::name));
        SchemaContent content = sent.withReferences(references.toList());
        ParsedSchema parsed = schemas.of(image, subject.context(), content);
        String text = isNormalized ? parsed.normalizedText() : parsed.canonicalText();
        requireSize(text);
        return new SubmittedSchema(subject, content.withText(text), parsed, isNormalized);
    }

    static void requireSize(String text) {
        if (text.isBlank())
            throw RegistryError.INVALID_SCHEMA.exception("Empty schema");
        if (text.length() > SchemaLimits.MAX_TEXT_CHARS)
            throw RegistryError.TOO_LARGE
                    .exception("A schema may have at most %d characters; this one has %d."
                            .formatted(SchemaLimits.MAX_TEXT_CHARS, text.length()));
    }

    private static VersionReference pinned(RegistryImage image, SubjectName subject,
            VersionReference reference) {
        if (reference.name().isEmpty() || reference.subject().isEmpty() || reference.version() == 0)
            throw new InvalidSchemaException("A reference needs a name, a subject and a version.");
        VersionKey key = reference.target(subject.context());
        return image.versions().find(key, key.version() != VersionKey.LATEST)
                .map(target -> new VersionReference(reference.name(), reference.subject(), target.version()))
                .orElseThrow(() -> new InvalidSchemaException(
                        "The reference '" + reference.name() + "' to " + key + " was not found."));
    }

    /** Returns a test for the versions that have it in any spelling. */
    Predicate<SubjectVersion> equivalents(RegistryImage image, ParsedSchemas schemas) {
        return schemas.equivalentTo(image, subject.context(), content, parsed, isNormalized);
    }

    /** Returns it with the metadata and rules that it would have as the subject's next version. */
    SubmittedSchema withInheritedContract(RegistryImage image) {
        return inheriting(image,
                image.versions().newestFirst(subject, false).findFirst().map(SubjectVersion::content)
                        .orElse(content));
    }

    /** Returns it with the metadata and rules that it would have as the subject's first version. */
    SubmittedSchema withOwnContract(RegistryImage image) {
        return inheriting(image, content);
    }

    private SubmittedSchema inheriting(RegistryImage image, SchemaContent previous) {
        return new SubmittedSchema(subject, DataContract.inherit(content, previous, image.config(subject)),
                parsed, isNormalized);
    }
}
