package io.tidemark.testing.faults;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.testing.faults.injection.FaultKind;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;

/**
 * The directory of a run, from which a report can be made later:
 *
 * <pre>
 * run.json          what was run: seed, command line, versions, nodes, kinds of faults, times
 * schedule.txt      the rounds of faults, as the seed gives them
 * events.txt        what happened, with the seconds since the beginning
 * history/          the histories of all clients, and of the faults (faults.jsonl)
 * clients.txt       the output of the clients' processes
 * ordered-queue.txt the deliveries of the ordered queue, if the run has one
 * registry.txt      the calls of the schema registry, if the run has any
 * usage.tsv         the samples of a steady run
 * flood.err         the errors of the writers of a saturating load
 * nodes/            the nodes' configuration and output, and their metadata logs after a check of liveness
 * replicas/         copies of the replicas that differ
 * verdict.json      figures and findings
 * report.html       the same for people, with a chart
 * </pre>
 */
record RunDirectory(Path path) {
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("yyyy-MM-dd-HH-mm-ss");

    /** Creates a directory named after the present time below another one. */
    static RunDirectory create(Path parent) throws IOException {
        // Tests in several processes may begin within the same second.
        String name = NAME.format(LocalDateTime.now(ZoneId.systemDefault())) + "-"
                + ProcessHandle.current().pid();
        RunDirectory created = new RunDirectory(parent.toAbsolutePath().resolve(name));
        Files.createDirectories(created.history());
        Files.createDirectories(created.nodes());
        return created;
    }

    /** Writes down what is run, and with what. */
    void describe(RunOptions options) throws IOException {
        try (Writer out = Files.newBufferedWriter(file("run.json"))) {
            new JsonLines(out).line(json -> {
                json.writeStringField("product", options.product().toString());
                json.writeStringField("version", options.product().version());
                json.writeStringField("command", options.command());
                json.writeStringField("platform", options.platform().name().toLowerCase(Locale.ROOT));
                json.writeNumberField("seed", options.seed());
                json.writeNumberField("nodes", options.nodes());
                json.writeNumberField("seconds", options.duration().toSeconds());
                json.writeStringField("begun", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
                json.writeStringField("java", Runtime.version().toString());
                json.writeStringField("system",
                        System.getProperty("os.name") + " " + System.getProperty("os.version"));
                json.writeNumberField("processors", Runtime.getRuntime().availableProcessors());
                writeAll(json, "faults", options.faults().stream().map(FaultKind::option).toList());
                writeAll(json, "leftOut", options.leftOut());
                writeAll(json, "workloads", options.workloadNames());
            });
        }
    }

    private static void writeAll(JsonGenerator json, String name, List<String> values) throws IOException {
        json.writeArrayFieldStart(name);
        for (String each : values)
            json.writeString(each);
        json.writeEndArray();
    }

    Path history() {
        return path.resolve("history");
    }

    Path nodes() {
        return path.resolve("nodes");
    }

    Path file(String name) {
        return path.resolve(name);
    }
}
