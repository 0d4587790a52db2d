package io.tidemark.common.schema.avro;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.schema.bounded.StepBudget;
import java.util.IdentityHashMap;
import org.apache.avro.Schema;
import org.apache.avro.util.internal.Accessor;

/**
 * Decides whether the defaults of fields are values of their types. The library's check takes exponential time for
 * nested unions, and passes unknown symbols, which its readers then fail on.
 */
final class AvroDefaults {
    private final IdentityHashMap<Schema.Field, Boolean> verdicts = new IdentityHashMap<>();
    private final StepBudget budget;

    AvroDefaults(StepBudget budget) {
        this.budget = budget;
    }

    /** Returns whether a field has a default, and a reader can use it. */
    boolean isUsable(Schema.Field field) {
        return isUsable(field, 0);
    }

    private boolean isUsable(Schema.Field field, int depth) {
        if (!field.hasDefaultValue())
            return false;
        // A default that contains itself has no end, so it finds the verdict false.
        Boolean known = verdicts.putIfAbsent(field, false);
        if (known != null)
            return known;
        boolean fits = fits(field.schema(), Accessor.defaultValue(field), depth);
        verdicts.put(field, fits);
        return fits;
    }

    private boolean fits(Schema type, JsonNode value, int depth) {
        budget.spend(1);
        if (depth > SchemaLimits.MAX_DEPTH)
            throw new InvalidSchemaException(
                    "A default is nested deeper than " + SchemaLimits.MAX_DEPTH + " levels");
        return switch (type.getType()) {
            case NULL -> value.isNull();
            case BOOLEAN -> value.isBoolean();
            case INT -> value.isIntegralNumber() && value.canConvertToInt();
            case LONG -> value.isIntegralNumber() && value.canConvertToLong();
            case FLOAT, DOUBLE -> value.isNumber();
            case STRING -> value.isTextual();
            case BYTES -> isBytes(value);
            case FIXED -> isBytes(value) && value.asText().length() == type.getFixedSize();
            case ENUM -> value.isTextual() && type.hasEnumSymbol(value.asText());
            case UNION -> type.getTypes().stream().anyMatch(branch -> fits(branch, value, depth));
            case ARRAY -> value.isArray() && allFit(type.getElementType(), value, depth + 1);
            case MAP -> value.isObject() && allFit(type.getValueType(), value, depth + 1);
            case RECORD -> value.isObject() && fieldsFit(type, value, depth + 1);
        };
    }

    private boolean isBytes(JsonNode value) {
        budget.spend(value.asText().length());
        return value.isTextual() && ISO_8859_1.newEncoder().canEncode(value.asText());
    }

    private boolean allFit(Schema type, JsonNode values, int depth) {
        for (JsonNode value : values) {
            if (!fits(type, value, depth))
                return false;
        }
        return true;
    }

    private boolean fieldsFit(Schema record, JsonNode value, int depth) {
        budget.spend(record.getFields().size());
        for (Schema.Field field : record.getFields()) {
            JsonNode given = value.get(field.name());
            if (given == null ? !isUsable(field, depth) : !fits(field.schema(), given, depth))
                return false;
        }
        return true;
    }
}
