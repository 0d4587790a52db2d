package io.tidemark.testing.faults.machine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The exit code of a command, and what it has written to stdout and stderr. */
record CommandResult(int exitCode, String output) {
    /** Runs a command on this machine to its end. */
    static CommandResult ofLocal(List<String> command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new CommandResult(process.onExit().join().exitValue(), output);
    }

    /** Describes the failure of the command. */
    String failure(String command) {
        return command + " exited with " + exitCode + ": " + output.strip();
    }
}
