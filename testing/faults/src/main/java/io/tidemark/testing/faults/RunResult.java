package io.tidemark.testing.faults;

import io.tidemark.cli.verify.report.ReportPage;
import io.tidemark.cli.verify.report.ReportedRun;
import io.tidemark.common.admin.CommandException;
import io.tidemark.testing.faults.machine.Product;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What was run, where its files are, and what was found. */
record RunResult(RunOptions options, RunDirectory directory, RunVerdict verdict) {
    /** The page about a run, in its directory. */
    private static final String REPORT = "report.html";

    /**
     * Writes a page about runs side by side, into the directory of the last one.
     *
     * @return the page
     */
    static Path report(List<RunResult> runs) throws IOException, CommandException {
        List<ReportedRun> reported = new ArrayList<>();
        for (RunResult each : runs)
            reported.add(each.report());
        Path page = runs.getLast().directory.file(REPORT);
        ReportPage.write(page, "A cluster of " + runs.getLast().options.nodes() + " nodes under faults",
                reported);
        return page;
    }

    private ReportedRun report() throws IOException, CommandException {
        String system = options.product() == Product.KAFKA ? "Apache Kafka" : "Tidemark";
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("Faults for", options.duration().toSeconds() + " s");
        facts.put("Workloads", String.join(", ", options.workloadNames()));
        if (!options.leftOut().isEmpty())
            facts.put("Faults left out", String.join("; ", options.leftOut()));
        facts.put("Seed", String.valueOf(options.seed()));
        facts.put("Operations", number(verdict.history().operations()));
        facts.put("Records confirmed", number(verdict.history().confirmed()));
        facts.put("Records read", number(verdict.history().read()));
        facts.putAll(verdict.coverage());
        return ReportedRun.read(directory.history(), verdict.history(),
                system + " " + options.product().version(),
                facts, options.command(), verdict.findings());
    }

    private static String number(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }
}
