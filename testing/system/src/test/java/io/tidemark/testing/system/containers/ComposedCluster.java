package io.tidemark.testing.system.containers;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.HostConfig;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.Polling;
import io.tidemark.testing.cluster.ShortLivedJvm;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.ComposeContainer;

/**
 * Runs the cluster of {@code deploy/docker-compose.yml} with an image, ports and volumes of its own, so that it does
 * not conflict with others. Finds containers by their labels, since their names differ between versions of compose.
 */
final class ComposedCluster implements AutoCloseable {
    static final int NODES = 3;
    static final String CLUSTER_ID = "5L6g3nShT-eMCtK--X86sw";

    /** The compose file has no other variable for flags of the JVM. */
    static final String HEAP_OPTS = ("-Xmx200m " + ShortLivedJvm.containerOptions()).strip();

    private static final String SERVICE = "com.docker.compose.service";
    private static final String PROJECT = "com.docker.compose.project";
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final DockerClient docker = DockerClientFactory.lazyClient();
    private final String image = "tidemark-test-" + UUID.randomUUID();
    private final List<Integer> ports;
    private final List<Integer> httpPorts;
    private final ComposeContainer compose;
    private String project = "";

    ComposedCluster(Path composeFile) throws IOException {
        ports = FreePorts.take(NODES);
        httpPorts = FreePorts.take(NODES);
        compose = new ComposeContainer("tidemark", composeFile.toFile())
                .withBuild(true)
                .withPull(false)
                .withEnv(Map.of("TIDEMARK_IMAGE", image, "TIDEMARK_PORT_1", port(1), "TIDEMARK_PORT_2",
                        port(2),
                        "TIDEMARK_PORT_3", port(3), "CLUSTER_ID", CLUSTER_ID, "KAFKA_HEAP_OPTS", HEAP_OPTS));
        for (int node = 1; node <= NODES; node++)
            compose.withEnv("TIDEMARK_HTTP_PORT_" + node, httpPorts.get(node - 1).toString());
    }

    private String port(int node) {
        return Integer.toString(ports.get(node - 1));
    }

    /** Builds the image, starts the nodes, and waits until all are healthy. */
    void start() throws InterruptedException {
        compose.start();
        project = Objects.requireNonNull(container(1).getLabels().get(PROJECT));
        for (int node = 1; node <= NODES; node++)
            awaitHealthy(node);
    }

    /** The bootstrap servers for clients on this machine. */
    String bootstrapServers() {
        return ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    }

    /** The schema registry of a node, for clients on this machine. */
    URI registry(int node) {
        return URI.create("http://127.0.0.1:" + httpPorts.get(node - 1));
    }

    String image() {
        return image;
    }

    /** The name by which {@code docker compose} finds the containers. */
    String project() {
        return project;
    }

    /** The network in which containers reach the nodes. */
    String network() {
        return project + "_tidemark";
    }

    /** Sends SIGKILL to a node's container. */
    void kill(int node) throws InterruptedException {
        docker.killContainerCmd(container(node).getId()).exec();
        await("node " + node + " is dead", () -> !Boolean.TRUE.equals(state(node).getRunning()));
    }

    /** Sends SIGTERM to a node's container, and returns its exit code. */
    long stop(int node) {
        docker.stopContainerCmd(container(node).getId()).withTimeout((int) PATIENCE.toSeconds()).exec();
        return Objects.requireNonNull(state(node).getExitCodeLong());
    }

    /** Starts a stopped container again, with its volume. */
    void startAgain(int node) {
        docker.startContainerCmd(container(node).getId()).exec();
    }

    void awaitHealthy(int node) throws InterruptedException {
        await("node " + node + " is healthy", () -> {
            ContainerState state = state(node);
            return state.getHealth() != null && "healthy".equals(state.getHealth().getStatus());
        });
    }

    /** The command lines of the processes in a node's container. */
    String processes(int node) {
        return Arrays.deepToString(docker.topContainerCmd(container(node).getId()).exec().getProcesses());
    }

    /** Returns what the engine applies to a node's container: its limits, and when it starts it again. */
    HostConfig hostConfig(int node) {
        return docker.inspectContainerCmd(container(node).getId()).exec().getHostConfig();
    }

    private ContainerState state(int node) {
        return docker.inspectContainerCmd(container(node).getId()).exec().getState();
    }

    private Container container(int node) {
        return docker.listContainersCmd()
                .withShowAll(true)
                .withAncestorFilter(List.of(image))
                .withLabelFilter(Map.of(SERVICE, "tidemark-" + node))
                .exec()
                .getFirst();
    }

    /** Waits for a condition that other processes fulfil. */
    static void await(String what, BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        Polling polling = new Polling();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > end)
                throw new AssertionError("Timed out waiting until " + what);
            polling.pause();
        }
    }

    /** Returns the names of this cluster's containers, volumes and networks that still exist. */
    List<String> remains() {
        List<String> found = new ArrayList<>();
        Map<String, String> ours = Map.of(PROJECT, project);
        docker.listContainersCmd().withShowAll(true).withLabelFilter(ours).exec()
                .forEach(each -> found.add(each.getId()));
        docker.listVolumesCmd().withFilter("label", List.of(PROJECT + "=" + project)).exec().getVolumes()
                .forEach(each -> found.add(each.getName()));
        docker.listNetworksCmd().withFilter("label", List.of(PROJECT + "=" + project)).exec()
                .forEach(each -> found.add(each.getName()));
        images().forEach(found::add);
        return found;
    }

    private Stream<String> images() {
        return docker.listImagesCmd().withFilter("reference", List.of(image)).exec().stream()
                .map(each -> each.getId());
    }

    @Override
    public void close() {
        compose.stop();
        if (images().findAny().isPresent())
            docker.removeImageCmd(image).withForce(true).exec();
    }
}
