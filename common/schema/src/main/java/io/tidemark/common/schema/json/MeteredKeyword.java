package io.tidemark.common.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.networknt.schema.Error;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.keyword.AbstractKeywordValidator;
import com.networknt.schema.keyword.Keyword;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.path.NodePath;
import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.schema.bounded.StepBudget;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;

/** A keyword of the validating library, with bounds on its time, its depth and the errors that it collects. */
record MeteredKeyword(Keyword keyword) implements Keyword {

    /** The budget of the running validation. The library passes no context to patterns. */
    static final ScopedValue<StepBudget> BUDGET = ScopedValue.newInstance();

    private static final int STEPS_PER_KEYWORD = 16;
    /** Below the {@code unevaluated} keywords, the library keeps annotations until the validation ends. */
    private static final int STEPS_PER_ANNOTATION = 256;
    private static final int MAX_NESTED_SCHEMAS = 4 * SchemaLimits.MAX_DEPTH;

    @Override
    public String getValue() {
        return keyword.getValue();
    }

    @Override
    public KeywordValidator newValidator(SchemaLocation location, JsonNode argument, Schema parent,
            SchemaContext context) throws Exception {
        KeywordValidator validator = keyword.newValidator(location, argument, parent, context);
        long steps = STEPS_PER_KEYWORD + loopsOver(argument);
        return new AbstractKeywordValidator(keyword, argument, location) {
            @Override
            public void validate(ExecutionContext execution, JsonNode value, JsonNode root, NodePath path) {
                // The enclosing schema has failed already. Alternatives and conditions have lists of their own.
                if (!execution.getErrors().isEmpty())
                    return;
                if (execution.getEvaluationSchema().size() > MAX_NESTED_SCHEMAS)
                    throw new InvalidPayloadException("The validation exceeds " + MAX_NESTED_SCHEMAS
                            + " nested schemas. Check the schema for a $ref that leads to itself.");
                BUDGET.get().spend(steps + valueSteps(value) + annotationSteps(execution, value, path));
                switch (getValue()) {
                    case "uniqueItems" -> checkUnique(argument.booleanValue(), execution, value, path);
                    case "propertyNames" -> checkNames(validator, execution, value, path);
                    case "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf" ->
                        checkNumber(argument, execution, value, path);
                    default -> validator.validate(execution, value, root, path);
                }
                keepDeepest(execution.getErrors());
            }
        };
    }

    private long loopsOver(JsonNode argument) {
        return switch (getValue()) {
            case "enum", "$defs" -> 0;
            case "const", "required", "dependentRequired", "multipleOf" -> argument.toString().length();
            default -> argument.size();
        };
    }

    private long valueSteps(JsonNode value) {
        if (getValue().equals("enum") || getValue().equals("const"))
            return JsonEquality.key(value, BUDGET.get()).length();
        if (value.isBigDecimal() || value.isBigInteger())
            return (long) value.decimalValue().precision() + Math.abs(value.decimalValue().scale());
        return value.isTextual() ? value.asText().length() : value.size();
    }

    private static long annotationSteps(ExecutionContext execution, JsonNode value, NodePath path) {
        if (!value.isContainerNode()
                || !(execution.isUnevaluatedPropertiesPresent() || execution.isUnevaluatedItemsPresent()))
            return 0;
        long searched = execution.getAnnotations().asMap().getOrDefault(path, List.of()).size();
        return STEPS_PER_ANNOTATION + STEPS_PER_KEYWORD * (searched + value.size());
    }

    private void checkNumber(JsonNode argument, ExecutionContext execution, JsonNode value, NodePath path) {
        if (value.isNumber()
                && !JsonNumbers.satisfies(value.decimalValue(), getValue(), argument.decimalValue(),
                        BUDGET.get()))
            execution.addError(Error.builder().instanceLocation(path)
                    .messageSupplier(() -> "must satisfy " + getValue() + " " + argument).build());
    }

    /** The library's own check takes quadratic time on items whose hashes collide. */
    private static void checkUnique(boolean required, ExecutionContext execution, JsonNode value,
            NodePath path) {
        if (required && value.isArray() && JsonEquality.distinct(value, BUDGET.get()).size() < value.size())
            execution.addError(
                    Error.builder().instanceLocation(path).message("must have unique items").build());
    }

    /** Stops at the first invalid name. The library would keep a message for each, which may quote a whole enum. */
    private static void checkNames(KeywordValidator validator, ExecutionContext execution, JsonNode value,
            NodePath path) {
        for (Iterator<String> names = value.fieldNames(); names.hasNext()
                && execution.getErrors().isEmpty();) {
            JsonNode single = JsonNodeFactory.instance.objectNode().putNull(names.next());
            validator.validate(execution, single, single, path);
            execution.getErrors().forEach(error -> BUDGET.get().spend(error.getMessage().length()));
        }
    }

    /** Among the failed alternatives of a union, the one that got furthest is most likely the intended one. */
    private static void keepDeepest(List<Error> errors) {
        if (errors.size() > 1) {
            Error deepest = Collections.max(errors, Comparator.comparingInt(
                    error -> error.getInstanceLocation().getNameCount()
                            + (error.getProperty() == null ? 0 : 1)));
            errors.clear();
            errors.add(deepest);
        }
    }
}
