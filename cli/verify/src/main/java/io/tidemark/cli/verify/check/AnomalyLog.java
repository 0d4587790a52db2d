package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.history.OperationId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Counts anomalies, and keeps the first ones of each rule as examples. */
final class AnomalyLog {
    /** How many faults, and how many allowed anomalies, are kept of each rule. */
    static final int MAX_EXAMPLES = 10;

    /** The anomalies of one rule that are either faults or not. */
    private static final class Found {
        private final List<Anomaly> examples = new ArrayList<>();
        private long count;
    }

    private final Map<Rule, Found> faults = new EnumMap<>(Rule.class);
    private final Map<Rule, Found> allowed = new EnumMap<>(Rule.class);

    /** Adds an anomaly; the texts are asked for only if it becomes an example. */
    void add(Rule rule, boolean isFault, Supplier<String> place, Supplier<String> sentence,
            Supplier<List<OperationId>> proof) {
        Found found = (isFault ? faults : allowed).computeIfAbsent(rule, _ -> new Found());
        found.count++;
        if (found.examples.size() < MAX_EXAMPLES)
            found.examples.add(new Anomaly(rule, isFault, place.get(), sentence.get(), proof.get()));
    }

    /** Returns whether the next anomaly would become an example. */
    boolean keepsNext(Rule rule, boolean isFault) {
        Found found = (isFault ? faults : allowed).get(rule);
        return found == null || found.examples.size() < MAX_EXAMPLES;
    }

    /** Returns what was found of each rule that has found something. */
    List<CheckResult.Finding> findings() {
        List<CheckResult.Finding> findings = new ArrayList<>();
        for (Rule rule : Rule.values()) {
            Found bad = faults.getOrDefault(rule, new Found());
            Found fine = allowed.getOrDefault(rule, new Found());
            if (bad.count + fine.count == 0)
                continue;
            List<Anomaly> examples = new ArrayList<>(bad.examples);
            examples.addAll(fine.examples);
            findings.add(new CheckResult.Finding(rule, bad.count, fine.count, examples));
        }
        return findings;
    }
}
