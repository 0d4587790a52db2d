package io.tidemark.broker.registry.resolve;

import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.SchemaContent;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.broker.registry.state.VersionKey;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.ParsedSchema;
import io.tidemark.common.schema.SchemaSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Parses schemas with their references, and caches them. Safe on any thread. */
public final class ParsedSchemas {

    /** The heap for each cached character. A parsed schema takes up to about 60 times the size of its text. */
    private static final int HEAP_BYTES_PER_CHAR = 1_024;
    private static final int MIN_CHARS = 200;
    private static final int MAX_FINGERPRINTS = 40_000;

    /** The texts by which a version can be found. */
    private enum Spellings {
        PRINTED, IDENTITY, NORMALIZED_IDENTITY;

        static Spellings identity(boolean isNormalized) {
            return isNormalized ? NORMALIZED_IDENTITY : IDENTITY;
        }

        List<String> of(ParsedSchema schema) {
            return switch (this) {
                case PRINTED ->
                    Stream.concat(Stream.of(schema.canonicalText()), schema.formatted("resolved").stream())
                            .toList();
                case IDENTITY -> List.of(schema.identity(false));
                case NORMALIZED_IDENTITY -> List.of(schema.identity(true));
            };
        }
    }

    private record FingerprintKey(String context, int id, UUID guid, Spellings kind) {}

    private final Function<SchemaSource, ParsedSchema> parser;
    private final WeightedCache<SchemaSource, ParsedSchema> parsed;
    /** The hash codes of each version's spellings, so that a search in a subject does not parse all its versions. */
    private final WeightedCache<FingerprintKey, List<Integer>> fingerprints = new WeightedCache<>(
            MAX_FINGERPRINTS);

    public ParsedSchemas(Function<SchemaSource, ParsedSchema> parser, long heapBytes) {
        this.parser = parser;
        parsed = new WeightedCache<>(heapBytes / HEAP_BYTES_PER_CHAR);
    }

    /** Parses a version. That fails only if another registry has stored what this one cannot parse. */
    public ParsedSchema of(RegistryImage image, SubjectVersion version) {
        return of(image, version.context(), version.content());
    }

    /** Parses a schema; throws {@link InvalidSchemaException} if its text or a reference is invalid. */
    public ParsedSchema of(RegistryImage image, String context, SchemaContent content) {
        SchemaSource source = ReferenceResolver.resolve(image.versions(), context, content);
        return parsed.get(source, Math.max(MIN_CHARS, source.totalChars()), () -> parser.apply(source));
    }

    /**
     * Returns whether a version has a schema, whatever their metadata and rules are. Its text may be one that another
     * registry has printed, and clients with generated Avro classes send the referenced types inline.
     *
     * @param wanted has a canonical text
     */
    public boolean isSameSchema(RegistryImage image, SubjectVersion version, SchemaContent wanted) {
        SchemaContent stored = version.content();
        if (stored.type() != wanted.type())
            return false;
        if (stored.text().equals(wanted.text()))
            return stored.references().equals(wanted.references());
        if (!wanted.references().isEmpty() && !stored.references().equals(wanted.references()))
            return false;
        return hasSpelling(image, version, Spellings.PRINTED, wanted.text());
    }

    /**
     * Returns a test for the versions that have a schema in any spelling, whatever their metadata and rules are. A
     * schema without references is complete, so it also matches a version that has some.
     */
    public Predicate<SubjectVersion> equivalentTo(RegistryImage image, String context, SchemaContent wanted,
            ParsedSchema schema, boolean isNormalized) {
        String identity = schema.identity(isNormalized);
        Set<Map.Entry<String, VersionKey>> targets = wanted.targets(context);
        return version -> version.content().type() == wanted.type()
                && (targets.isEmpty() || targets.equals(version.content().targets(version.context())))
                && hasSpelling(image, version, Spellings.identity(isNormalized), identity);
    }

    /** Returns why the references of a schema are ambiguous; empty if each name stands for one schema. */
    public Optional<String> referenceConflict(RegistryImage image, String context, SchemaContent content) {
        return ReferenceResolver.conflict(image.versions(), context, content);
    }

    private boolean hasSpelling(RegistryImage image, SubjectVersion version, Spellings kind, String text) {
        List<Integer> hashes = fingerprints.get(
                new FingerprintKey(version.context(), version.id(), version.guid(), kind), 1,
                () -> spellings(image, version, kind).stream().map(String::hashCode).toList());
        return hashes.contains(text.hashCode()) && spellings(image, version, kind).contains(text);
    }

    private List<String> spellings(RegistryImage image, SubjectVersion version, Spellings kind) {
        try {
            return kind.of(of(image, version));
        } catch (InvalidSchemaException e) {
            return List.of();
        }
    }
}
