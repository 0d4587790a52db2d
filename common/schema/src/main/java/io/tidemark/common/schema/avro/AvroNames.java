package io.tidemark.common.schema.avro;

import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.SchemaSource;
import io.tidemark.common.schema.bounded.JsonTrees;
import java.util.LinkedHashSet;
import java.util.Set;
import org.apache.avro.NameValidator;
import org.apache.avro.ParseContext;
import org.apache.avro.Schema;
import org.apache.avro.util.SchemaResolver;
import org.jspecify.annotations.Nullable;

/** The named types of the texts parsed so far, and the names used before or within their definitions. */
final class AvroNames extends ParseContext {

    /** The library resolves forward references by a walk from each named type over all that it reaches. */
    private static final long MAX_TYPES_TIMES_CHARS = 1_000_000_000;

    private final Set<String> usedEarly = new LinkedHashSet<>();

    AvroNames() {
        super(NameValidator.NO_VALIDATION);
    }

    @Override
    public Schema find(String name, @Nullable String namespace) {
        Schema found = super.find(name, namespace);
        if (SchemaResolver.isUnresolvedSchema(found))
            usedEarly.add(SchemaResolver.getUnresolvedSchemaName(found));
        return found;
    }

    /** Checks that all names are defined, and returns the schema of a source with its forward references resolved. */
    @SuppressWarnings("deprecation") // Only this flag of the thread lets the resolution copy invalid defaults.
    Schema link(Schema schema, SchemaSource source) {
        typesByName().values().forEach(AvroNames::requireName);
        if (usedEarly.isEmpty())
            return schema;
        usedEarly.forEach(this::checkDefined);
        long chars = source.text().length()
                + source.dependencies().values().stream().mapToLong(String::length).sum();
        if (chars * typesByName().size() > MAX_TYPES_TIMES_CHARS)
            throw new InvalidSchemaException(
                    "The schema has recursive or forward references, so its number of named "
                            + "types times its characters must not exceed " + MAX_TYPES_TIMES_CHARS);
        commit();
        boolean validatedDefaults = Schema.getValidateDefaults();
        Schema.setValidateDefaults(false);
        try {
            return resolve(schema);
        } finally {
            Schema.setValidateDefaults(validatedDefaults);
        }
    }

    private void checkDefined(String name) {
        if (!contains(name))
            throw new InvalidSchemaException("Unknown Avro type '" + JsonTrees.excerpt(name)
                    + "': define it in the schema, or list it among the references");
    }

    private static void requireName(Schema named) {
        if (named.getName() == null || named.getName().isEmpty())
            throw new InvalidSchemaException("The name of an Avro type must not be empty, or end with a dot");
    }
}
