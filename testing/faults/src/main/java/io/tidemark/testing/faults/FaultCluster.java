package io.tidemark.testing.faults;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Namespaces;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.faults.injection.ClusterFault;
import io.tidemark.testing.faults.machine.ClusterLayout;
import io.tidemark.testing.faults.machine.Equipment;
import io.tidemark.testing.faults.machine.FaultWorkload;
import io.tidemark.testing.faults.machine.NodeSoftware;
import io.tidemark.testing.faults.machine.Platform;
import io.tidemark.testing.faults.machine.ReportedCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Assumptions;

/**
 * Three nodes under load, for a test that chooses its faults itself. They run in containers if an engine answers, and
 * otherwise in network namespaces. The test is skipped where neither is possible, or its equipment is missing.
 */
public final class FaultCluster implements AutoCloseable {
    /** Where the runs of tests keep their files. */
    static final Path RUNS = ChosenServers.INSTALLATION.resolveSibling("faults");
    private static final ClusterLayout NODES = ClusterLayout.of(3);
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final int POLL_MS = 100;

    /** What a test does while a fault lasts. */
    public interface Action {
        void run() throws Exception;
    }

    private final FaultRun run;

    private FaultCluster(FaultRun run) {
        this.run = run;
    }

    /** Starts the nodes and the workloads, and returns once each workload has written or read a record. */
    public static FaultCluster start(List<FaultWorkload> workloads, Equipment... equipment) throws Exception {
        RunOptions options = new RunOptions(NodeSoftware.BUILT, assumePlatform(), NODES, Duration.ZERO,
                List.of(),
                workloads, Set.of(), Long.getLong("seed", System.nanoTime()),
                Integer.getInteger("shards"),
                null, Map.of());
        FaultRun run = FaultRun.create(options, Set.of(equipment), RUNS);
        try {
            Assumptions.assumeTrue(run.options().missing().isEmpty(),
                    String.join("; ", run.options().missing().values()));
            run.start();
            return new FaultCluster(run);
        } catch (Exception | AssertionError e) {
            run.close();
            throw e;
        }
    }

    /** Creates machines that can reach a server of the test at {@link #outsideAddress}; {@link #startWith} must follow. */
    public static FaultCluster createInNamespaces(List<FaultWorkload> workloads, long seed) throws Exception {
        return new FaultCluster(FaultRun.create(
                new RunOptions(NodeSoftware.BUILT, Platform.NAMESPACES, NODES, Duration.ZERO, List.of(),
                        workloads, Set.of(), seed, Integer.getInteger("shards"), null, Map.of()),
                Set.of(Equipment.PACKET_FILTER), RUNS));
    }

    /** The address of this machine in the network of the namespaces. */
    public String outsideAddress() {
        return Namespaces.outsideOf(bootstrapServers().substring(0, bootstrapServers().indexOf(':')));
    }

    /** Starts the nodes with further settings and variables, and then the workloads. */
    public void startWith(String settings, Map<String, String> environment) throws Exception {
        run.bed().machines().configure(settings, environment);
        run.start();
    }

    /** Returns the platform of this machine, and skips the test if it has none. */
    static Platform assumePlatform() {
        if (Platform.available() == Platform.CONTAINERS)
            return Platform.CONTAINERS;
        try {
            Namespaces.make(1).close();
            return Platform.NAMESPACES;
        } catch (IOException unavailable) {
            return Assumptions.abort(String.valueOf(unavailable.getMessage()));
        }
    }

    /** The bootstrap servers for the test's own clients. */
    public String bootstrapServers() {
        return run.bed().machines().endpoint().outsideServers();
    }

    /** Injects a fault, runs the action, and heals the fault. Calls may be nested. */
    public void during(ClusterFault fault, Action action) throws Exception {
        long number = run.log().begin("test", fault);
        fault.inject(run.bed());
        action.run();
        fault.heal(run.bed());
        run.log().end(number, fault);
    }

    /** Waits until one of the {@code candidates} reports itself as the leader of a partition, and returns it. */
    public int awaitLeader(String topic, int partition, Integer... candidates) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (System.nanoTime() < end) {
            for (int node : candidates) {
                if (leads(node, topic + "-" + partition))
                    return node;
            }
            Pause.ms(POLL_MS);
        }
        throw new AssertionError(
                "None of the nodes " + List.of(candidates) + " leads " + topic + "-" + partition);
    }

    private boolean leads(int node, String partition) {
        try {
            ReportedCluster.PartitionView view = ReportedCluster
                    .read(run.bed().machines().endpoint(), node).partitions().get(partition);
            return view != null && view.leader() == node;
        } catch (IOException down) {
            return false;
        }
    }

    /** Ends the run, and fails unless the cluster has recovered, its replicas are equal and its history is correct. */
    public void assertNoAnomaly() throws Exception {
        RunResult result = run.finish();
        if (result.verdict().broken() > 0)
            throw new AssertionError(String.join("\n", result.verdict().lines()) + "\nReport: "
                    + RunResult.report(List.of(result)));
    }

    @Override
    public void close() throws IOException {
        run.close();
    }
}
