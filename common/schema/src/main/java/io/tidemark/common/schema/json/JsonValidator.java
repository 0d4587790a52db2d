package io.tidemark.common.schema.json;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.Dialects;
import com.networknt.schema.path.NodePath;
import com.networknt.schema.regex.RegularExpression;
import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.bounded.FieldPaths;
import io.tidemark.common.schema.bounded.JsonTrees;
import io.tidemark.common.schema.bounded.StepBudget;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Validates values against a bundle with networknt's library, in a time that is linear in their size. */
final class JsonValidator {

    private static final int MIN_STEPS = 1_000_000;
    private static final int STEPS_PER_CHAR = 500;
    private static final int MAX_STEPS = 200_000_000;
    private static final Dialect DIALECT = Dialect.builder(Dialects.getDraft202012())
            .keywords(Dialects.getDraft202012().getKeywords().values().stream()
                    .filter(keyword -> !keyword.getValue().equals("format")).map(MeteredKeyword::new)
                    .toList())
            .build();

    private final Schema schema;

    JsonValidator(JsonBundle bundle) {
        SchemaRegistryConfig config = SchemaRegistryConfig.builder().preloadSchema(false)
                .locale(Locale.ENGLISH)
                .regularExpressionFactory(source -> expression(requireNonNull(bundle.patterns().get(source))))
                .build();
        schema = SchemaRegistry
                .withDialect(DIALECT,
                        registry -> registry.schemaRegistryConfig(config)
                                .schemaLoader(loader -> loader.allow(_ -> false)))
                .getSchema(bundle.root());
    }

    /** Returns the value of a text if it matches the schema. */
    JsonNode read(String text) {
        JsonNode value = JsonTrees.readValue(text);
        long steps = Math.min(MAX_STEPS, MIN_STEPS + (long) STEPS_PER_CHAR * text.length());
        StepBudget budget = new StepBudget(steps, () -> new InvalidPayloadException("The validation exceeds "
                + steps
                + " steps, the limit for the value's size. Simplify the schema's patterns and combinations."));
        List<Error> errors = firstError(value, budget);
        if (errors.isEmpty())
            return value;
        Error error = errors.getFirst();
        throw new InvalidPayloadException(
                FieldPaths.describe(FieldPaths.join(segments(error)), JsonTrees.excerpt(error.getMessage())));
    }

    /** Returns whether a value is known to match the schema. */
    boolean accepts(JsonNode value, StepBudget budget) {
        try {
            return firstError(value, budget).isEmpty();
        } catch (InvalidPayloadException tooDeep) {
            return false;
        }
    }

    private List<Error> firstError(JsonNode value, StepBudget budget) {
        ExecutionContext context = new ExecutionContext(
                schema.createExecutionContext().getExecutionConfig()) {
            @Override
            public void addError(Error error) {
                if (getErrors().isEmpty())
                    super.addError(error);
            }
        };
        try {
            ScopedValue.where(MeteredKeyword.BUDGET, budget).run(() -> schema.validate(context, value));
        } catch (StackOverflowError e) {
            throw new InvalidPayloadException("The validation exceeds the thread's stack. "
                    + "In patterns, repeat a class such as [ab]* instead of a group such as (a|b)*.");
        }
        return context.getErrors();
    }

    private static RegularExpression expression(MeteredPattern pattern) {
        return text -> pattern.isFoundIn(text, MeteredKeyword.BUDGET.get());
    }

    private static List<String> segments(Error error) {
        NodePath path = error.getInstanceLocation();
        Stream<String> parents = IntStream.range(0, path.getNameCount()).mapToObj(path::getElement)
                .map(element -> element instanceof String name ? name : "[" + element + "]");
        return Stream.concat(parents, Stream.ofNullable(error.getProperty())).toList();
    }
}
