package io.tidemark.testing.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A command that runs until it ends, or until its timeout, when it is killed with all its child processes.
 *
 * @param words the program and its arguments
 * @param environment variables in addition to those of this process
 * @param directory the working directory, which also holds the output while the command runs
 */
public record Command(List<String> words, Map<String, String> environment, Path directory) {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    /** The output and the exit code. */
    public record Ended(int exitCode, String out, String err) {
        public boolean isGood() {
            return exitCode == 0;
        }

        /** Returns the first line of the error output. */
        public String complaint() {
            return err.lines().filter(line -> !line.isBlank()).findFirst().orElse("it said nothing").strip();
        }
    }

    public Command {
        words = List.copyOf(words);
        environment = Map.copyOf(environment);
    }

    public static Command in(Path directory, String... words) {
        return new Command(List.of(words), Map.of(), directory);
    }

    public Command with(List<String> moreWords) {
        List<String> all = new ArrayList<>(words);
        all.addAll(moreWords);
        return new Command(all, environment, directory);
    }

    public Command with(String... moreWords) {
        return with(List.of(moreWords));
    }

    public Command withEnvironment(Map<String, String> more) {
        Map<String, String> all = new HashMap<>(environment);
        all.putAll(more);
        return new Command(words, all, directory);
    }

    /**
     * Runs the command with the timeout of a client, and returns its output; fails with an assertion error that
     * contains the output.
     */
    public String output() throws IOException, InterruptedException {
        return output("");
    }

    /** As {@link #output()}, with {@code input} on standard input. */
    public String output(String input) throws IOException, InterruptedException {
        Ended ended = run(PATIENCE, input);
        if (!ended.isGood())
            throw new AssertionError("%s ended with %d; it said:%n%s%n%s".formatted(String.join(" ", words),
                    ended.exitCode(), ended.err(), ended.out().lines().limit(20).toList()));
        return ended.out();
    }

    /** Runs the command with a timeout; a program that does not exist counts as a failure. */
    public Ended run(Duration patience) throws IOException, InterruptedException {
        return run(patience, "");
    }

    private Ended run(Duration patience, String input) throws IOException, InterruptedException {
        Path in = Files.writeString(Files.createTempFile(directory, "command", ".in"), input);
        Path out = Files.createTempFile(directory, "command", ".out");
        Path err = Files.createTempFile(directory, "command", ".err");
        try {
            ProcessBuilder builder = builder().redirectInput(in.toFile()).redirectOutput(out.toFile())
                    .redirectError(err.toFile());
            int exitCode = await(builder.start(), patience);
            return new Ended(exitCode, Files.readString(out), Files.readString(err));
        } finally {
            for (Path file : List.of(in, out, err))
                Files.delete(file);
        }
    }

    /** Starts the command in the background, with its output and its errors in separate files. */
    public Process start(Path out, Path err) throws IOException {
        return builder().redirectOutput(out.toFile()).redirectError(err.toFile()).start();
    }

    private ProcessBuilder builder() {
        ProcessBuilder builder = new ProcessBuilder(words).directory(directory.toFile());
        builder.environment().remove("JAVA_TOOL_OPTIONS");
        builder.environment().putAll(environment);
        return builder;
    }

    private int await(Process process, Duration patience) throws InterruptedException {
        try {
            if (process.waitFor(patience.toSeconds(), TimeUnit.SECONDS))
                return process.exitValue();
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
            return -1;
        } finally {
            process.destroyForcibly();
        }
    }

    /** Whether a program of that name is on the path. */
    public static boolean isThere(String program) {
        return List.of(System.getenv().getOrDefault("PATH", "").split(java.io.File.pathSeparator)).stream()
                .map(folder -> Path.of(folder, program)).anyMatch(Files::isExecutable);
    }

    /** Lists a directory's entries, sorted by name. */
    public static List<Path> entries(Path directory) {
        try (var files = Files.list(directory)) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
