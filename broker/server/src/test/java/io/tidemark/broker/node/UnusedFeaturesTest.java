package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.tidemark.broker.api.cluster.LogLevels;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.task.StopRequest;
import io.tidemark.sim.FailingFaultHandler;
import java.lang.management.ManagementFactory;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A feature that nobody uses starts no thread and reserves no memory. */
@Timeout(60)
class UnusedFeaturesTest {
    /** The event loops, the pools for disks and calls, and the controller's threads. */
    private static final String CORE_THREADS = "(shard|metadata|io|read0-live|disk|lookup|rpc-worker"
            + "|controller|raft|JRaft|ReadOnlyService)-.*";

    @TempDir
    Path root;

    private final FailingFaultHandler faults = new FailingFaultHandler();

    @Test
    void aNodeWithDefaultSettingsHasOnlyTheThreadsOfItsCore() throws Exception {
        // Threads inherit their group, which tells them from those that other tests have left.
        ThreadGroup group = new ThreadGroup("node");
        FutureTask<Node> start = new FutureTask<>(this::startNode);
        Thread.ofPlatform().group(group).start(start).join();
        Node node = start.get();
        List<String> names = Thread.getAllStackTraces().keySet().stream()
                .filter(each -> group.equals(each.getThreadGroup())).map(Thread::getName).toList();
        node.stop();

        assertThat(names).contains("shard-0", "controller-0").allMatch(name -> name.matches(CORE_THREADS));
        faults.assertNothingBroken();
    }

    @Test
    void creatingAllServicesTakesLessThanAMebibyte() throws Exception {
        createServices("loads-the-classes");
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        createServices("measured");
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(1 << 20);
    }

    private void createServices(String directory) throws Exception {
        new UnstartedServices(Files.createDirectory(root.resolve(directory)), ClusterImage.EMPTY).close();
    }

    private Node startNode() throws Exception {
        Node node = new Node(config(), new NodeEnvironment(OsDisk.INSTANCE, SystemClock.INSTANCE,
                SystemRandomness.INSTANCE, faults, LogLevels.NONE, "1.0", new StopRequest()));
        node.start();
        return node;
    }

    private NodeConfig config() throws Exception {
        try (ServerSocket clients = new ServerSocket(0); ServerSocket controller = new ServerSocket(0)) {
            Path file = Files.writeString(root.resolve("server.properties"), """
                    node.id=1
                    controller.listener.names=CONTROLLER
                    listeners=PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d
                    log.dirs=%s
                    """.formatted(clients.getLocalPort(), controller.getLocalPort(), root.resolve("data")));
            return new ConfigLoader(OsDisk.INSTANCE, root).load(file).config();
        }
    }
}
