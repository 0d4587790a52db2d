package io.tidemark.broker.registry.resolve;

import io.tidemark.broker.registry.state.SchemaContent;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.broker.registry.state.VersionIndex;
import io.tidemark.broker.registry.state.VersionKey;
import io.tidemark.broker.registry.state.VersionReference;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.schema.SchemaSource;
import io.tidemark.common.schema.SchemaType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the texts that one schema refers to, directly or not. Soft-deleted versions count. */
final class ReferenceResolver {

    private final VersionIndex versions;
    private final SchemaType type;
    private final SequencedMap<String, String> texts = new LinkedHashMap<>();
    private final Set<VersionKey> path = new HashSet<>();
    /** The version that each name stands for. Where two references have one name, that of a referrer wins. */
    private final Map<String, VersionKey> targets = new HashMap<>();

    private @Nullable String conflict;

    private ReferenceResolver(VersionIndex versions, SchemaType type) {
        this.versions = versions;
        this.type = type;
    }

    /** @throws InvalidSchemaException if a reference is missing or circular, or there are too many */
    static SchemaSource resolve(VersionIndex versions, String context, SchemaContent content) {
        ReferenceResolver resolver = new ReferenceResolver(versions, content.type());
        resolver.addReferencesOf(content, context);
        return new SchemaSource(content.type(), content.text(), resolver.texts);
    }

    /** Returns a sentence about the first name that stands for two different schemas. */
    static Optional<String> conflict(VersionIndex versions, String context, SchemaContent content) {
        ReferenceResolver resolver = new ReferenceResolver(versions, content.type());
        resolver.addReferencesOf(content, context);
        return Optional.ofNullable(resolver.conflict);
    }

    private void bind(String name, VersionKey key) {
        VersionKey bound = targets.putIfAbsent(name, key);
        if (bound != null && !bound.equals(key) && conflict == null && !haveSameSchema(bound, key))
            conflict = ("The reference '%s' stands for %s and for %s, but clients use one schema for a name: "
                    + "make all references, also those of the referenced schemas, name the same version")
                    .formatted(name, bound, key);
    }

    private boolean haveSameSchema(VersionKey one, VersionKey other) {
        return versions.find(one, true).flatMap(first -> versions.find(other, true)
                .filter(second -> first.content().text().equals(second.content().text())
                        && first.content().targets(first.context())
                                .equals(second.content().targets(second.context()))))
                .isPresent();
    }

    private void addReferencesOf(SchemaContent content, String context) {
        content.references().forEach(each -> bind(each.name(), each.target(context)));
        if (targets.size() > SchemaLimits.MAX_REFERENCES || path.size() > SchemaLimits.MAX_DEPTH)
            throw new InvalidSchemaException(
                    "A schema may have at most %d references, in chains of at most %d."
                            .formatted(SchemaLimits.MAX_REFERENCES, SchemaLimits.MAX_DEPTH));
        for (VersionReference each : content.references()) {
            if (!texts.containsKey(each.name()))
                add(each.name(), Objects.requireNonNull(targets.get(each.name())));
        }
    }

    private void add(String name, VersionKey key) {
        String reference = "The reference '" + name + "' to " + key;
        SubjectVersion target = versions.find(key, true)
                .orElseThrow(() -> new InvalidSchemaException(reference + " was not found."));
        if (target.content().type() != type)
            throw new InvalidSchemaException(reference + " has the type " + target.content().type() + ".");
        if (!path.add(key))
            throw new InvalidSchemaException(reference + " is circular.");
        addReferencesOf(target.content(), target.context());
        path.remove(key);
        texts.put(name, target.content().text());
    }
}
