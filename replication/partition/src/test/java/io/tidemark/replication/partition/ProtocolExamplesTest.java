package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the worked examples in {@code replication/partition/examples}. A line at the margin is one of the events of
 * {@link ExampleCluster}, or with {@code #} a comment. The indented lines below an event are all that it must cause.
 */
class ProtocolExamplesTest {
    private static final Path EXAMPLES = Path.of(System.getProperty("tidemark.root", "../.."),
            "replication/partition/examples");
    private static final String INDENT = "    ";

    private record ScriptedEvent(int line, String text, List<String> expected) {}

    static List<String> examples() throws IOException {
        try (Stream<Path> files = Files.list(EXAMPLES)) {
            return files.map(each -> each.getFileName().toString()).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("examples")
    void productBehavesAsTheExampleSays(String file) throws IOException {
        run(file, Files.readAllLines(EXAMPLES.resolve(file)));
    }

    @Test
    void mismatchShowsItsPlaceAndBothStates() {
        List<String> script = List.of("# A comment", "", "the cluster starts", INDENT + "broker 1: sleeps");
        assertThatThrownBy(() -> run("wrong.txt", script)).hasMessageContainingAll(
                "wrong.txt:3: the cluster starts", "expected:\n    broker 1: sleeps\nactual:\n",
                "broker 1: leads");
    }

    @Test
    void unknownEventShowsItsPlace() {
        assertThatThrownBy(() -> run("wrong.txt", List.of("the moon rises")))
                .hasMessageContainingAll("wrong.txt:1: the moon rises", "there is no such event");
    }

    private static void run(String file, List<String> lines) {
        ExampleCluster cluster = new ExampleCluster();
        for (ScriptedEvent event : parse(file, lines)) {
            String place = file + ":" + event.line() + ": " + event.text();
            List<String> actual;
            try {
                actual = cluster.run(event.text());
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(place + "\n" + e, e);
            }
            if (!actual.equals(event.expected()))
                throw new AssertionError(
                        place + "\nexpected:" + indented(event.expected()) + "\nactual:" + indented(actual));
        }
    }

    private static List<ScriptedEvent> parse(String file, List<String> lines) {
        List<ScriptedEvent> events = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.isBlank() || line.startsWith("#"))
                continue;
            if (line.startsWith(INDENT) && !events.isEmpty())
                events.getLast().expected().add(line.strip());
            else
                events.add(new ScriptedEvent(i + 1, line, new ArrayList<>()));
        }
        if (events.isEmpty())
            throw new AssertionError(file + " has no events");
        return events;
    }

    private static String indented(List<String> lines) {
        return lines.isEmpty() ? " no change" : "\n" + INDENT + String.join("\n" + INDENT, lines);
    }
}
