package io.tidemark.cli.verify;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.cli.CommandException;
import io.tidemark.cli.show.ConsoleText;
import io.tidemark.cli.verify.check.Anomaly;
import io.tidemark.cli.verify.check.CheckResult;
import io.tidemark.cli.verify.check.HistoryChecker;
import io.tidemark.cli.verify.check.Rule;
import io.tidemark.cli.verify.history.OperationId;
import io.tidemark.cli.verify.report.ReportedRun;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
                    "Nobody has read these partitions to their ends, so that records may be missing there: "
                            + ConsoleText.sanitize(String.join(", ", result.withoutFinalRead())));
        out.println(isGood()
                ? "The cluster has kept its promises: nothing is lost, doubled, changed or out of order."
                : "The cluster has broken its promises %s."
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

    /** Writes the fields of the verdict into an open JSON object. */
    void writeJson(JsonGenerator json) throws IOException {
        json.writeBooleanField("ok", isGood());
        json.writeNumberField("operations", result.operations());
        json.writeNumberField("confirmedRecords", result.confirmed());
        json.writeNumberField("readRecords", result.read());
        json.writeNumberField("faults", result.faults());
        json.writeObjectFieldStart("anomalies");
        for (Rule each : Rule.values())
            writeJson(json, each);
        json.writeEndObject();
        json.writeArrayFieldStart("withoutFinalRead");
        for (String each : result.withoutFinalRead())
            json.writeString(each);
        json.writeEndArray();
    }

    /** Writes all rules, also those that have found nothing, since that is what was checked. */
    private void writeJson(JsonGenerator json, Rule rule) throws IOException {
        Optional<CheckResult.Finding> found = result.findings().stream().filter(each -> each.rule() == rule)
                .findFirst();
        json.writeObjectFieldStart(rule.id());
        json.writeNumberField("faults", found.map(CheckResult.Finding::faults).orElse(0L));
        json.writeNumberField("allowed", found.map(CheckResult.Finding::allowed).orElse(0L));
        json.writeArrayFieldStart("examples");
        for (Anomaly each : found.map(CheckResult.Finding::examples).orElse(List.of()))
            writeJson(json, each);
        json.writeEndArray();
        json.writeEndObject();
    }

    private void writeJson(JsonGenerator json, Anomaly anomaly) throws IOException {
        json.writeStartObject();
        json.writeBooleanField("fault", anomaly.isFault());
        json.writeStringField("place", anomaly.place());
        json.writeStringField("sentence", anomaly.sentence());
        json.writeArrayFieldStart("proof");
        for (OperationId each : anomaly.proof())
            json.writeString(summaries.getOrDefault(each, each.toString()));
        json.writeEndArray();
        json.writeEndObject();
    }
}
