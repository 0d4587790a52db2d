package io.tidemark.testing.cluster;

import io.tidemark.testing.cluster.liveness.MetadataLogFormat;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;

/** Apache Kafka in combined mode, of the version of its jars. Except in tests, it has the flags of Kafka's own launcher. */
public final class KafkaCluster implements ServerCluster {
    private static final String CLUSTER_ID = "4L6g3nShT-eMCtK--X86sw";
    private static final int PATIENCE_S = 90;
    private static final List<String> LAUNCHER_FLAGS = List.of("-Xmx1G", "-Xms1G", "-server",
            "-XX:+UseG1GC", "-XX:MaxGCPauseMillis=20", "-XX:InitiatingHeapOccupancyPercent=35",
            "-XX:+ExplicitGCInvokesConcurrent", "-XX:MaxInlineLevel=15", "-Djava.awt.headless=true");

    private final Path home;
    private final IntFunction<Path> data;
    private final Path jars;
    private final NodeLauncher hosts;
    private final List<Integer> clientPorts;
    private final Map<Integer, ServerProcess> running = new ConcurrentHashMap<>();
    private Map<String, Object> clientSettings = Map.of();

    private KafkaCluster(Path home, IntFunction<Path> data, Path jars, NodeLauncher hosts,
            List<Integer> clientPorts) {
        this.home = home;
        this.data = data;
        this.jars = jars;
        this.hosts = hosts;
        this.clientPorts = clientPorts;
    }

    /**
     * Formats nodes below a directory.
     *
     * @param jars the directory with Kafka's own jars
     * @param settings additional lines for each node's properties file
     */
    public static KafkaCluster format(Path home, Path jars, int nodes, String settings) throws Exception {
        return format(home, node -> home.resolve("kafka-" + node).resolve("logs"), jars, nodes, settings,
                NodeHosts.LOOPBACK);
    }

    /**
     * The same, with each node where {@code hosts} runs it.
     *
     * @param data the log directory of a node
     */
    public static KafkaCluster format(Path home, IntFunction<Path> data, Path jars, int nodes,
            String settings,
            NodeLauncher hosts) throws Exception {
        return format(home, data, jars, nodes, _ -> settings, hosts);
    }

    /** The same, with settings that differ between the nodes. */
    public static KafkaCluster format(Path home, IntFunction<Path> data, Path jars, int nodes,
            IntFunction<String> settings, NodeLauncher hosts) throws Exception {
        List<Integer> ports = FreePorts.take(2 * nodes);
        KafkaCluster cluster = new KafkaCluster(home, data, jars, hosts, ports.subList(0, nodes));
        String voters = IntStream.rangeClosed(1, nodes)
                .mapToObj(id -> id + "@" + hosts.address(id) + ":" + ports.get(nodes + id - 1))
                .collect(Collectors.joining(","));
        for (int id = 1; id <= nodes; id++)
            cluster.format(id, ports.get(nodes + id - 1), voters, settings.apply(id));
        return cluster;
    }

    /** Sets what clients need to connect, beside the address. */
    public KafkaCluster withClientSettings(Map<String, Object> settings) {
        clientSettings = settings;
        return this;
    }

    private void format(int id, int controllerPort, String voters, String settings) throws Exception {
        Files.createDirectories(home.resolve("kafka-" + id));
        String clientListener = "PLAINTEXT://" + hosts.address(id) + ":" + clientPorts.get(id - 1);
        // These lines may replace earlier ones of the file.
        String listeners = hosts.listenerSettings(id, clientListener,
                "CONTROLLER://" + hosts.address(id) + ":" + controllerPort);
        Files.writeString(properties(id), """
                process.roles=broker,controller
                node.id=%1$d
                advertised.listeners=%2$s
                controller.listener.names=CONTROLLER
                listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
                %3$s
                controller.quorum.voters=%4$s
                log.dirs=%5$s
                %6$s
                """.formatted(id, clientListener, listeners, voters, logDirectory(id), settings));
        List<String> command = ShortLivedJvm.kafkaProgram(home)
                .with("-cp", jars.toAbsolutePath() + "/*", "kafka.tools.StorageTool", "format",
                        "--cluster-id", CLUSTER_ID, "--config", properties(id).toString())
                .words();
        Path said = home.resolve("kafka-" + id).resolve("format.out");
        Process format = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(said.toFile())
                .start();
        if (!format.waitFor(PATIENCE_S, TimeUnit.SECONDS) || format.exitValue() != 0) {
            format.destroyForcibly();
            throw new AssertionError("Kafka's storage tool failed: " + Files.readString(said));
        }
    }

    private Path properties(int id) {
        return home.resolve("kafka-" + id).resolve("server.properties");
    }

    private List<String> java(String mainClass, String... arguments) {
        Command java = ShortLivedJvm.IS_C1_ONLY ? ShortLivedJvm.kafkaProgram(home).with("-Xmx1G")
                : Command.in(home, Path.of(System.getProperty("java.home"), "bin", "java").toString())
                        .with(LAUNCHER_FLAGS);
        return java.with("-cp", jars.toAbsolutePath() + "/*", mainClass).with(arguments).words();
    }

    @Override
    public int size() {
        return clientPorts.size();
    }

    @Override
    public void start(int node) throws Exception {
        launch(node);
        awaitServing();
    }

    @Override
    public void launch(int node) throws IOException {
        running.put(node, hosts.start(node, java("kafka.Kafka", properties(node).toString()), Map.of(),
                output(node)));
    }

    @Override
    public void startAll() throws Exception {
        for (int node : nodes())
            launch(node);
        awaitServing();
    }

    /** Waits until each running node is registered in the cluster. */
    private void awaitServing() throws Exception {
        Map<String, Object> settings = new HashMap<>(clientSettings);
        settings.putAll(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers(),
                AdminClientConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, 200,
                AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, 5_000));
        try (Admin admin = Admin.create(settings)) {
            ServerProcess any = running.values().iterator().next();
            any.await("all nodes serve", () -> {
                try {
                    return admin.describeCluster().nodes().get(PATIENCE_S, TimeUnit.SECONDS).size() >= running
                            .size();
                } catch (Exception notYet) {
                    return false;
                }
            });
        }
    }

    @Override
    public ServerProcess process(int node) {
        return Objects.requireNonNull(running.get(node));
    }

    @Override
    public Path output(int node) {
        return home.resolve("kafka-" + node).resolve("server.out");
    }

    @Override
    public Path logDirectory(int node) {
        return data.apply(node);
    }

    @Override
    public InetSocketAddress clientAddress(int node) {
        return new InetSocketAddress(hosts.address(node), clientPorts.get(node - 1));
    }

    @Override
    public String bootstrapServers() {
        return nodes().stream().map(node -> hosts.address(node) + ":" + clientPorts.get(node - 1))
                .collect(Collectors.joining(","));
    }

    @Override
    public MetadataLogFormat metadataFormat() {
        return MetadataLogFormat.KAFKA;
    }

    @Override
    public void close() {
        ClosingClusters.close(this, running.values());
    }
}
