package io.tidemark.broker.registry.change;

import io.tidemark.broker.registry.resolve.ParsedSchemas;
import io.tidemark.broker.registry.state.CompatibilityLevel;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.SchemaContent;
import io.tidemark.broker.registry.state.SubjectConfig;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.common.schema.CompatibilityPolicy;
import io.tidemark.common.schema.Incompatibility;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.ParsedSchema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Compares one request's schema with the versions of its subject. It keeps the comparisons that have passed, so a
 * registration that is decided again repeats none. Used by one thread at a time.
 */
public final class CompatibilityCheck {

    private record Comparison(SchemaContent added, SubjectVersion earlier, CompatibilityLevel level,
            CompatibilityPolicy policy) {}

    private final ParsedSchemas schemas;
    private final Set<Comparison> passed = new HashSet<>();

    public CompatibilityCheck(ParsedSchemas schemas) {
        this.schemas = schemas;
    }

    /** Returns why a schema cannot be its subject's next version: the reasons against the newest version that has any. */
    public List<String> asNextVersion(RegistryImage image, SubmittedSchema schema) {
        SubjectConfig config = image.config(schema.subject());
        Optional<String> groupProperty = config.field("compatibilityGroup");
        Optional<String> group = groupProperty
                .flatMap(name -> schema.withInheritedContract(image).content().property(name));
        return image.versions().newestFirst(schema.subject(), false)
                .filter(each -> groupProperty.flatMap(each.content()::property).equals(group))
                .limit(config.level().isTransitive() ? Long.MAX_VALUE : 1)
                .map(each -> against(image, schema, each)).filter(reasons -> !reasons.isEmpty()).findFirst()
                .orElse(List.of());
    }

    /** Returns one sentence for each incompatibility with a version, by the subject's level. */
    public List<String> against(RegistryImage image, SubmittedSchema schema, SubjectVersion earlier) {
        SubjectConfig config = image.config(schema.subject());
        Comparison comparison = new Comparison(schema.content(), earlier, config.level(), config.policy());
        if (config.level() == CompatibilityLevel.NONE || passed.contains(comparison))
            return List.of();
        String version = "version " + earlier.version();
        if (earlier.content().type() != schema.content().type())
            return List.of("The new schema has the type %s, and %s has %s (SCHEMA_TYPE_CHANGED)"
                    .formatted(schema.content().type(), version, earlier.content().type()));
        ParsedSchema old = parse(image, earlier);
        List<String> reasons = new ArrayList<>();
        if (config.level().isBackward())
            schema.parsed().checkReads(old, config.policy())
                    .forEach(each -> reasons.add(describe("The new schema", version, each)));
        if (config.level().isForward())
            old.checkReads(schema.parsed(), config.policy())
                    .forEach(each -> reasons
                            .add(describe("Version " + earlier.version(), "the new schema", each)));
        if (reasons.isEmpty())
            passed.add(comparison);
        return Collections.unmodifiableList(reasons);
    }

    private ParsedSchema parse(RegistryImage image, SubjectVersion earlier) {
        try {
            return schemas.of(image, earlier);
        } catch (InvalidSchemaException e) {
            throw new InvalidSchemaException(
                    "Failed to parse " + earlier.key() + " for the comparison; delete it, or set"
                            + " the compatibility to NONE: " + e.getMessage(),
                    e);
        }
    }

    private static String describe(String reader, String writer, Incompatibility reason) {
        return "%s cannot read what %s writes: %s (%s%s)".formatted(reader, writer, reason.description(),
                reason.kind(),
                reason.path().isEmpty() ? "" : " at " + reason.path());
    }
}
