package io.tidemark.deploy.quickstart;

import io.tidemark.cli.ConsoleCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.port.Clock;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.deploy.node.NodeProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Demonstrates a cluster on this machine within half a minute, and cleans up. */
@Command(name = "quickstart", description = "Starts three nodes on this machine, writes real records with Kafka's client, kills a leader "
        + "(kill -9) half way, reads everything and compares. Exits with 0 if all of it is there, in order.", footer = {
            "", "Example:", "  tidemark quickstart --keep"})
public final class QuickstartCommand extends ConsoleCommand {
    private static final int NODES = 3;
    private static final int REGISTRY_PORT = 8081;
    private static final Duration ALL_WITHIN = Duration.ofSeconds(105);

    @Option(names = "--keep", description = "Leave the cluster running, and show how to use and stop it.")
    private boolean keep;

    @Option(names = "--secure", description = "With TLS on all paths, users who log in with a password, and ACLs.")
    private boolean secure;

    @Option(names = "--random-ports", description = "With --keep, leave the port 8081 free, which the console and the schema registry otherwise take if they can.")
    private boolean randomPorts;

    @Override
    public Integer call() throws CommandException, IOException, InterruptedException {
        Clock clock = SystemClock.INSTANCE;
        Path home = NodeProcess.installation().orElseThrow(() -> new CommandException(
                "The quickstart needs the launcher of a distribution, bin/tidemark")).normalize();
        Sample sample = Sample.read(home);
        Path directory = Files.createTempDirectory("tidemark-quickstart-").toRealPath();
        Path launcher = home.resolve("bin").resolve("tidemark");
        LocalCluster cluster = secure
                ? LocalCluster.createSecure(directory, launcher, NODES, SystemRandomness.INSTANCE, clock)
                : LocalCluster.create(directory, launcher, NODES, SystemRandomness.INSTANCE);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> removeNow(cluster), "clean up"));
        if (keep && !randomPorts)
            cluster.preferRegistryPort(REGISTRY_PORT);
        try {
            boolean holds = new QuickstartSteps(cluster, sample, clock, new TimeLimit(clock, ALL_WITHIN),
                    out())
                    .run();
            return holds ? 0 : 1;
        } catch (CommandException e) {
            throw cluster.isOver() ? new CommandException("Interrupted before completion") : e;
        } finally {
            end(cluster, out());
        }
    }

    private void end(LocalCluster cluster, PrintWriter out) throws IOException, InterruptedException {
        if (keep && !cluster.isOver()) {
            cluster.release();
            ClusterInstructions.print(cluster, out);
        } else {
            cluster.remove();
        }
    }

    /** Removes the cluster when this process ends early; does nothing if it was removed or released before. */
    private static void removeNow(LocalCluster cluster) {
        try {
            cluster.removeNow();
        } catch (IOException e) {
            System.err.println(
                    "tidemark quickstart: " + cluster.directory() + " stays behind: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
