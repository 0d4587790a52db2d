package io.tidemark.common.schema.avro;

import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.bounded.JsonTrees;
import io.tidemark.common.schema.bounded.StepBudget;
import java.util.ArrayList;
import java.util.List;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.apache.avro.util.internal.Accessor;

/** Finds the invalid names and defaults in named types. */
final class AvroDefects {
    private static final int MAX_STEPS = 10_000_000;

    private final List<String> found = new ArrayList<>();
    private final AvroDefaults defaults = new AvroDefaults(new StepBudget(MAX_STEPS,
            () -> new InvalidSchemaException("Checking the schema's defaults exceeds " + MAX_STEPS
                    + " steps. Use smaller defaults for unions.")));

    private AvroDefects() {}

    static List<String> of(List<Schema> namedTypes) {
        AvroDefects defects = new AvroDefects();
        namedTypes.forEach(defects::checkType);
        return defects.found;
    }

    private void checkType(Schema type) {
        checkName(type.getName());
        if (type.getType() == Schema.Type.RECORD)
            type.getFields().forEach(field -> checkField(type, field));
        if (type.getType() == Schema.Type.ENUM)
            type.getEnumSymbols().forEach(this::checkName);
    }

    private void checkField(Schema record, Schema.Field field) {
        checkName(field.name());
        if (field.hasDefaultValue() && !defaults.isUsable(field))
            found.add(
                    "The default %s of the field '%s.%s' is not a value of its type: correct it, or remove it"
                            .formatted(JsonTrees.excerpt(Accessor.defaultValue(field).toString()),
                                    JsonTrees.excerpt(record.getName()), JsonTrees.excerpt(field.name())));
    }

    private void checkName(String name) {
        if (!NameValidator.UTF_VALIDATOR.validate(name).isOK())
            found.add("Invalid Avro name '" + JsonTrees.excerpt(String.valueOf(name))
                    + "': use letters, digits and underscores, and do not begin with a digit");
    }
}
