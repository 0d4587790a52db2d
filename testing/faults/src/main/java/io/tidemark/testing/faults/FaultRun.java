package io.tidemark.testing.faults;

import io.tidemark.testing.cluster.DirectoryTree;
import io.tidemark.testing.cluster.PhaseReport;
import io.tidemark.testing.faults.combined.CombinedFeatures;
import io.tidemark.testing.faults.injection.FaultKind;
import io.tidemark.testing.faults.injection.TestBed;
import io.tidemark.testing.faults.machine.ClientProcesses;
import io.tidemark.testing.faults.machine.ClusterHealth;
import io.tidemark.testing.faults.machine.ClusterUser;
import io.tidemark.testing.faults.machine.Equipment;
import io.tidemark.testing.faults.machine.FaultTopics;
import io.tidemark.testing.faults.machine.FaultWorkload;
import io.tidemark.testing.faults.machine.MachinePlan;
import io.tidemark.testing.faults.machine.Machines;
import io.tidemark.testing.faults.machine.NodeSupervisor;
import io.tidemark.testing.faults.machine.NodeSupervisor.UnexpectedEnd;
import io.tidemark.testing.faults.ordering.OrderedQueueWorkload;
import io.tidemark.testing.faults.rack.RackChecks;
import io.tidemark.testing.faults.registry.RegistryWorkload;
import io.tidemark.testing.faults.saturation.SaturatingLoad;
import io.tidemark.testing.faults.schedules.ScheduleWorkload;
import io.tidemark.testing.faults.steady.UsageWatch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import org.apache.kafka.clients.admin.NewTopic;
import org.jspecify.annotations.Nullable;

/**
 * One run, from the start of the nodes to the comparison of their logs. Faults are injected between {@link #start} and
 * {@link #finish}. Owned by the thread that has created it.
 */
final class FaultRun implements AutoCloseable {
    private static final Duration STARTS_WITHIN = Duration.ofMinutes(4);
    /** The longest check of liveness before the faults of a run. */
    private static final Duration LIVENESS = Duration.ofMinutes(1);

    private final RunOptions options;
    private final RunDirectory directory;
    private final RunLog log;
    private final Machines machines;
    private final NodeSupervisor nodes;
    private final ClientProcesses clients;
    private final ClusterHealth health;
    private final RackChecks racks;
    private final List<String> findings = new ArrayList<>();
    private final Map<String, String> coverage = new LinkedHashMap<>();
    private @Nullable RegistryWorkload registry;
    private @Nullable OrderedQueueWorkload orderedQueue;
    private @Nullable CombinedFeatures combined;
    private @Nullable ScheduleWorkload schedules;
    private boolean isClosed;

    private FaultRun(RunOptions wanted, RunDirectory directory, RunLog log, Machines machines) {
        this.options = wanted.withMissing(machines.missing());
        this.directory = directory;
        this.log = log;
        this.machines = machines;
        nodes = new NodeSupervisor(machines);
        clients = new ClientProcesses(machines, wanted.workloads(), directory.file("clients.txt"),
                wanted.seed());
        health = new ClusterHealth(machines);
        racks = new RackChecks(bed());
    }

    /**
     * Creates the machines of a run, and its directory below {@code parent}.
     *
     * @throws IOException if the platform is not available or the workloads cannot run, with the reason
     */
    static FaultRun create(RunOptions options, Set<Equipment> equipment, Path parent) throws Exception {
        if (FaultWorkload.lackWriter(options.workloads()))
            throw new IOException("The workloads " + options.workloadNames()
                    + " have nothing to read: add one that writes, such as idempotent");
        RunDirectory directory = RunDirectory.create(parent);
        RunLog log = new RunLog(directory);
        try {
            return new FaultRun(options, directory, log, Machines.create(directory.nodes(),
                    new MachinePlan(options.platform(), options.volumeType(), options.software(),
                            options.layout(),
                            options.shardsOfNodes(), RunSettings.of(options),
                            equipment,
                            options.hasObjectStore(), options.isCombined())));
        } catch (Exception e) {
            log.close();
            DirectoryTree.delete(directory.path());
            throw e;
        }
    }

    /** What is run, with what the machines have turned out to lack. */
    RunOptions options() {
        return options;
    }

    TestBed bed() {
        return new TestBed(machines, nodes, clients, health);
    }

    RunLog log() {
        return log;
    }

