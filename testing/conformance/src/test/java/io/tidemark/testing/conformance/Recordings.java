package io.tidemark.testing.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Kafka's transcripts: a file for each class of scenarios, in which a line with its name begins each scenario. */
final class Recordings {
    private static final String HEADING = "## ";
    private static final String SUFFIX = ".txt";

    private final Path directory;

    Recordings(Path directory) {
        this.directory = directory;
    }

    /** Returns all transcripts, by the names of their scenarios. */
    Map<String, Transcript> read() throws IOException {
        Map<String, Transcript> transcripts = new TreeMap<>();
        for (Path file : files()) {
            for (String section : Files.readString(file).split("(?m)^" + HEADING)) {
                List<String> lines = section.lines().toList();
                if (!lines.isEmpty())
                    transcripts.put(lines.getFirst(), Transcript.parse(lines.subList(1, lines.size())));
            }
        }
        return transcripts;
    }

    /** Replaces all transcripts. */
    void write(Map<String, Transcript> transcripts) throws IOException {
        Map<String, List<String>> linesByFile = new TreeMap<>();
        new TreeMap<>(transcripts).forEach((scenario, transcript) -> {
            List<String> lines = linesByFile.computeIfAbsent(scenario.substring(0, scenario.indexOf('.')),
                    _ -> new ArrayList<>());
            lines.add(HEADING + scenario);
            lines.addAll(transcript.lines());
        });
        for (Path file : files())
            Files.delete(file);
        for (Map.Entry<String, List<String>> file : linesByFile.entrySet())
            Files.write(directory.resolve(file.getKey() + SUFFIX), file.getValue());
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(SUFFIX)).toList();
        }
    }
}
