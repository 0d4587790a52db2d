package io.tidemark.testing.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.tidemark.deploy.Tidemark;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Runs {@code tidemark} in the test's JVM, which saves the second of CPU time that a process costs. This is for
 * commands that prepare a test or wait for a state: the command under test runs from the distribution. Commands have no
 * standard input here.
 */
public final class InProcessCommand {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private InProcessCommand() {}

    /** Runs a command that must succeed. */
    public static void run(ServerCluster cluster, String... words) {
        Command.Ended ended = execute(cluster, words);
        assertThat(ended.exitCode()).as("%s: %s", String.join(" ", words), ended).isZero();
    }

    /** Repeats a command until it ends as expected. */
    public static void await(ServerCluster cluster, Predicate<Command.Ended> expected, String... words)
            throws InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        Polling polling = new Polling();
        for (Command.Ended ended = execute(cluster, words); !expected.test(ended); ended = execute(cluster,
                words)) {
            assertThat(System.nanoTime()).as("%s: %s", String.join(" ", words), ended).isLessThan(deadline);
            polling.pause();
        }
    }

    /** Runs a command that may fail. */
    public static Command.Ended execute(ServerCluster cluster, String... words) {
        return execute(Stream
                .concat(Arrays.stream(words), Stream.of("--bootstrap-server", cluster.bootstrapServers()))
                .toArray(String[]::new));
    }

    /** Runs a command line that names its cluster itself. */
    public static Command.Ended execute(String[] arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = assertTimeoutPreemptively(PATIENCE,
                () -> Tidemark.run(arguments, Map.of(), new PrintWriter(out), new PrintWriter(err)));
        return new Command.Ended(exitCode, out.toString(), err.toString());
    }
}