    /** Starts the nodes and the clients, and returns once each workload has written or read a record. */
    void start() throws Exception {
        directory.describe(options);
        machines.limits().ifPresent(limits -> coverage.put("Profile", limits));
        log.event("starts " + options.nodes() + " nodes in "
                + options.platform().name().toLowerCase(Locale.ROOT) + "; " + directory.path());
        PhaseReport.STDERR.begin("waiting for the nodes");
        for (int node = 1; node <= machines.nodes(); node++)
            nodes.release(node);
        String problem = health.await(STARTS_WITHIN);
        if (problem != null)
            throw new IOException("The cluster failed to start: " + problem + "; see " + directory.nodes());
        PhaseReport.STDERR.begin("creating the topics and starting the workloads");
        List<NewTopic> topics = FaultTopics.created(options.workloads());
        machines.endpoint().createTopics(topics);
        if (options.layout().hasRacks())
            racks.createTopic();
        combined = options.isCombined() ? new CombinedFeatures(machines, topics) : null;
        clients.start(combined == null ? null : combined.start());
        List<String> idle = clients.awaitProgress(STARTS_WITHIN);
        if (!idle.isEmpty())
            throw new IOException("The workloads " + idle + " have neither written nor read a record; see "
                    + directory.file("clients.txt"));
        if (options.has(ExtraWorkload.SCHEDULES)) {
            schedules = new ScheduleWorkload(machines.endpoint(), options.seed(), options.duration(),
                    options.equipment().contains(Equipment.CLOCKS) ? machines.clocks() : null);
            schedules.start(STARTS_WITHIN);
        }
        if (options.has(ExtraWorkload.REGISTRY)) {
            registry = new RegistryWorkload(machines.nodes(), machines.endpoint(), options.duration());
            registry.start(STARTS_WITHIN);
        }
        if (options.has(ExtraWorkload.ORDERED_QUEUE)) {
            orderedQueue = new OrderedQueueWorkload(machines.endpoint(), options.seed(), options.duration());
            orderedQueue.start(STARTS_WITHIN);
        }
        log.event("all workloads run");
    }

    /** Injects the rounds of faults that the seed determines. */
    void injectRounds() throws Exception {
        PhaseReport.STDERR.begin("injecting faults");
        RoundSchedule schedule = new RoundSchedule(options.seed(), options.faults(), options.layout(),
                machines.clientMachines());
        FaultRounds rounds = new FaultRounds(schedule, bed(), racks, log, directory);
        findings.addAll(rounds.run(options.duration(), options::isPossible));
        List<String> omitted = options.faults().stream()
                .filter(each -> options.isPossible(each) && !rounds.hasInjected(each))
                .map(FaultKind::option).toList();
        if (!omitted.isEmpty())
            coverage.put("Faults not injected", String.join(", ", omitted));
    }

    /** Adds a saturating load: first without faults, to check liveness, and then with the rounds of faults. */
    void saturate() throws Exception {
        PhaseReport.STDERR.begin("checking liveness under a saturating load");
        try (SaturatingLoad load = new SaturatingLoad(machines, directory.path(), coverage::put)) {
            log.event("the saturating load begins, without faults");
            findings.addAll(load.checkLiveness(options.isLivenessOnly() ? options.duration()
                    : Collections.min(List.of(options.duration(), LIVENESS))));
            log.event("the check of liveness has ended");
            if (options.isLivenessOnly())
                return;
            load.start();
            injectRounds();
            PhaseReport.STDERR.begin("reading back the saturating load");
            findings.addAll(load.stop());
        }
    }

    /** Leaves the cluster without faults, and checks that its use of resources levels off. */
    void watchUsage() throws Exception {
        PhaseReport.STDERR.begin("sampling the use of resources");
        UsageWatch watch = new UsageWatch(machines);
        watch.sample(options.duration(), directory.file("usage.tsv"));
        findings.addAll(watch.findings(coverage::put));
    }

