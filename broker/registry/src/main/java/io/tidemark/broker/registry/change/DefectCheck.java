package io.tidemark.broker.registry.change;

import io.tidemark.broker.registry.resolve.ParsedSchemas;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.SchemaContent;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.common.schema.InvalidSchemaException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Refuses a new schema that clients would fail on or misread, whatever the compatibility level is. What is stored stays
 * usable: a stored schema passes, and a subject's next version may keep the defects of the text of its latest one.
 */
public record DefectCheck(RegistryImage image, ParsedSchemas schemas) {

    /** Throws an {@link InvalidSchemaException} that names the first new defect. */
    public void requireNoNewDefect(SubmittedSchema schema) {
        Optional<String> defect = schemas
                .referenceConflict(image, schema.subject().context(), schema.content())
                .or(() -> newDefect(schema));
        if (defect.isPresent() && !isStored(schema))
            throw new InvalidSchemaException(defect.get());
    }

    private Optional<String> newDefect(SubmittedSchema schema) {
        List<String> defects = schema.parsed().defects();
        if (defects.isEmpty())
            return Optional.empty();
        Set<String> inherited = new HashSet<>(
                image.versions().newestFirst(schema.subject(), false).findFirst()
                        .map(this::defects).orElse(List.of()));
        return defects.stream().filter(each -> !inherited.contains(each)).findFirst();
    }

    private List<String> defects(SubjectVersion version) {
        try {
            return schemas.of(image, version).defects();
        } catch (InvalidSchemaException e) {
            return List.of();
        }
    }

    private boolean isStored(SubmittedSchema schema) {
        SchemaContent content = schema.content();
        return image.versions().withGuid(content.guid(), schema.subject().wholeContext())
                .anyMatch(each -> each.content().equals(content))
                || new SchemaLookup(image, schemas, schema.subject(), true).find(schema, List.of(content))
                        .isPresent();
    }
}
