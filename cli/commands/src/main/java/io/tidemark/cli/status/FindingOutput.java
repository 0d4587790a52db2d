package io.tidemark.cli.status;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.cli.health.HealthFinding;
import io.tidemark.cli.health.Severity;
import io.tidemark.cli.show.Colour;
import io.tidemark.cli.show.ConsoleText;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;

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

    /** Writes the field {@code findings}. */
    static void write(JsonGenerator json, List<HealthFinding> findings) throws IOException {
        json.writeArrayFieldStart("findings");
        for (HealthFinding each : findings)
            write(json, each);
        json.writeEndArray();
    }

    private static void write(JsonGenerator json, HealthFinding finding) throws IOException {
        json.writeStartObject();
        json.writeStringField("code", finding.code());
        json.writeStringField("severity", name(finding.severity()));
        json.writeStringField("about", finding.subject().kind().toString());
        json.writeStringField("name", finding.subject().name());
        StatusJson.writeNumber(json, "sinceMs", finding.sinceMs());
        json.writeStringField("problem", finding.problem());
        json.writeStringField("cause", finding.cause());
        json.writeStringField("remedy", finding.remedy());
        json.writeArrayFieldStart("brokers");
        for (int id : finding.brokers())
            json.writeNumber(id);
        json.writeEndArray();
        json.writeNumberField("partitions", finding.partitions().count());
        json.writeArrayFieldStart("partitionExamples");
        for (String name : finding.partitions().examples())
            json.writeString(name);
        json.writeEndArray();
        json.writeEndObject();
    }
}
