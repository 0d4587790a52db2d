package io.tidemark.testing.system.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.NodeHosts;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** Three nodes of the distribution, and a Prometheus that watches them. */
final class MonitoredCluster implements AutoCloseable {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final int NODES = 3;
    private static final int COMMAND_S = 90;

    private final Path home;
    private final List<Integer> ports = FreePorts.take(NODES);
    private final TidemarkCluster nodes;
    private final Prometheus prometheus;

    /** Starts all of it. */
    MonitoredCluster(Path home, String settings) throws Exception {
        this(home, node -> home.resolve("data-" + node), settings, NodeHosts.LOOPBACK);
    }

    /** The same with each node's data where {@code data} says, and its process where {@code hosts} runs it. */
    MonitoredCluster(Path home, IntFunction<Path> data, String settings, NodeHosts hosts) throws Exception {
        this.home = home;
        nodes = TidemarkCluster.create(home, data, LAUNCHER, NODES,
                node -> settings + "metrics.listener=" + instance(node) + "\n", hosts);
        try {
            nodes.startAll();
            prometheus = new Prometheus(home.resolve("prometheus"), ports);
        } catch (Exception | AssertionError failure) {
            nodes.close();
            throw failure;
        }
    }

    TidemarkCluster nodes() {
        return nodes;
    }

    Prometheus prometheus() {
        return prometheus;
    }

    /** The label {@code instance} of a node. */
    String instance(int node) {
        return "127.0.0.1:" + ports.get(node - 1);
    }

    /** Runs a command of the program against this cluster, which must succeed. */
    void run(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(LAUNCHER.toString()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("-b", nodes.bootstrapServers()));
        Path output = home.resolve("command.out");
        Process process = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(output.toFile()).start();
        try {
            assertThat(process.waitFor(COMMAND_S, TimeUnit.SECONDS)).as("%s ends", command).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(process.exitValue()).as("%s: %s", command, Files.readString(output)).isZero();
    }

    @Override
    public void close() {
        try {
            prometheus.close();
        } finally {
            nodes.close();
        }
    }
}
