package io.tidemark.deploy.junit;

import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.Set;

/** Builds and awaits all child processes. The distribution needs bash too; macOS has its version 3.2. */
final class Bash {
    /** Other variables, such as KAFKA_OPTS, CLASSPATH or TIDEMARK_LOG_DIR, are not meant for a test's nodes. */
    private static final Set<String> INHERITED = Set.of("PATH", "JAVA_HOME", "LANG", "LC_ALL", "LC_CTYPE",
            "TZ");

    private Bash() {}

    static ProcessBuilder script(String text, String... arguments) {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", text, "tidemark-junit");
        builder.command().addAll(List.of(arguments));
        builder.environment().keySet().retainAll(INHERITED);
        return builder.redirectErrorStream(true).redirectOutput(Redirect.DISCARD);
    }

    /**
     * Returns the exit code of a process that is about to end. It also waits after an interrupt, so that a test that
     * timed out is cleaned up. {@code onExit()} would need the common pool, which the application may occupy.
     */
    static int awaitExit(Process process) {
        boolean wasInterrupted = false;
        while (process.isAlive()) {
            try {
                process.waitFor();
            } catch (InterruptedException e) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted)
            Thread.currentThread().interrupt();
        return process.exitValue();
    }
}
