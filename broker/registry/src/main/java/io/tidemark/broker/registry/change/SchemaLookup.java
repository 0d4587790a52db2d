package io.tidemark.broker.registry.change;

import io.tidemark.broker.registry.resolve.ParsedSchemas;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.SchemaContent;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.common.schema.InvalidSchemaException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the newest version of a subject that has a client's schema. Metadata and rules that the client does not send
 * match any.
 */
public record SchemaLookup(RegistryImage image, ParsedSchemas schemas, SubjectName subject,
        boolean withDeleted) {

    /** Finds a schema as it was sent; throws {@link InvalidSchemaException} if it is invalid and no version has it. */
    public Optional<SubjectVersion> find(SchemaContent sent, boolean normalize) {
        SubmittedSchema schema;
        try {
            schema = SubmittedSchema.of(image, schemas, subject, sent, normalize);
        } catch (InvalidSchemaException e) {
            return Optional.of(findVerbatim(sent).orElseThrow(() -> e));
        }
        return find(schema, List.of(schema.content()));
    }

    /**
     * Finds a parsed schema. A subject may have several spellings of one schema, each with its own id, so a version
     * with the same text comes before the equivalent ones.
     *
     * @param contracts the schema with the metadata and rules that a version may have, in the order of preference
     */
    Optional<SubjectVersion> find(SubmittedSchema schema, List<SchemaContent> contracts) {
        return first(contracts, each -> schemas.isSameSchema(image, each, schema.content()))
                .or(() -> first(contracts, schema.equivalents(image, schemas)));
    }

    /** Finds a schema that another registry has stored, and that this one cannot parse. */
    Optional<SubjectVersion> findVerbatim(SchemaContent sent) {
        String text = sent.text().strip();
        return first(List.of(sent), each -> each.content().type() == sent.type()
                && each.content().text().strip().equals(text)
                && each.content().targets(each.context()).equals(sent.targets(subject.context())));
    }

    private Optional<SubjectVersion> first(List<SchemaContent> contracts,
            Predicate<SubjectVersion> hasSchema) {
        return contracts.stream().distinct()
                .flatMap(contract -> image.versions().newestFirst(subject, withDeleted)
                        .filter(each -> DataContract.isSatisfiedBy(contract, each.content()))
                        .filter(hasSchema)
                        .findFirst().stream())
                .findFirst();
    }
}
