package io.tidemark.deploy.junit;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Runs a cluster on the loopback interface. In a static field with {@code @RegisterExtension}, the tests of the class
 * share one cluster, and each begins with all nodes healthy. In an instance field, each test gets a new cluster.
 *
 * <p>
 * Thread-safe. A wait that exceeds the timeout throws an {@link IllegalStateException} with the nodes' logs.
 */
public final class TidemarkExtension
        implements
            BeforeAllCallback,
            BeforeEachCallback,
            AfterEachCallback,
            AfterAllCallback,
            AutoCloseable {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(2);
    private static final String STARTED_BY_HAND = "start()";

    private final int size;
    private final Map<String, String> settings = new HashMap<>();
    /** The ids of the classes and tests that use the cluster. They overlap if they are nested or run in parallel. */
    private final Set<String> users = new HashSet<>();
    private Duration timeout = DEFAULT_TIMEOUT;
    private @Nullable TemporaryCluster cluster;

    private TidemarkExtension(int size) {
        this.size = size;
    }

    public static TidemarkExtension singleNode() {
        return new TidemarkExtension(1);
    }

    /** Three nodes, of which any one may fail. Each is a broker and a controller. */
    public static TidemarkExtension threeNodes() {
        return new TidemarkExtension(3);
    }

    /** Adds a key to the {@code server.properties} of all nodes. Ids, addresses and directories are refused. */
    public synchronized TidemarkExtension withSetting(String key, Object value) {
        requireNotStarted();
        NodeLayout.requireSettable(key);
        settings.put(key, value.toString());
        return this;
    }

    /** Sets the limit of each wait, which is 2 minutes by default. */
    public synchronized TidemarkExtension withTimeout(Duration limit) {
        requireNotStarted();
        timeout = limit;
        return this;
    }

    /** The value for a client's {@code bootstrap.servers}. It stays the same when nodes restart. */
    public String bootstrapServers() {
        return nodes().stream().map(TidemarkNode::address).collect(Collectors.joining(","));
    }

    /** The value for a serializer's {@code schema.registry.url}: the URLs of all nodes, separated by commas. */
    public String schemaRegistryUrl() {
        return nodes().stream().map(TidemarkNode::schemaRegistryUrl).collect(Collectors.joining(","));
    }

    /** All nodes, running or not, in the order of their ids. */
    public List<TidemarkNode> nodes() {
        return cluster().nodes();
    }

    /** Returns a node by its id, which begins at 1. */
    public TidemarkNode node(int id) {
        if (id < 1 || id > size)
            throw new IllegalArgumentException("There is no node " + id + "; the ids are 1 to " + size);
        return nodes().get(id - 1);
    }

    /** Creates a topic with a replica on each node, and waits until the cluster is healthy. */
    public void createTopic(String name, int partitions) {
        createTopic(name, partitions, Map.of());
    }

    /** Creates a topic with configs, such as {@code cleanup.policy}. */
    public void createTopic(String name, int partitions, Map<String, String> configs) {
        cluster().createTopic(name, partitions, configs);
    }

    /** Waits until the running nodes agree that one of them leads the partition, and returns it. */
    public TidemarkNode leaderOf(String topic, int partition) {
        return node(cluster().awaitLeader(topic + "-" + partition));
    }

    /**
     * Waits until the running nodes are ready, have their replicas in sync, and have taken over from those that are
     * down or paused. A majority of the nodes must be running.
     */
    public void awaitHealthy() {
        cluster().awaitHealthy();
    }

    /** Starts the cluster now, to share it between classes. It runs until {@link #close} or the end of the JVM. */
    public TidemarkExtension start() {
        acquire(STARTED_BY_HAND);
        return this;
    }

    /** Kills the nodes and deletes their files. */
    @Override
    public synchronized void close() {
        TemporaryCluster closing = cluster;
        cluster = null;
        users.clear();
        if (closing != null)
            closing.close();
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        acquire(context.getUniqueId());
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        acquire(context.getUniqueId());
    }

    @Override
    public void afterEach(ExtensionContext context) {
        release(context.getUniqueId());
    }

    @Override
    public void afterAll(ExtensionContext context) {
        release(context.getUniqueId());
    }

    private synchronized void acquire(String user) {
        if (cluster == null)
            cluster = TemporaryCluster.start(size, settings, timeout);
        else
            cluster.runAllNodes();
        users.add(user);
    }

    private synchronized void release(String user) {
        if (users.remove(user) && users.isEmpty())
            close();
    }

    private synchronized TemporaryCluster cluster() {
        if (cluster == null)
            throw new IllegalStateException("The cluster is not running: annotate its field with "
                    + "@RegisterExtension, or call start() if it is needed before the tests");
        return cluster;
    }

    private void requireNotStarted() {
        if (cluster != null)
            throw new IllegalStateException("The cluster is already running; configure it before the start");
    }
}
