package io.tidemark.common.schema.bounded;

import static java.util.Objects.requireNonNull;

import io.tidemark.common.schema.Incompatibility;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.SchemaLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares a reader's graph of types with a writer's. It remembers the result for each pair of types, so shared types
 * cost no exponential time, and assumes that a pair is compatible while it compares that pair, so cycles end.
 *
 * @param <T> a type of a schema, identified by its reference
 */
public final class PairComparison<T> {

    private static final int MAX_STEPS = 10_000_000;
    /** The price of a pair or a reason, which bounds their memory too. */
    private static final int STEPS_PER_RESULT = 20;
    /** Unions and references add levels that a payload does not have. */
    private static final int MAX_NESTED_PAIRS = 3 * SchemaLimits.MAX_DEPTH;

    private final UnaryOperator<T> resolver;
    private final BiConsumer<T, T> rules;
    private final StepBudget budget = new StepBudget(MAX_STEPS, () -> tooComplex(MAX_STEPS + " steps"));
    private final Map<TypePair, List<Breach>> results = new HashMap<>();
    /** The pairs in progress, and whether a result rests on the assumption that they are compatible. */
    private final Map<TypePair, Boolean> assumed = new HashMap<>();
    private final List<TypePair> compatible = new ArrayList<>();
    private List<Breach> current = new ArrayList<>();

    /**
     * Creates a comparison.
     *
     * @param resolver returns the type that a reference stands for
     * @param rules compare a reader's with a writer's type, and call the methods of this class
     */
    public PairComparison(UnaryOperator<T> resolver, BiConsumer<T, T> rules) {
        this.resolver = resolver;
        this.rules = rules;
    }

    /** Compares two whole schemas. */
    public List<Incompatibility> run(T reader, T writer) {
        try {
            return compare(reader, writer).stream().map(Breach::toIncompatibility).distinct().toList();
        } catch (StackOverflowError e) {
            throw tooComplex("the thread's stack");
        }
    }

    /** Returns whether a pair is compatible, and reports nothing. */
    public boolean reads(T reader, T writer) {
        return compare(reader, writer).isEmpty();
    }

    /** Reports all reasons of a pair below a field of the current one; an empty name stands for the same place. */
    public void check(String field, T reader, T writer) {
        for (Breach breach : compare(reader, writer))
            add(breach.below(field, breach.kind()));
    }

    /** Reports the first reason of a pair, if it has any, under another kind. */
    public void checkAs(String kind, String field, T reader, T writer) {
        List<Breach> breaches = compare(reader, writer);
        if (!breaches.isEmpty())
            add(breaches.getFirst().below(field, kind));
    }

    /** Reports a reason for a field of the current pair, or with an empty name for the pair itself. */
    public void report(String kind, String field, String cause) {
        add(new Breach(kind, JsonTrees.excerpt(field), JsonTrees.excerpt(cause), null));
    }

    /** Returns the budget to which the rules charge their own loops. */
    public StepBudget budget() {
        return budget;
    }

    private void add(Breach breach) {
        budget.spend(1);
        if (current.size() < SchemaLimits.MAX_INCOMPATIBILITIES) {
            budget.spend(STEPS_PER_RESULT);
            current.add(breach);
        }
    }

    private List<Breach> compare(T readerReference, T writerReference) {
        T reader = resolver.apply(readerReference);
        T writer = resolver.apply(writerReference);
        budget.spend(1);
        TypePair pair = new TypePair(reader, writer);
        List<Breach> known = assumed.replace(pair, true) != null ? List.of() : results.get(pair);
        if (known != null)
            return known;
        budget.spend(STEPS_PER_RESULT);
        if (assumed.size() == MAX_NESTED_PAIRS)
            throw tooComplex(MAX_NESTED_PAIRS + " nested types");
        int provenBefore = compatible.size();
        List<Breach> outer = current;
        current = new ArrayList<>();
        assumed.put(pair, false);
        rules.accept(reader, writer);
        List<Breach> breaches = List.copyOf(current);
        current = outer;
        remember(pair, breaches, provenBefore);
        return breaches;
    }

    private void remember(TypePair pair, List<Breach> breaches, int provenBefore) {
        boolean wasAssumed = requireNonNull(assumed.remove(pair));
        results.put(pair, breaches);
        if (breaches.isEmpty()) {
            compatible.add(pair);
        } else if (wasAssumed) {
            // What passed since may have passed only because of the wrong assumption.
            while (compatible.size() > provenBefore)
                results.remove(compatible.removeLast());
        }
    }

    private static InvalidSchemaException tooComplex(String limit) {
        return new InvalidSchemaException("The comparison of the schemas exceeds " + limit
                + ". Simplify them, or set the subject's compatibility level to NONE.");
    }

    private record TypePair(Object reader, Object writer) {

        @Override
        @SuppressWarnings("ReferenceEquality") // Equality by value would walk both graphs.
        public boolean equals(Object other) {
            return other instanceof TypePair pair && reader == pair.reader && writer == pair.writer;
        }

        @Override
        public int hashCode() {
            return 31 * System.identityHashCode(reader) + System.identityHashCode(writer);
        }
    }

    /** A reason whose path is relative to a pair: its field, then those of the inner reasons. */
    private record Breach(String kind, String field, String cause, @Nullable Breach inner) {

        Breach below(String outerField, String outerKind) {
            return new Breach(outerKind, JsonTrees.excerpt(outerField), cause, this);
        }

        Incompatibility toIncompatibility() {
            String path = FieldPaths
                    .join(Stream.iterate(this, Objects::nonNull, Breach::inner).map(Breach::field).toList());
            return new Incompatibility(kind, path, FieldPaths.describe(path, cause));
        }
    }
}
