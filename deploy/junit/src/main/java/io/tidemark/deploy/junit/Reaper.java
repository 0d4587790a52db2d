package io.tidemark.deploy.junit;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Owns a temporary directory and the processes that run in it. A shell kills them and deletes the directory when its
 * input ends. Unlike a shutdown hook, that works when this JVM is killed; unlike a check in the node, when the node is
 * paused. Thread-safe.
 */
final class Reaper {
    /** With {@code set -m} the job has its own process group, which Ctrl-C or a kill of the build's does not reach. */
    private static final String SCRIPT = """
            set -m
            (
              trap '' HUP INT TERM
              pids=()
              while read -r event pid; do
                if [[ $event == started ]]; then pids[pid]=$pid; else unset "pids[$pid]"; fi
              done
              kill -s KILL "${pids[@]}"
              for _ in {1..50}; do
                kill -0 "${pids[@]}" || break
                sleep 0.1
              done
              rm -rf -- "$1"
            ) &
            wait $!
            """;

    private final Path directory;
    private final Process shell;
    private final PrintStream events;

    Reaper() throws IOException {
        directory = Files.createTempDirectory("tidemark-junit-").toAbsolutePath();
        try {
            shell = Bash.script(SCRIPT, directory.toString()).start();
        } catch (IOException e) {
            Files.delete(directory);
            throw new IOException("Tidemark needs Linux or macOS, with bash on the PATH", e);
        }
        events = new PrintStream(shell.getOutputStream(), true, StandardCharsets.US_ASCII);
    }

    Path directory() {
        return directory;
    }

    /** Builds a command for {@link #start}. It waits for a line of input, so it never runs without being registered. */
    static ProcessBuilder command(String... words) {
        return Bash.script("read -r && exec \"$@\"", words);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Printing does not throw.
    Process start(ProcessBuilder command) throws IOException {
        Process process = command.start();
        try (OutputStream input = process.getOutputStream()) {
            events.println("started " + process.pid());
            process.onExit().thenAccept(this::forget);
            if (events.checkError())
                throw new IOException("The cluster is closed");
            input.write('\n');
        }
        return process;
    }

    void kill(Process process) {
        Bash.awaitExit(process.destroyForcibly());
        forget(process);
    }

    /** The system may give the id of a process that has ended to another. */
    private void forget(Process process) {
        events.println("exited " + process.pid());
    }

    /** Returns when the processes and the directory are gone. */
    void close() {
        events.close();
        if (Bash.awaitExit(shell) != 0)
            throw new IllegalStateException("Failed to delete " + directory);
    }
}
