package io.tidemark.cli.verify.report;

import io.tidemark.cli.verify.check.Anomaly;
import io.tidemark.cli.verify.check.CheckResult.Finding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Writes the page: the verdict of each run, its chart, its anomalies with their proofs, and how to run it again. */
public final class ReportPage {
    private static final double WIDTH_ALONE = 1_100;
    private static final double WIDTH_BESIDE = 680;

    private ReportPage() {}

    /** Writes the page for one run, or for several side by side. */
    public static void write(Path file, String title, List<ReportedRun> runs) throws IOException {
        Files.writeString(file, page(title, runs));
    }

    static String page(String title, List<ReportedRun> runs) throws IOException {
        ChartScale scale = ChartScale.of(runs.stream().map(ReportedRun::timeline).toList());
        Markup page = new Markup().markup("<!doctype html>\n").open("html", "lang", "en");
        page.open("head").add("meta", "charset", "utf-8")
                .add("meta", "name", "viewport", "content", "width=device-width, initial-scale=1")
                .element("title", title).open("style").markup(style()).close("style").close("head");
        page.open("body").element("h1", title).open("main", "class", runs.size() > 1 ? "beside" : "alone");
        for (ReportedRun run : runs)
            run(page, run, scale, runs.size() > 1 ? WIDTH_BESIDE : WIDTH_ALONE);
        return page.close("main").close("body").close("html").markup("\n").toString();
    }

    private static String style() throws IOException {
        try (InputStream from = ReportPage.class.getResourceAsStream("report.css")) {
            if (from == null)
                throw new IOException("report.css is missing from the program");
            return new String(from.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void run(Markup page, ReportedRun run, ChartScale scale, double width) {
        page.open("section").element("h2", run.system());
        page.element("p", verdict(run.faults()), "class",
                run.faults() == 0 ? "verdict good" : "verdict bad");
        page.open("dl");
        run.facts().forEach((name, value) -> page.element("dt", name).element("dd", value));
        page.element("dt", "Longest outage of a partition")
                .element("dd", String.format(Locale.ROOT, "%.1f s", run.timeline().longestOutage()));
        page.close("dl").open("div", "class", "chart")
                .markup(TimelineChart.draw(run.timeline(), scale, width)).close("div");
        if (run.timeline().droppedFaults() > 0)
            page.element("p", run.timeline().droppedFaults() + " further faults are not drawn.");
        findings(page, run);
        page.element("h3", "Run it again").element("pre", run.command()).close("section");
    }

    private static String verdict(long faults) {
        return switch ((int) Math.min(2, faults)) {
            case 0 -> "No guarantee was violated.";
            case 1 -> "One guarantee was violated.";
            default -> String.format(Locale.ROOT, "Guarantees were violated %,d times.", faults);
        };
    }

    private static void findings(Markup page, ReportedRun run) {
        page.element("h3", "Anomalies");
        if (run.result().findings().isEmpty() && run.problems().isEmpty())
            page.element("p", "none");
        run.problems().forEach(each -> page.element("p", each, "class", "verdict bad"));
        for (Finding each : run.result().findings()) {
            page.open("details", "class", each.faults() > 0 ? "bad" : "allowed").open("summary")
                    .element("b", each.rule().id())
                    .text(": " + each.rule().meaning() + " (" + counts(each) + ")")
                    .close("summary");
            each.examples().forEach(example -> example(page, run, example));
            long more = each.faults() + each.allowed() - each.examples().size();
            if (more > 0)
                page.element("p", String.format(Locale.ROOT, "and %,d more", more));
            page.close("details");
        }
        if (!run.result().withoutFinalRead().isEmpty())
            page.element("p",
                    "Not read to the end after the faults, so that missing records at the end were not "
                            + "noticed: " + String.join(", ", run.result().withoutFinalRead()));
    }

    private static String counts(Finding finding) {
        List<String> counts = new ArrayList<>();
        if (finding.faults() > 0)
            counts.add(String.format(Locale.ROOT, "%,d times", finding.faults()));
        if (finding.allowed() > 0)
            counts.add(String.format(Locale.ROOT, "%,d times where the clients' settings allow it",
                    finding.allowed()));
        return String.join(", ", counts);
    }

    private static void example(Markup page, ReportedRun run, Anomaly anomaly) {
        String proof = anomaly.proof().stream()
                .map(each -> run.operations().getOrDefault(each, each.toString()))
                .collect(Collectors.joining("\n"));
        page.element("p", anomaly.place() + ": " + anomaly.sentence()).element("pre", proof);
    }
}
