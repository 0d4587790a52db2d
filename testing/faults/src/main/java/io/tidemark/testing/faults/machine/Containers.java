package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.NodeHosts;
import io.tidemark.testing.cluster.ServerProcess;
import io.tidemark.testing.cluster.SystemCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A container for each machine, in a network of their own where each has a fixed address. The containers stay for the
 * whole run, so that an address and its packet filters outlive the processes, which are started in them by
 * {@code docker exec}. They see the run's directory under its own path.
 */
final class Containers implements NodeHosts {
    /** Where the image has the distribution. */
    static final Path INSTALLATION = Path.of("/opt/tidemark");

    private static final int RANGES = 512;
    private static final int RANGES_TRIED = 20;
    private static final int GATEWAY = 254;

    private final String name;
    private final int range;
    private final AtomicInteger processes = new AtomicInteger();

    private Containers(String name, int range) {
        this.name = name;
        this.range = range;
    }

    /**
     * Builds the image and starts the containers.
     *
     * @param removal gets the commands that remove all of it
     * @throws IOException if no engine answers, or it cannot do it
     */
    static Containers create(Path directory, int count, Removal removal) throws IOException {
        require(SystemCommand.failureOf(List.of("docker", "version")));
        String name = "tidemark-faults-" + ProcessHandle.current().pid();
        for (String image : List.of(name, name + "-filters"))
            removal.add(List.of("docker image rm -f " + image));
        require(SystemCommand.failureOf(List.of("docker", "build", "-q", "-t", name,
                ChosenServers.IMAGE.toString())));
        Path filters = Files.createDirectories(directory.resolve("image"));
        // The programs for packets, where the image of the nodes lacks them.
        Files.writeString(filters.resolve("Dockerfile"),
                """
                        FROM %s
                        USER root
                        RUN command -v iptables && command -v tc || { apt-get update && apt-get install -y iptables iproute2; }
                        """
                        .formatted(name));
        require(SystemCommand.failureOf(
                List.of("docker", "build", "-q", "-t", name + "-filters", filters.toString())));
        Containers made = new Containers(name, createNetwork(name));
        // The engine needs a moment until it knows that the containers have left the network.
        removal.add(List.of("for i in 1 2 3 4 5; do docker network rm " + name + " && break; sleep 1; done"));
        for (int machine = 1; machine <= count; machine++) {
            removal.add(List.of("docker rm -f " + made.container(machine)));
            require(SystemCommand.failureOf(List.of("docker", "run", "-d", "--init", "--name",
                    made.container(machine), "--network", name, "--ip", made.address(machine), "--cap-add",
                    "NET_ADMIN", "--user", "root", "-v", directory.getParent() + ":" + directory.getParent(),
                    "--no-healthcheck", "--entrypoint", "sleep", name + "-filters", "infinity")));
        }
        return made;
    }

    private static int createNetwork(String name) throws IOException {
        Random random = new Random();
        String failure = null;
        for (int tried = 0; tried < RANGES_TRIED; tried++) {
            int range = random.nextInt(RANGES);
            failure = SystemCommand.failureOf(List.of("docker", "network", "create", "--subnet",
                    host(range, 0) + "/24", "--gateway", host(range, GATEWAY), name));
            if (failure == null)
                return range;
        }
        throw new IOException("Docker cannot make a network: " + failure);
    }

    private static void require(@Nullable String failure) throws IOException {
        if (failure != null)
            throw new IOException("Containers need a Docker engine and its command line: " + failure);
    }

    private static String host(int range, int number) {
        return "198." + (18 + range / 256) + "." + range % 256 + "." + number;
    }

    private String container(int machine) {
        return name + "-" + machine;
    }

    @Override
    public String address(int machine) {
        return host(range, machine);
    }

    @Override
    public List<String> inside(int machine, List<String> command) {
        List<String> all = new ArrayList<>(List.of("docker", "exec", "-i", container(machine)));
        all.addAll(command);
        return all;
    }

    /** Starts a process that writes down its number in the container, since only signals from there reach it. */
    @Override
    public ServerProcess start(int machine, List<String> command, Map<String, String> environment,
            Path output)
            throws IOException {
        String file = "/tmp/process-" + processes.incrementAndGet();
        List<String> all = new ArrayList<>(List.of("sh", "-c", "echo $$ > " + file + "; exec \"$@\"", "-"));
        all.addAll(command);
        return ServerProcess.start(inside(machine, all), environment, output,
                signal -> SystemCommand.failureOf(
                        inside(machine, List.of("sh", "-c", "kill -" + signal + " $(cat " + file + ")"))));
    }
}
