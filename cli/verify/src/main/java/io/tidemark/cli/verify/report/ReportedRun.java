package io.tidemark.cli.verify.report;

import io.tidemark.cli.verify.check.CheckResult;
import io.tidemark.cli.verify.history.HistoryReader;
import io.tidemark.cli.verify.history.OperationId;
import io.tidemark.common.admin.CommandException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A run, as a report shows it.
 *
 * @param system what was tested, with its version
 * @param facts what a reader should know about the run, by name, in the order to show
 * @param command the command that runs it again, with its seed
 * @param problems a sentence for each broken promise that the history does not show
 * @param timeline what is drawn
 * @param result what the checker has found
 * @param operations the operations that prove it, in words
 */
public record ReportedRun(String system, Map<String, String> facts, String command, List<String> problems,
        RunTimeline timeline,
        CheckResult result, Map<OperationId, String> operations) {
    /** Reads the history in a directory once more, after it was checked. */
    public static ReportedRun read(Path directory, CheckResult result, String system,
            Map<String, String> facts,
            String command, List<String> problems) throws CommandException {
        RunSummary summary = new RunSummary(result);
        HistoryReader.read(directory, summary);
        return new ReportedRun(system, facts, command, problems, summary.timeline(), result,
                summary.operations());
    }

    /** The number of broken promises. */
    long faults() {
        return result.faults() + problems.size();
    }

    /** Reads only the operations that prove the anomalies. */
    public static Map<OperationId, String> operations(Path directory, CheckResult result)
            throws CommandException {
        if (result.findings().isEmpty())
            return Map.of();
        RunSummary summary = new RunSummary(result);
        HistoryReader.read(directory, summary);
        return summary.operations();
    }
}
