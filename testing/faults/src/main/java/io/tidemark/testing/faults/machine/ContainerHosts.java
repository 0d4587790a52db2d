package io.tidemark.testing.faults.machine;

import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import com.github.dockerjava.api.model.Volume;
import io.tidemark.testing.cluster.PhaseReport;
import io.tidemark.testing.cluster.ServerProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.BindMode;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.WaitAllStrategy;
import org.testcontainers.images.builder.ImageFromDockerfile;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.lifecycle.Startables;
import org.testcontainers.utility.DockerImageName;

/**
 * A container for each machine, in a network of their own. The containers stay for the whole run, so that an address,
 * a disk and packet filters outlive the processes that are started in them. They are not privileged and mount nothing
 * of this machine: files travel through the engine's API, and this process reaches each node at a published port.
 */
final class ContainerHosts implements Hosts {
    /** The image stays after a run, so that the next one does not install its packages again. */
    private static final String IMAGE = "tidemark-faults:latest";
    private static final Path SHARED = Path.of("/shared");
    private static final int OUTSIDE_PORT = 9094;
    private static final List<String> INSTALLED = List.of("bin", "config", "lib");
    /**
     * The tests compile with C1 only, here as in the processes of this machine. No class cache fits the image's Java, so
     * they also skip the verification of bytecode, which is an eighth of a start.
     */
    private static final String JVM_OPTIONS = Optional.ofNullable(Integer.getInteger("tidemark.compiler"))
            .map(level -> "-XX:-BytecodeVerificationRemote -XX:TieredStopAtLevel=" + level).orElse("");

    private final Network network = Network.newNetwork();
    private final List<GenericContainer<?>> containers = new ArrayList<>();
    private int installations;

    private ContainerHosts() {}

    /** @throws IOException if no engine answers, or it fails to start the containers */
    static ContainerHosts create(int nodes, int machines, boolean hasDisks) throws IOException {
        if (Platform.available() != Platform.CONTAINERS)
            throw new IOException(Platform.NO_ENGINE);
        ContainerHosts hosts = new ContainerHosts();
        try {
            hosts.startAll(nodes, machines, hasDisks);
            return hosts;
        } catch (RuntimeException e) {
            hosts.close();
            throw new IOException("Failed to start the containers: " + e.getMessage(), e);
        }
    }

    private void startAll(int nodes, int machines, boolean hasDisks) {
        PhaseReport.STDERR.begin("building the image " + IMAGE);
        String image = new ImageFromDockerfile(IMAGE, false)
                .withFileFromClasspath("Dockerfile", "io/tidemark/testing/faults/machine/Dockerfile").get();
        PhaseReport.STDERR.begin("starting " + machines + " containers");
        for (int machine = 1; machine <= machines; machine++) {
            GenericContainer<?> container = container(image);
            containers.add(container);
            // The last machine may get the node of a PeerCluster.
            if (machine <= nodes || machine == machines)
                publishPorts(container);
            if (machine <= nodes && hasDisks)
                container.withTmpFs(MemoryDisks.MOUNT);
            if (machine == 1)
                container.withCreateContainerCmdModifier(
                        create -> create.withVolumes(new Volume(SHARED.toString()))).start();
            else
                container.withVolumesFrom(containers.getFirst(), BindMode.READ_WRITE);
        }
        Startables.deepStart(containers).join();
    }

    /** Without DAC_OVERRIDE the modes of files bind root too, which lets {@code chmod} make storage fail. */
    private GenericContainer<?> container(String image) {
        GenericContainer<?> container = new GenericContainer<>(DockerImageName.parse(image));
        return container.withImagePullPolicy(_ -> false).withNetwork(network)
                .withEnv("TIDEMARK_OPTS", JVM_OPTIONS)
                .waitingFor(new WaitAllStrategy())
                .withCreateContainerCmdModifier(create -> Objects.requireNonNull(create.getHostConfig())
                        .withInit(true).withCapAdd(Capability.NET_ADMIN)
                        .withCapDrop(Capability.DAC_OVERRIDE));
    }

    /** The nodes authenticate no one, so an engine of this machine publishes their ports on loopback only. */
    private static void publishPorts(GenericContainer<?> container) {
        container.addExposedPorts(OUTSIDE_PORT, HTTP_PORT);
        if (DockerClientFactory.instance().dockerHostIpAddress().equals("localhost"))
            container.withCreateContainerCmdModifier(create -> Objects.requireNonNull(create.getHostConfig())
                    .withPortBindings(onLoopback(OUTSIDE_PORT), onLoopback(HTTP_PORT)));
    }

