package io.tidemark.testing.faults;

import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.DirectoryTree;
import io.tidemark.testing.faults.injection.FaultKind;
import io.tidemark.testing.faults.injection.TestBed;
import io.tidemark.testing.faults.machine.ClientProcesses;
import io.tidemark.testing.faults.machine.ClusterHealth;
import io.tidemark.testing.faults.machine.Equipment;
import io.tidemark.testing.faults.machine.Machines;
import io.tidemark.testing.faults.machine.NodeSupervisor;
import io.tidemark.testing.faults.machine.NodeSupervisor.UnexpectedEnd;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/** One run, from the start of the nodes to the comparison of their logs. */
final class FaultRun {
    private static final Duration STARTS_WITHIN = Duration.ofMinutes(4);
    private static final List<String> TOPICS = List.of("faults-a", "faults-b");
    private static final int PARTITIONS = 4;
    private static final int REPLICAS = 3;

    /**
     * Segments close soon, so that there are some to damage. Only the clients' own requests create topics: a broker
     * that was cut off would create a deleted one again, for a producer that has asked it before.
     */
    private static final String SETTINGS = """
            auto.create.topics.enable=false
            default.replication.factor=3
            min.insync.replicas=2
            offsets.topic.num.partitions=8
            transaction.state.log.num.partitions=8
            log.segment.bytes=1048576
            log.roll.ms=15000
            """;

    private final RunOptions options;
    private final RunDirectory directory;
    private final List<String> findings = new ArrayList<>();

    private FaultRun(RunOptions options, RunDirectory directory) {
        this.options = options;
        this.directory = directory;
    }

    /** Runs it, and returns what was found. */
    static RunResult run(RunOptions options, Path parent) throws Exception {
        FaultRun run = new FaultRun(options, RunDirectory.create(parent));
        run.directory.describe(options);
        try (RunLog log = new RunLog(run.directory);
                Machines machines = run.machines();
                NodeSupervisor nodes = new NodeSupervisor(machines);
                ClientProcesses clients = new ClientProcesses(machines, run.directory.history(),
                        run.directory.file("clients.txt"),
                        TOPICS, options.seed())) {
            run.run(machines, nodes, clients, log);
        }
        RunVerdict verdict = RunVerdict.of(run.directory, run.findings);
        verdict.write(run.directory);
        return new RunResult(options, run.directory, verdict);
    }

    private Machines machines() throws Exception {
        List<FaultKind> faults = options.faults().stream().filter(options::isPossible).toList();
        String settings = faults.stream().anyMatch(FaultKind::needsFlush)
                ? SETTINGS + "log.flush.interval.messages=1\n"
                : SETTINGS;
        if (options.inContainers())
            return Machines.inContainers(directory.nodes(), options.nodes(), settings);
        Set<Equipment> equipment = faults.stream().flatMap(each -> each.equipment().stream())
                .collect(Collectors.toSet());
        return Machines.inNamespaces(directory.nodes(), options.product(), options.nodes(), settings,
                equipment);
    }

    private void run(Machines machines, NodeSupervisor nodes, ClientProcesses clients, RunLog log)
            throws Exception {
        log.event("starts " + options.nodes() + " nodes; " + directory.path());
        for (int node = 1; node <= machines.nodes(); node++)
            nodes.release(node);
        ClusterHealth health = new ClusterHealth(machines);
        String problem = health.await(STARTS_WITHIN);
        if (problem != null)
            throw new IllegalStateException("the cluster does not start: " + problem);
        CreatedTopics.create(machines.bootstrapServers(), TOPICS, PARTITIONS, REPLICAS);
        clients.start(options.workloads());
        if (!clients.awaitBegun(STARTS_WITHIN))
            throw new IllegalStateException("not all clients can begin; see clients.txt");
        RoundSchedule schedule = new RoundSchedule(options.seed(), options.faults(), machines.nodes(),
                machines.clientMachines());
        findings.addAll(
                new FaultRounds(schedule, new TestBed(machines, nodes, clients, health), log, directory)
                        .run(options.duration(), options::isPossible));
        boolean isWhole = recover(machines, health, log);
        findings.addAll(clients.stop());
        log.event("the clients have ended");
        if (isWhole) {
            if (!clients.readAll())
                findings.add("not all partitions can be read to their ends; see clients.txt");
            compare(machines, nodes, log);
        }
        for (UnexpectedEnd each : nodes.unexpectedEnds())
            findings.add(
                    "node %d ended by itself, with exit code %d".formatted(each.node(), each.exitCode()));
    }

    /** Waits until the cluster is whole, and says what its own diagnosis is if it is not. */
    private boolean recover(Machines machines, ClusterHealth health, RunLog log) throws Exception {
        long begin = System.nanoTime();
        String problem = health.await(ClusterHealth.RECOVERS_WITHIN);
        if (problem == null) {
            log.event("the cluster is whole %.1f s after the last fault"
                    .formatted((System.nanoTime() - begin) / 1e9));
            return true;
        }
        findings.add("the cluster is not whole " + ClusterHealth.RECOVERS_WITHIN.toSeconds()
                + " s after the last fault: " + problem);
        log.event("the cluster does not recover: " + problem);
        log.event("its status: " + machines.run(1,
                List.of("cluster", "status", "--bootstrap-server", machines.bootstrapServers())));
        return false;
    }

    private void compare(Machines machines, NodeSupervisor nodes, RunLog log) throws Exception {
        FinalState state = FinalState.read(machines);
        stopAll(machines, nodes);
        List<String> differences = state.differences(directory.file("replicas"));
        findings.addAll(differences);
        for (int node = 1; node <= machines.nodes(); node++)
            DirectoryTree.delete(machines.logDirectory(node));
        log.event("the replicas of " + (state.replicas().size() - differences.size()) + " of "
                + state.replicas().size() + " partitions are equal");
    }

    private static void stopAll(Machines machines, NodeSupervisor nodes) throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> stops = new ArrayList<>();
            for (int node = 1; node <= machines.nodes(); node++) {
                int number = node;
                stops.add(threads.submit(() -> {
                    nodes.stop(number);
                    return null;
                }));
            }
            for (Future<?> each : stops)
                each.get();
        }
    }
}
