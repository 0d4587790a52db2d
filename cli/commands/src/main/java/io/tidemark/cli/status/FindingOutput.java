package io.tidemark.cli.status;

import io.tidemark.cli.Colour;
import io.tidemark.common.admin.health.HealthFinding;
import io.tidemark.common.admin.health.Severity;
import io.tidemark.common.admin.text.ConsoleText;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Prints findings. */
final class FindingOutput {
    private static final String INDENTATION = " ".repeat(10);

    private FindingOutput() {}

    /** Prints the severity with the problem, and below it cause and remedy. */
    static void print(List<HealthFinding> findings, PrintWriter out) {
        for (HealthFinding each : findings) {
            String word = name(each.severity());
            out.println(colour(each.severity()).paint(word) + " ".repeat(INDENTATION.length() - word.length())
                    + ConsoleText.sanitize(each.problem()));
            for (String line : List.of(each.cause(), each.remedy())) {
                if (!line.isEmpty())
                    out.println(INDENTATION + ConsoleText.sanitize(line));
            }
        }
    }

    private static String name(Severity severity) {
        return severity.name().toLowerCase(Locale.ROOT);
    }

    private static Colour colour(Severity severity) {
        return switch (severity) {
            case OUTAGE -> Colour.BAD;
            case DEGRADED -> Colour.WARNING;
            case NOTICE -> Colour.GOOD;
        };
    }

    static Record json(HealthFinding finding) {
        record Finding(String code, String severity, String about, String name, @Nullable Long sinceMs,
                String problem, String cause, String remedy, Collection<Integer> brokers, long partitions,
                List<String> partitionExamples) {}
        return new Finding(finding.code(), name(finding.severity()), finding.subject().kind().toString(),
                finding.subject().name(), finding.sinceMs(), finding.problem(), finding.cause(),
                finding.remedy(), finding.brokers(), finding.partitions().count(),
                finding.partitions().examples());
    }
}
