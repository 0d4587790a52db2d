package io.tidemark.testing.faults;

import io.tidemark.cli.verify.check.Anomaly;
import io.tidemark.cli.verify.check.CheckResult;
import io.tidemark.cli.verify.check.CheckResult.Finding;
import io.tidemark.cli.verify.check.HistoryChecker;
import io.tidemark.cli.verify.history.HistoryReader;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.testing.faults.result.AcksOneLosses;
import io.tidemark.testing.faults.result.WorkloadTotals;
import io.tidemark.testing.faults.result.WritePauses;
import io.tidemark.testing.faults.result.WritePauses.WritePause;
import io.tidemark.testing.faults.saturation.SaturationRules;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The result of a run.
 *
 * @param coverage what the run has exercised, as headings with their figures
 * @param findings a sentence for each promise that the cluster has broken, apart from those of the history
 */
record RunVerdict(CheckResult history, List<WritePause> pauses, Map<String, String> coverage,
        List<String> findings) {
    private static final int SHOWN_EXAMPLES = 3;

    RunVerdict {
        findings = List.copyOf(findings);
    }

    static RunVerdict of(RunOptions options, RunDirectory directory, Map<String, String> coverage,
            List<String> findings)
            throws CommandException {
        WritePauses pauses = new WritePauses();
        HistoryReader.read(directory.history(), pauses);
        WorkloadTotals totals = new WorkloadTotals();
        HistoryReader.read(directory.history(), totals);
        Map<String, String> figures = new LinkedHashMap<>(totals.figures());
        figures.putAll(coverage);
        CheckResult history = HistoryChecker.check(directory.history());
        if (options.software().hasDurableDefaults())
            history = AcksOneLosses.asFaults(history);
        List<String> all = new ArrayList<>(findings);
        if (options.isLivenessOnly())
            all.addAll(SaturationRules.ofFaultlessHistory(history));
        if (history.confirmed() == 0)
            all.add("the cluster has confirmed no record");
        return new RunVerdict(history, pauses.pauses(), figures, all);
    }

    /** The number of broken promises. */
    long broken() {
        return history.faults() + findings.size();
    }

    /** Returns the result for people. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("Longest time without a confirmed write:");
        for (WritePause each : pauses)
            lines.add(String.format(Locale.ROOT, "%8.2f s  %s", each.nanos() / 1e9, each.fault()));
        coverage.forEach((heading, figures) -> lines.add(heading + ": " + figures));
        lines.add(String.format(Locale.ROOT, "%,d operations, %,d records confirmed, %,d read",
                history.operations(), history.confirmed(), history.read()));
        for (Finding each : history.findings()) {
            if (each.allowed() > 0)
                lines.add(String.format(Locale.ROOT, "Allowed: %s, %,d times (%s)", each.rule().meaning(),
                        each.allowed(), each.rule().id()));
            if (each.faults() > 0) {
                lines.add(String.format(Locale.ROOT, "BROKEN: %s, %,d times (%s)", each.rule().meaning(),
                        each.faults(), each.rule().id()));
                each.examples().stream().filter(Anomaly::isFault).limit(SHOWN_EXAMPLES)
                        .forEach(example -> lines.add("  " + example.place() + ": " + example.sentence()));
            }
        }
        if (!history.withoutFinalRead().isEmpty())
            lines.add("Not read to their ends: " + history.withoutFinalRead());
        for (String each : findings)
            lines.add("BROKEN: " + each);
        lines.add(broken() == 0 ? "No promise was broken." : broken() + " broken promises");
        return lines;
    }

    /** Writes the result for programs. */
    void write(RunDirectory directory) throws IOException {
        try (Writer out = Files.newBufferedWriter(directory.file("verdict.json"))) {
            new JsonLines(out).line(json -> {
                json.writeNumberField("broken", broken());
                json.writeNumberField("operations", history.operations());
                json.writeNumberField("confirmed", history.confirmed());
                json.writeNumberField("read", history.read());
                json.writeArrayFieldStart("findings");
                for (String each : findings)
                    json.writeString(each);
                json.writeEndArray();
                json.writeArrayFieldStart("anomalies");
                for (Finding each : history.findings()) {
                    json.writeStartObject();
                    json.writeStringField("rule", each.rule().id());
                    json.writeNumberField("faults", each.faults());
                    json.writeNumberField("allowed", each.allowed());
                    json.writeEndObject();
                }
                json.writeEndArray();
                json.writeArrayFieldStart("pauses");
                for (WritePause each : pauses) {
                    json.writeStartObject();
                    json.writeStringField("fault", each.fault());
                    json.writeNumberField("seconds", each.nanos() / 1e9);
                    json.writeEndObject();
                }
                json.writeEndArray();
            });
        }
    }
}