    private static PortBinding onLoopback(int port) {
        return new PortBinding(Ports.Binding.bindIp("127.0.0.1"), ExposedPort.tcp(port));
    }

    private GenericContainer<?> container(int machine) {
        return containers.get(machine - 1);
    }

    @Override
    public String address(int machine) {
        return Objects.requireNonNull(container(machine).getContainerInfo().getNetworkSettings().getNetworks()
                .values().iterator().next().getIpAddress());
    }

    @Override
    public InetSocketAddress httpFromOutside(int node) {
        return new InetSocketAddress(container(node).getHost(), container(node).getMappedPort(HTTP_PORT));
    }

    @Override
    public InetSocketAddress fromOutside(int node, InetSocketAddress inside) {
        return new InetSocketAddress(container(node).getHost(), container(node).getMappedPort(OUTSIDE_PORT));
    }

    @Override
    public String listenerSettings(int node, String clientListener, String controllerListener) {
        return withOutsideListener(node, clientListener + "," + controllerListener, clientListener);
    }

    @Override
    public String brokerListenerSettings(int node, String clientListener) {
        return withOutsideListener(node, clientListener, clientListener);
    }

    private String withOutsideListener(int node, String listeners, String advertised) {
        return """
                listeners=%s,OUTSIDE://:%d
                advertised.listeners=%s,OUTSIDE://%s:%d
                listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,OUTSIDE:PLAINTEXT"""
                .formatted(listeners, OUTSIDE_PORT, advertised, container(node).getHost(),
                        container(node).getMappedPort(OUTSIDE_PORT));
    }

    @Override
    public ServerProcess start(int machine, List<String> command, Map<String, String> environment,
            Path output) throws IOException {
        ContainerProcess process = ContainerProcess.start(container(machine), command, environment, output);
        return ServerProcess.remote(process, process::signal, output);
    }

    @Override
    public CommandResult run(int machine, List<String> command) throws IOException {
        return ContainerExec.run(container(machine), command);
    }

    @Override
    public Path shared() {
        return SHARED;
    }

    /** Leaves out the caches of loaded classes, which fit the Java of this machine only. */
    @Override
    public synchronized Path install(Path distribution) throws IOException {
        String name = "tidemark-" + ++installations;
        Path archive = Files.createTempFile(name, ".tar");
        try {
            TarFiles.pack(distribution, name, file -> INSTALLED.contains(file.getName(0).toString())
                    && !file.toString().endsWith(".aot"), archive);
            try (InputStream in = Files.newInputStream(archive)) {
                container(1).getDockerClient().copyArchiveToContainerCmd(container(1).getContainerId())
                        .withTarInputStream(in).withRemotePath(SHARED.toString()).exec();
            }
        } finally {
            Files.delete(archive);
        }
        return SHARED.resolve(name);
    }

    @Override
    public void upload(int machine, Path file) throws IOException {
        container(machine).copyFileToContainer(Transferable.of(Files.readAllBytes(file)), file.toString());
    }

    /** Runs {@code tar}, since the engine's own copy does not see a tmpfs. */
    @Override
    public void download(int machine, Path directory, Path target) throws IOException {
        Path archive = Files.createTempFile("download", ".tar");
        try {
            ByteArrayOutputStream errors = new ByteArrayOutputStream();
            List<String> command = List.of("tar", "-c", "-C", directory.toString(), ".");
            try (OutputStream out = Files.newOutputStream(archive)) {
                int exitCode = ContainerExec.start(container(machine), command, Map.of(), out, errors)
                        .awaitExit();
                // With 1, tar reports a file that has grown meanwhile.
                if (exitCode != 0 && exitCode != 1)
                    throw new IOException("Failed to download " + directory + ": "
                            + errors.toString(StandardCharsets.UTF_8));
            }
            TarFiles.unpack(archive, target);
        } finally {
            Files.delete(archive);
        }
    }

    @Override
    public NodeDisks createDisks() {
        return new MemoryDisks(this);
    }

    /** The shared volume goes with the first container, once no other one uses it. */
    @Override
    public void close() {
        containers.stream().skip(1).toList().parallelStream().forEach(GenericContainer::stop);
        containers.stream().limit(1).forEach(GenericContainer::stop);
        network.close();
    }
}
