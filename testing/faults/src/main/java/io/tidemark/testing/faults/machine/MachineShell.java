package io.tidemark.testing.faults.machine;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Runs commands on numbered machines. */
interface MachineShell {
    /** Runs a command on a machine to its end. */
    CommandResult run(int machine, List<String> command) throws IOException;

    /** Runs a Bash script that must succeed, with {@code $1} and so on, and returns its output. */
    default String shell(int machine, String script, Object... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("bash", "-euc", script, "bash"));
        Arrays.stream(arguments).map(Object::toString).forEach(command::add);
        CommandResult result = run(machine, command);
        if (result.exitCode() != 0)
            throw new IOException(result.failure(script.lines().findFirst().orElse("")));
        return result.output();
    }
}
