package io.tidemark.common.schema.avro;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.avro.Schema;

/** Decides which branch of a union a JSON value means: a plain value, or one wrapped as {@code {"type": value}}. */
final class AvroUnions {

    private static final Set<String> NON_FINITE = Set.of("NaN", "Infinity", "-Infinity");

    /** A branch that a value may mean, with the value to encode for it. */
    record BranchValue(int index, JsonNode value) {}

    private AvroUnions() {}

    /** Returns the branches that a wrapper names; none if the value is no wrapper. */
    static List<BranchValue> named(Schema union, JsonNode value) {
        if (!value.isObject() || value.size() != 1)
            return List.of();
        String name = value.fieldNames().next();
        Integer index = union.getIndexNamed(name);
        return index != null
                ? List.of(new BranchValue(index, value.get(name)))
                : branches(union, value.get(name), branch -> branch.getName().equals(name));
    }

    /** Returns the branches that a plain value may belong to, judged by its outermost level. */
    static List<BranchValue> plain(Schema union, JsonNode value) {
        boolean skipsFloat = value.isNumber() && union.getIndexNamed("double") != null;
        List<BranchValue> branches = branches(union, value,
                branch -> hasShape(branch, value) && !(skipsFloat && branch.getType() == Schema.Type.FLOAT));
        // A number such as 3.0 is an integer only if no other branch takes it.
        return !value.isFloatingPointNumber() ? branches
                : branches.stream()
                        .sorted(Comparator.comparing(each -> isInteger(union.getTypes().get(each.index()))))
                        .toList();
    }

    private static boolean isInteger(Schema type) {
        return type.getType() == Schema.Type.INT || type.getType() == Schema.Type.LONG;
    }

    /** Returns whether a plain value is encoded as the given branch again. */
    static boolean isUnambiguous(Schema union, int index, JsonNode value) {
        List<BranchValue> branches = plain(union, value);
        if (value.isObject())
            return branches.size() == 1 && named(union, value).isEmpty();
        return !branches.isEmpty() && branches.getFirst().index() == index;
    }

    /** Returns whether a value is of the kind of JSON that a type takes. */
    static boolean hasShape(Schema type, JsonNode value) {
        return switch (type.getType()) {
            case NULL -> value.isNull();
            case BOOLEAN -> value.isBoolean();
            case INT, LONG ->
                value.canConvertToExactIntegral() || (value.isTextual() && type.getLogicalType() != null);
            case FLOAT, DOUBLE -> value.isNumber() || NON_FINITE.contains(value.asText());
            case STRING -> value.isTextual();
            case ENUM -> value.isTextual() && type.hasEnumSymbol(value.asText());
            case BYTES, FIXED -> value.isTextual() || (value.isNumber() && type.getLogicalType() != null);
            case ARRAY -> value.isArray();
            case RECORD, MAP -> value.isObject();
            case UNION -> true;
        };
    }

    private static List<BranchValue> branches(Schema union, JsonNode value, Predicate<Schema> filter) {
        return IntStream.range(0, union.getTypes().size())
                .filter(index -> filter.test(union.getTypes().get(index)))
                .mapToObj(index -> new BranchValue(index, value)).toList();
    }
}
