package io.tidemark.deploy.container;

import io.tidemark.broker.http.KnownHosts;
import io.tidemark.broker.http.MonitoringServer;
import io.tidemark.cli.PrivateFiles;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.PropertiesFile;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.system.SystemClock;
import io.tidemark.controller.storage.SegmentLogStorage;
import io.tidemark.deploy.storage.KafkaStorage;
import io.tidemark.replication.directory.LogDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps that the image adds to the start of a node. */
public final class ContainerNode {
    private static final Path ROOT = Path.of("/");
    private static final Path OWN_FILE = Path.of("/etc/tidemark/server.properties");
    /** Tells {@code tidemark-health} the port of the check. */
    private static final String PORT_FILE = "tidemark-health.port";
    private static final String ROLES = ListenerKeys.PROCESS_ROLES.name();
    private static final Logger LOG = LoggerFactory.getLogger(ContainerNode.class);

    private final Map<String, String> environment = System.getenv();
    /** Whether the image's own script starts the node, and not a command that brings its file. */
    private final boolean configures = environment.containsKey("TIDEMARK_CONFIGURE");
    private final DataDirectory data = new DataDirectory(ROOT, Mounts.read());

    private ContainerNode() throws IOException {}

    /** Returns null outside the image. */
    public static @Nullable ContainerNode detect() throws IOException {
        return Boolean.parseBoolean(System.getenv("TIDEMARK_CONTAINER")) ? new ContainerNode() : null;
    }

    /**
     * Writes the node's file, unless the operator has, and checks the variables that do not end up in it.
     *
     * @return the overrides with which the file is to be loaded
     */
    public Map<String, String> configure(Path file, Map<String, String> overrides)
            throws CommandException, IOException {
        if (configures)
            write(file);
        if (!Files.isRegularFile(file) || !Files.isReadable(file))
            return overrides; // The loader reports that, with a remedy.
        Map<String, String> settings = new HashMap<>(PropertiesFile.read(file));
        settings.putAll(overrides);
        new UnreadVariables(environment, settings).check().forEach(LOG::warn);
        return reachable(settings, overrides);
    }

    /** Without listeners and roles, a node stays on loopback, which nothing outside its container reaches. */
    static Map<String, String> reachable(Map<String, String> settings, Map<String, String> overrides) {
        Map<String, String> all = new HashMap<>(overrides);
        if (!settings.containsKey(ListenerKeys.LISTENERS.name()) && !settings.containsKey(ROLES))
            all.put(ROLES, "broker,controller");
        return all;
    }

    private void write(Path file) throws CommandException, IOException {
        ContainerSettings settings = new ContainerSettings(ROOT, new KafkaVariables(environment), data);
        if (file.equals(OWN_FILE))
            settings.requireNoneBeside(file);
        else
            PrivateFiles.write(file, settings.toText());
    }

    /** Checks the node's directories, and formats new ones for the cluster id in the variables. */
    public void prepare(NodeConfig config) throws CommandException, IOException {
        new MountSources(temporaryFolder(), environment.getOrDefault("HOSTNAME", "") + " " + config.nodeId(),
                data.mounts()).check(KafkaStorage.directories(config));
        requireWritable(config.metadataLogDir());
        requireWritable(config.metadataLogDir().resolve(LogDirectory.LOCK_FILE));
        requireWritable(config.metadataLogDir().resolve(SegmentLogStorage.DIRECTORY_NAME));
        KafkaStorage.directories(config).forEach(each -> data.warning(each).ifPresent(LOG::warn));
        String clusterId = environment.getOrDefault("CLUSTER_ID", "");
        BitnamiVariables bitnami = new BitnamiVariables(environment);
        if (configures && !clusterId.isEmpty())
            KafkaStorage.formatNew(config, clusterId);
        if (configures && bitnami.areUsed())
            new BitnamiStorage(config, bitnami.clusterId()).prepare();
    }

    private static Path temporaryFolder() {
        return Path.of(Files.isWritable(Path.of("/tmp")) ? "/tmp" : "/dev/shm");
    }

    /** Volumes that were prepared for Kafka's images belong to the user 1000 or 1001. */
    private static void requireWritable(Path path) throws CommandException, IOException {
        if (!Files.exists(path) || Files.isWritable(path)
                || Files.getFileStore(path).isReadOnly())
            return;
        throw new CommandException(
                ("%s belongs to user %s, and the container's user %s cannot write to it: run the"
                        + " container as its owner (user: \"%2$s\"), or change the owner")
                        .formatted(path, Files.getAttribute(path, "unix:uid"),
                                Files.getAttribute(Path.of("/proc/self"), "unix:uid")));
    }

    /** Answers the image's health check, whatever listeners the node has, and prints what Kafka's tools wait for. */
    public void onServing(NodeConfig config, Supplier<List<String>> notReadyBecause, PrintWriter out) {
        try {
            MonitoringServer server = new MonitoringServer(
                    new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0),
                    new KnownHosts(config, "127.0.0.1"), MonitoringServer.LIMITS, List::of, notReadyBecause,
                    SystemClock.INSTANCE);
            Files.writeString(temporaryFolder().resolve(PORT_FILE), server.port() + "\n");
        } catch (IOException e) {
            LOG.warn("Failed to set up the container's health check, which will ask port 9092: {}",
                    e.toString());
        }
        out.println("[BrokerLifecycleManager id=" + config.nodeId()
                + "] Transitioning from RECOVERY to RUNNING.");
        out.println("[KafkaRaftServer nodeId=" + config.nodeId() + "] Kafka Server started");
    }
}
