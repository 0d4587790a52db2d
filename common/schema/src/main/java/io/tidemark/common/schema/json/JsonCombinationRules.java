package io.tidemark.common.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.common.schema.bounded.PairComparison;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** Compares two schemas of which at least one is an {@code allOf}, {@code anyOf} or {@code oneOf}. */
record JsonCombinationRules(PairComparison<JsonNode> pairs, Subschemas schemas) {

    private static final String SUBSCHEMAS_CHANGED = "COMBINED_TYPE_SUBSCHEMAS_CHANGED";

    static boolean isCombination(String form) {
        return form.equals("allOf") || isUnion(form);
    }

    void compare(JsonNode reader, JsonNode writer) {
        String read = Subschemas.form(reader);
        String written = Subschemas.form(writer);
        List<JsonNode> readers = members(reader);
        List<JsonNode> writers = members(writer);
        if (read.equals("allOf") && written.equals("allOf"))
            compareIntersections(readers, writers);
        else if (read.equals(written) || (read.equals("anyOf") && written.equals("oneOf")))
            compareUnions(readers, writers, writer);
        else if (writers.size() == 1)
            pairs.check("", reader, writers.getFirst());
        else if (readers.size() == 1)
            pairs.check("", readers.getFirst(), writer);
        else if (!isCombination(read))
            compareWithPlainReader(reader, writer, written.equals("allOf") ? writers : List.of());
        else
            compareWithOtherWriter(reader, isUnion(read) ? readers : List.of(), writer);
    }

    void reportForms(String kind, JsonNode reader, JsonNode writer) {
        pairs.report(kind, "",
                "the reader expects " + describe(reader) + ", but the writer allows " + describe(writer));
    }

    /** Each constraint of the reader must follow from one of the writer. */
    private void compareIntersections(List<JsonNode> readers, List<JsonNode> writers) {
        if (readers.size() > writers.size()) {
            pairs.report("PRODUCT_TYPE_EXTENDED", "", "the reader combines more constraints than the writer");
            return;
        }
        forUnmatched(readers, writers, pairs::reads,
                (reader, writer) -> pairs.checkAs(SUBSCHEMAS_CHANGED, "", reader, writer));
    }

    /** Each alternative of the writer needs one of the reader, unless a single one reads the whole union. */
    private void compareUnions(List<JsonNode> readers, List<JsonNode> writers, JsonNode union) {
        if (readers.stream()
                .anyMatch(reader -> isUnion(Subschemas.form(reader)) && pairs.reads(reader, union)))
            return;
        if (readers.size() < writers.size()) {
            pairs.report("SUM_TYPE_NARROWED", "",
                    "the writer has " + writers.size() + " alternatives, the reader only " + readers.size());
            return;
        }
        forUnmatched(writers, readers, (writer, reader) -> pairs.reads(reader, writer),
                (writer, reader) -> pairs.checkAs(SUBSCHEMAS_CHANGED, "", reader, writer));
    }

    private void compareWithPlainReader(JsonNode reader, JsonNode writer, List<JsonNode> constraints) {
        if (constraints.isEmpty())
            reportForms("TYPE_CHANGED", reader, writer);
        else
            forUnmatched(List.of(reader), constraints, pairs::reads,
                    (_, closest) -> pairs.checkAs("TYPE_CHANGED", "", reader, closest));
    }

    private void compareWithOtherWriter(JsonNode reader, List<JsonNode> alternatives, JsonNode writer) {
        String written = Subschemas.form(writer);
        String kind = isCombination(written) ? "COMBINED_TYPE_CHANGED" : "TYPE_CHANGED";
        long matches = alternatives.stream().filter(alternative -> pairs.reads(alternative, writer)).count();
        // An allOf that became a oneOf matches several of its alternatives, and so fails.
        if (matches > 1 && isCombination(written) && reader.has("oneOf"))
            reportForms(kind, reader, writer);
        else if (matches == 0)
            alternatives.stream().filter(alternative -> Subschemas.form(alternative).equals(written))
                    .findFirst()
                    .ifPresentOrElse(closest -> pairs.checkAs(kind, "", closest, writer),
                            () -> reportForms(kind, reader, writer));
    }

    /**
     * Calls back for each member that matches no candidate, with the likeliest one. A search begins behind the last
     * match, so lists in the same order take linear time.
     */
    private static void forUnmatched(List<JsonNode> members, List<JsonNode> candidates,
            BiPredicate<JsonNode, JsonNode> matches, BiConsumer<JsonNode, JsonNode> unmatched) {
        int next = 0;
        for (JsonNode member : members) {
            int found = search(candidates, next, candidate -> matches.test(member, candidate));
            if (found < 0) {
                String form = Subschemas.form(member);
                int similar = search(candidates, next, candidate -> Subschemas.form(candidate).equals(form));
                found = similar < 0 ? next : similar;
                unmatched.accept(member, candidates.get(found));
            }
            next = (found + 1) % candidates.size();
        }
    }

    private static int search(List<JsonNode> candidates, int start, Predicate<JsonNode> test) {
        for (int i = 0; i < candidates.size(); i++) {
            int index = (start + i) % candidates.size();
            if (test.test(candidates.get(index)))
                return index;
        }
        return -1;
    }

    private List<JsonNode> members(JsonNode schema) {
        String form = Subschemas.form(schema);
        if (!isCombination(form))
            return List.of();
        pairs.budget().spend(schema.path(form).size());
        return schema.path(form).valueStream().map(schemas::reduce).toList();
    }

    private String describe(JsonNode schema) {
        String form = Subschemas.form(schema);
        if (schema.isBoolean())
            return schema.booleanValue() ? "any value" : "no value";
        return isCombination(form) ? form + " " + members(schema).stream().map(Subschemas::form).toList()
                : form;
    }

    private static boolean isUnion(String form) {
        return form.equals("anyOf") || form.equals("oneOf");
    }
}
