package io.tidemark.deploy.node;

import io.tidemark.broker.node.Node;
import io.tidemark.broker.node.NodeEnvironment;
import io.tidemark.broker.node.NodeStartException;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.system.HaltingFaultHandler;
import io.tidemark.common.system.NativeCallProbe;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.task.StopRequest;
import io.tidemark.deploy.container.ContainerNode;
import io.tidemark.deploy.logging.LogbackLevels;
import io.tidemark.deploy.storage.KafkaStorage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A process that runs one node until SIGTERM or SIGINT, or until a fatal error. */
public final class NodeProcess {
    private static final Logger LOG = LoggerFactory.getLogger(NodeProcess.class);
    private static final int VOTERS_INTERVAL_S = 2;

    private final Path file;
    private final Map<String, String> overrides;
    private final PrintWriter out;
    private final StopRequest stop = new StopRequest();
    private final CountDownLatch mayEnd = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final AtomicReference<@Nullable String> fatalError = new AtomicReference<>();

    /**
     * Creates the process of a node; {@link #run} starts it.
     *
     * @param file its {@code server.properties}
     * @param overrides values that count instead of those in the file
     * @param out gets one line once the node serves
     */
    public NodeProcess(Path file, Map<String, String> overrides, PrintWriter out) {
        this.file = file;
        this.overrides = Map.copyOf(overrides);
        this.out = out;
    }

    /**
     * Runs the node and returns after it has stopped.
     *
     * @throws CommandException if the node does not start, or has a fatal error
     */
    @SuppressWarnings("FutureReturnValueIgnored") // Fatal errors complete the future; the callback does not fail.
    public void run() throws CommandException, IOException, InterruptedException {
        HaltingFaultHandler faults = new HaltingFaultHandler();
        new MemoryWatch(SystemClock.INSTANCE).begin(stopped);
        ContainerNode container = ContainerNode.detect();
        NodeConfig config = container == null ? configOnHost() : configIn(container);
        Node node = createNode(config, faults);
        Runtime.getRuntime().addShutdownHook(new Thread(this::onShutdown, "stop"));
        node.fatal().thenAccept(this::onFatalError);
        try {
            out.println(node.start());
            if (container != null)
                container.onServing(config, node::notReadyBecause, out);
            out.flush();
            probeNativeCalls(config);
            if (container == null)
                recordVoters(node, history(config));
            mayEnd.await();
        } catch (NodeStartException e) {
            LOG.debug("Failed to start the node", e);
            onFatalError(String.valueOf(e.getMessage()));
        } catch (CancellationException e) {
            LOG.info("The node was asked to stop before it served");
        } catch (RuntimeException | Error e) {
            // Threads that were started would keep the process alive without serving clients.
            throw faults.handleFault("The node failed", e);
        } finally {
            node.stop();
            stopped.countDown();
        }
        requireNoFatalError();
    }

    /** Returns when the node may end, or at once for a node whose file names other voters. */
    private void recordVoters(Node node, SingleNodeHistory history) throws InterruptedException {
        if (!history.applies())
            return;
        do
            node.voters().ifPresent(history::record);
        while (!mayEnd.await(VOTERS_INTERVAL_S, TimeUnit.SECONDS));
    }

    private SingleNodeHistory history(NodeConfig config) {
        return new SingleNodeHistory(StateFolder.ofProcess(), file, overrides, config);
    }

    /** On a thread of its own, so that a slow disk delays neither the start nor the stop. */
    private static void probeNativeCalls(NodeConfig config) {
        List<Path> directories = config.roles().contains(NodeConfig.Role.BROKER) ? config.logDirs()
                : List.of();
        Thread.ofPlatform().name("native-calls").daemon().start(() -> NativeCallProbe.report(directories));
    }

    private void requireNoFatalError() throws CommandException {
        String why = fatalError.get();
        if (why != null)
            throw new CommandException(why);
    }

    private NodeConfig configOnHost() throws CommandException {
        NodeConfig config = config(overrides);
        List<Path> directories = KafkaStorage.directories(config);
        HostChecks.ofProcess().warnings(directories).forEach(LOG::warn);
        KnownVolumes.ofProcess().check(directories);
        try {
            history(config).check();
        } catch (ConfigException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
        return config;
    }

    private NodeConfig configIn(ContainerNode container) throws CommandException, IOException {
        NodeConfig config = config(container.configure(file, overrides));
        container.prepare(config);
        return config;
    }

    private Node createNode(NodeConfig config, HaltingFaultHandler faults) throws IOException {
        NodeSizing.apply(config);
        return new Node(config, new NodeEnvironment(OsDisk.INSTANCE, SystemClock.INSTANCE,
                SystemRandomness.INSTANCE, faults, LogbackLevels.ofProcess(), ProductVersion.read(), stop));
    }

    private NodeConfig config(Map<String, String> allOverrides) throws CommandException {
        try {
            ConfigLoader.Loaded loaded = configLoader().load(file, allOverrides);
            loaded.warnings().forEach(LOG::warn);
            return loaded.config();
        } catch (ConfigException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the loader with which a node reads its file. */
    public static ConfigLoader configLoader() {
        return new ConfigLoader(OsDisk.INSTANCE, installation().orElse(Path.of("").toAbsolutePath()));
    }

    /** The installation directory; empty if the process was not started by the launcher. */
    public static Optional<Path> installation() {
        return Optional.ofNullable(System.getProperty("tidemark.home"))
                .map(home -> Path.of(home).toAbsolutePath());
    }

    private void onFatalError(String why) {
        fatalError.compareAndSet(null, why);
        mayEnd.countDown();
    }

    /**
     * Stops the node on a signal. The JVM would exit with a code for the signal, but a requested stop that succeeds
     * should exit with 0.
     */
    private void onShutdown() {
        stop.trigger();
        mayEnd.countDown();
        try {
            stopped.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (fatalError.get() == null)
            Runtime.getRuntime().halt(0);
    }
}
