package io.tidemark.testing.system.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;

/** Writes down what happens in a run, and collects the failures after which a day can go on. Thread-safe. */
final class RehearsalJournal {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");

    private final Path file;
    private final List<String> failures = new ArrayList<>();

    RehearsalJournal(Path directory) {
        file = directory.resolve("journal.txt");
    }

    /** Prints an event, and adds it to the file. */
    void note(String event) {
        String line = LocalTime.now(ZoneOffset.UTC).format(TIME) + " " + event;
        System.out.println(line);
        append(line + "\n");
    }

    /** Adds a text, such as a command's output, to the file only. */
    void attach(String text) {
        append(text.indent(4));
    }

    synchronized void fail(String failure) {
        note("FAILED: " + failure);
        failures.add(failure);
    }

    /** Throws the failures since the last call. */
    synchronized void requireNoFailure() {
        List<String> found = List.copyOf(failures);
        failures.clear();
        assertThat(found).as("the failures in %s", file).isEmpty();
    }

    private synchronized void append(String text) {
        try {
            Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
