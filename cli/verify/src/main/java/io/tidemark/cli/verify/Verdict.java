package io.tidemark.cli.verify;

import io.tidemark.cli.verify.check.Anomaly;
import io.tidemark.cli.verify.check.CheckResult;
import io.tidemark.cli.verify.check.HistoryChecker;
import io.tidemark.cli.verify.check.Rule;
import io.tidemark.cli.verify.history.OperationId;
import io.tidemark.cli.verify.report.ReportedRun;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What the history of a run says about the cluster.
 *
 * @param summaries describes the operations that prove something
 */
record Verdict(CheckResult result, Map<OperationId, String> summaries) {
    /** The anomalies of each rule that people are shown; JSON has some more. */
    private static final int SHOWN = 3;

    /**
     * Checks the history in a directory.
     *
     * @throws CommandException also if no record was confirmed, since such a history proves nothing
     */
    static Verdict of(Path directory) throws CommandException {
        CheckResult result = HistoryChecker.check(directory);
        if (result.confirmed() == 0)
            throw new CommandException(
                    "The cluster has confirmed no record, so nothing can be said about it; "
                            + "see 'tidemark cluster status'");
        return new Verdict(result, ReportedRun.operations(directory, result));
    }

    boolean isGood() {
        return result.faults() == 0;
    }

    int exitCode() {
        return isGood() ? 0 : 1;
    }

    void print(PrintWriter out) {
        out.println("%s: %s confirmed, %s read".formatted(ConsoleText.count(result.operations(), "operation"),
                ConsoleText.count(result.confirmed(), "record"), ConsoleText.count(result.read(), "record")));
        for (CheckResult.Finding finding : result.findings()) {
            if (finding.faults() > 0)
                print(out, finding);
        }
        if (!result.withoutFinalRead().isEmpty())
            out.println(
                    "These partitions were not read to the end, so records may be missing there: "
                            + ConsoleText.sanitize(String.join(", ", result.withoutFinalRead())));
        out.println(isGood()
                ? "No anomalies: no record was lost, duplicated, changed or reordered."
                : "The cluster violated its guarantees %s."
                        .formatted(ConsoleText.count(result.faults(), "time")));
        out.flush();
    }

    private void print(PrintWriter out, CheckResult.Finding finding) {
        out.println("%s, %s: %s".formatted(finding.rule().id(), ConsoleText.count(finding.faults(), "time"),
                finding.rule().meaning()));
        for (Anomaly each : faults(finding)) {
            out.println("  " + ConsoleText.sanitize(each.sentence()));
            each.proof().forEach(operation -> out.println("    " + summary(operation)));
        }
        if (finding.faults() > SHOWN)
            out.println("  and %s more".formatted(ConsoleText.number(finding.faults() - SHOWN)));
    }

    private static List<Anomaly> faults(CheckResult.Finding finding) {
        return finding.examples().stream().filter(Anomaly::isFault).limit(SHOWN).toList();
    }

    private String summary(OperationId operation) {
        return ConsoleText.sanitize(summaries.getOrDefault(operation, operation.toString()));
    }

    /** Lists all rules, also those that have found nothing, since that is what was checked. */
    Record json() {
        record Findings(long faults, long allowed, List<Record> examples) {}
        record Line(boolean ok, long operations, long confirmedRecords, long readRecords, long faults,
                Map<String, Findings> anomalies, Collection<String> withoutFinalRead) {}
        Map<String, Findings> anomalies = new LinkedHashMap<>();
        for (Rule each : Rule.values()) anomalies.put(each.id(), new Findings(0, 0, List.of()));
        for (CheckResult.Finding each : result.findings())
            anomalies.put(each.rule().id(), new Findings(each.faults(), each.allowed(),
                    each.examples().stream().map(this::json).toList()));
        return new Line(isGood(), result.operations(), result.confirmed(), result.read(), result.faults(),
                anomalies, result.withoutFinalRead());
    }

    private Record json(Anomaly anomaly) {
        record Example(boolean fault, String place, String sentence, List<String> proof) {}
        return new Example(anomaly.isFault(), anomaly.place(), anomaly.sentence(),
                anomaly.proof().stream().map(each -> summaries.getOrDefault(each, each.toString())).toList());
    }
}
