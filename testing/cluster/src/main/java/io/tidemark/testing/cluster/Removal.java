package io.tidemark.testing.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Removes what a run has created on this machine: a shell that waits until it is closed or this process has ended,
 * however that happens, and then runs the commands that it was given, the last ones first. Ctrl-C does not reach it.
 */
public final class Removal implements AutoCloseable {
    private static final int ENDS_WITHIN_S = 60;

    private static final String SCRIPT = """
            commands=()
            while read -r line; do commands=("$line" "${commands[@]}"); done
            for each in "${commands[@]}"; do eval "$each"; done
            """;

    private final Process shell;

    private Removal(Process shell) {
        this.shell = shell;
    }

    public static Removal start() throws IOException {
        return new Removal(new ProcessBuilder("setsid", "bash", "-c", SCRIPT)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start());
    }

    /** Adds commands that run one after the other, before those that were added earlier. They may fail. */
    public void add(List<String> commands) throws IOException {
        shell.getOutputStream().write((String.join("; ", commands) + "\n").getBytes(StandardCharsets.UTF_8));
        shell.getOutputStream().flush();
    }

    /** Runs the commands, and waits for their end. */
    @Override
    public void close() throws IOException {
        shell.getOutputStream().close();
        try {
            if (!shell.waitFor(ENDS_WITHIN_S, TimeUnit.SECONDS))
                throw new IOException(
                        "Failed to remove the machines within " + ENDS_WITHIN_S + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
