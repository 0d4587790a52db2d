package io.tidemark.testing.bench;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a main class in a new JVM, with this JVM's flags and class path and the heap of a node: earlier measurements
 * have neither warmed it up nor filled its type profiles.
 */
public final class ChildJvm {
    /** The young generation of a node with about five cores; its size determines how long a pause takes. */
    private static final String YOUNG = "85m";

    /** The heap of a node. */
    static final List<String> NODE_HEAP = List.of("-Xmx256m");

    private ChildJvm() {}

    /** Starts the JVM; it inherits this JVM's standard error. */
    public static Process start(Class<?> main, String... arguments) throws IOException {
        return startWith(NODE_HEAP, main, arguments);
    }

    private static Process startWith(List<String> flags, Class<?> main, String... arguments)
            throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(flags);
        command.addAll(List.of("-XX:MaxNewSize=" + YOUNG, "-DTIDEMARK_LOG_LEVEL=ERROR",
                "-DTIDEMARK_KAFKA_LOG_LEVEL=ERROR", "-cp", System.getProperty("java.class.path"),
                main.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectError(Redirect.INHERIT).start();
    }

    /**
     * Runs the main class until its process ends.
     *
     * @return the process's standard output
     */
    public static String run(Class<?> main, String... arguments) throws IOException, InterruptedException {
        return runWith(NODE_HEAP, main, arguments);
    }

    /** As {@link #run}, with additional JVM flags, such as the heap size -Xmx1g. */
    static String runWith(List<String> flags, Class<?> main, String... arguments)
            throws IOException, InterruptedException {
        Process process = startWith(flags, main, arguments);
        process.getOutputStream().close();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int status = process.waitFor();
        if (status != 0)
            throw new IOException(main.getSimpleName() + " ended with status " + status);
        return out;
    }
}