    /** Waits until the cluster has recovered, reads everything, removes the machines, and judges the run. */
    RunResult finish() throws Exception {
        PhaseReport.STDERR.begin("waiting until the cluster and the workloads have recovered");
        boolean isHealthy = recover();
        if (isHealthy)
            checkProgress();
        PhaseReport.STDERR.begin("stopping the clients");
        findings.addAll(clients.stop());
        if (schedules != null && isHealthy) {
            findings.addAll(schedules.finish(ClusterHealth.RECOVERS_WITHIN, directory.file("schedules.txt")));
            coverage.put("Schedules", schedules.totals());
        }
        if (registry != null)
            finishRegistry(registry, isHealthy);
        if (orderedQueue != null && isHealthy) {
            findings.addAll(
                    orderedQueue.finish(ClusterHealth.RECOVERS_WITHIN, directory.file("ordered-queue.txt")));
            coverage.put("Ordered queue", orderedQueue.totals());
        }
        log.event("the clients have ended");
        if (isHealthy) {
            PhaseReport.STDERR.begin("reading all records");
            if (combined != null)
                findings.addAll(combined.finish(coverage::put));
            if (!clients.readAll())
                findings.add("failed to read all partitions to their ends; see clients.txt");
            if (options.layout().hasRacks())
                racks.finish(coverage::put).ifPresent(findings::add);
            compare();
        }
        for (UnexpectedEnd each : nodes.unexpectedEnds())
            findings.add(
                    "node %d ended by itself, with exit code %d".formatted(each.node(), each.exitCode()));
        close();
        PhaseReport.STDERR.begin("checking the history of the clients");
        RunVerdict verdict = RunVerdict.of(options, directory, coverage, findings);
        verdict.write(directory);
        return new RunResult(options, directory, verdict);
    }

    private void checkProgress() throws Exception {
        for (String each : clients.awaitProgress(ClusterHealth.RECOVERS_WITHIN))
            findings.add("the workload " + each + " has made no progress within "
                    + ClusterHealth.RECOVERS_WITHIN.toSeconds() + " s after the recovery; see clients.txt");
        if (combined != null)
            coverage.put("Users throttled at the end", combined.throttledUsers().toString());
    }

    private void finishRegistry(RegistryWorkload workload, boolean isHealthy) throws Exception {
        workload.stop();
        if (isHealthy)
            findings.addAll(workload.readAll(ClusterHealth.RECOVERS_WITHIN));
        findings.addAll(workload.check(directory.file("registry.txt")));
        coverage.put("Schema registry", workload.totals());
    }

    /** Waits until the cluster is healthy, and says what its own diagnosis is if it is not. */
    private boolean recover() throws Exception {
        long begin = System.nanoTime();
        String problem = health.await(ClusterHealth.RECOVERS_WITHIN);
        if (problem == null) {
            log.event("the cluster is healthy %.1f s after the last fault"
                    .formatted((System.nanoTime() - begin) / 1e9));
            return true;
        }
        findings.add("the cluster is not healthy " + ClusterHealth.RECOVERS_WITHIN.toSeconds()
                + " s after the last fault: " + problem);
        log.event("the cluster does not recover: " + problem);
        log.event("its status: " + machines.run(1,
                machines.endpoint().command(ClusterUser.ADMIN, List.of("cluster", "status"))));
        return false;
    }

    private void compare() throws Exception {
        PhaseReport.STDERR.begin("stopping the nodes and comparing their replicas");
        IntFunction<Path> logs = node -> directory.nodes().resolve("logs-" + node);
        FinalState state = FinalState.read(machines, logs);
        if (options.workloads().contains(FaultWorkload.TIERED))
            coverage.put("Only in the object store", FinalState.tieredShare(machines));
        stopAll();
        for (int node : options.layout().brokers())
            machines.collect(node, machines.logDirectory(node), logs.apply(node));
        List<String> differences = state.differences(directory.file("replicas"));
        findings.addAll(differences);
        for (int node : options.layout().brokers())
            DirectoryTree.delete(logs.apply(node));
        log.event("the replicas of " + (state.replicas().size() - differences.size()) + " of "
                + state.replicas().size() + " partitions are equal");
    }

    private void stopAll() throws Exception {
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

    /** Removes the machines. The histories are kept, also those of a run that has failed. */
    @Override
    public void close() throws IOException {
        if (isClosed)
            return;
        isClosed = true;
        PhaseReport.STDERR.begin("removing the machines");
        try (log; machines) {
            if (registry != null)
                registry.close();
            if (orderedQueue != null)
                orderedQueue.close();
            if (combined != null)
                combined.close();
            if (schedules != null)
                schedules.close();
            nodes.close();
            clients.close();
            clients.collectHistories(directory.history());
        }
    }
}
