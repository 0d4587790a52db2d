package io.tidemark.testing.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs short commands of the operating system, such as {@code ip} and {@code mount}. */
public final class SystemCommand {
    private SystemCommand() {}

    /** Runs a command to its end, and returns null if it succeeded, or otherwise a sentence with its output. */
    public static @Nullable String failureOf(List<String> command) {
        try {
            Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int exit = process.waitFor();
            return exit == 0 ? null
                    : String.join(" ", command) + " exited with " + exit + ": " + output.strip();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return command.getFirst() + " was interrupted";
        } catch (IOException notThere) {
            return command.getFirst() + " cannot be run: " + notThere.getMessage();
        }
    }

    /** Runs a command that must succeed. */
    public static void run(List<String> command) {
        String failure = failureOf(command);
        if (failure != null)
            throw new AssertionError(failure);
    }

    /** The same with a command of words without spaces. */
    public static void run(String command) {
        run(words(command));
    }

    /** Runs a command that this machine may not support, and throws its output if it fails. */
    public static void require(List<String> command) throws IOException {
        String failure = failureOf(command);
        if (failure != null)
            throw new IOException(failure);
    }

    static List<String> words(String command) {
        return List.of(command.split(" "));
    }
}
