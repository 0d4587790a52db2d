package io.tidemark.broker.sim;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.replication.partition.History;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedHost;
import io.tidemark.sim.SimulatedNetwork;
import io.tidemark.sim.SimulatedScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/** A simulated cluster with its clients, and the faults that are injected, all from one seed. */
public final class ClusterWorld {
    private static final long FIRST_TOPIC = 7;
    private static final int NEVER = 1 << 30;
    private static final long MAX_STEPS = 2_000_000;
    private static final long CHECK_INTERVAL_MS = 10;
    private static final long CONVERGE_MS = 40_000;
    private static final int ORDERLY_CHANGES = 12;

    /** A reader may have to end its way through the store and go it once more, a few hundred records a second. */
    private static final long CONVERGE_WITH_STORE_MS = 90_000;

    /** How often brokers look for segments to delete or compact. */
    private static final long CLEANUP_MS = 300;

    /** Enough to fence a silent broker and elect leaders, but less than an election by logs waits. */
    private static final long RETURN_MS = 5_000;
    /** Few, so that share coordinators write many snapshots. */
    static final int UPDATES_PER_SNAPSHOT = 7;

    public final ClusterSeed seed;
    public final SimulatedScheduler scheduler;
    final SeededRandomness random;
    public final SimulatedNetwork network;
    final SimulatedHost controllerHost;
    public final SimulatedHost clientHost;
    public final FailingFaultHandler faults = new FailingFaultHandler();
    public final SimulatedController controller;
    final Workload clients;
    public final List<SimulatedPartition> partitions = new ArrayList<>();
    private final List<ClusterBroker> brokers = new ArrayList<>();
    private final Map<Integer, NodeConfig> configs = new TreeMap<>();
    private final ClusterInvariants invariants = new ClusterInvariants(this);
    private final Runnable check;
    private final FaultInjector faultInjector;
    private final @Nullable SharedStore remoteStorage;
    private int values;

    /** Even seeds have three brokers, odd ones five. */
    public ClusterWorld(long number, Workload clients) {
        this(number, number % 2 == 0 ? 3 : 5, clients);
    }

    ClusterWorld(long number, int brokerCount) {
        this(number, brokerCount, new ClusterProducers());
    }

    ClusterWorld(long number, int brokerCount, Workload clients) {
        this(ClusterSeed.of(number, brokerCount), new SimulatedScheduler(number), clients, null);
    }

    /**
     * Creates a cluster with its own network, on a scheduler that other clusters may share.
     *
     * @param check replaces the invariants of a single cluster, unless it is null
     */
    public ClusterWorld(ClusterSeed seed, SimulatedScheduler scheduler, Workload clients,
            @Nullable Runnable check) {
        this.clients = clients;
        this.seed = seed;
        this.scheduler = scheduler;
        this.check = check == null ? invariants::check : check;
        random = new SeededRandomness(seed.seed()).fork("cluster");
        network = new SimulatedNetwork(scheduler, random);
        network.setLatency(seed.latency());
        network.datagrams(seed.lostOneIn(), seed.doubledOneIn());
        controllerHost = network.host("controller");
        clientHost = network.host("client");
        for (int id = 0; id < seed.brokers(); id++)
            configs.put(id, config(id));
        controller = new SimulatedController(this, scheduler.shard("controller"), random.fork("controller"),
                configOf(0));
        controllerHost.receiveDatagrams(ClusterBroker.PORT, controller.shard(),
                (_, task) -> ((Runnable) task).run());
        clientHost.receiveDatagrams(ClusterBroker.PORT, scheduler.shard("client"),
                (_, task) -> ((Runnable) task).run());
        remoteStorage = clients.hasRemoteStorage() ? new SharedStore(this) : null;
        for (int id = 0; id < seed.brokers(); id++)
            brokers.add(new ClusterBroker(this, id, random.fork("broker " + id)));
        faultInjector = new FaultInjector(this, random.fork("misfortunes"));
    }

    private NodeConfig config(int id) {
        boolean isCleaned = seed.segmentMs().isPresent() || clients.hasRemoteStorage();
        long cleanupMs = isCleaned ? CLEANUP_MS : NEVER;
        List<String> lines = new ArrayList<>(List.of("log.retention.check.interval.ms=" + cleanupMs,
                "remote.log.storage.system.enable=" + clients.hasRemoteStorage(),
                "remote.log.storage.url=file:///remote",
                "log.cleaner.backoff.ms=" + cleanupMs, "process.roles=broker", "node.id=" + id,
                "listeners=PLAINTEXT://broker-" + id + ":9092", "controller.quorum.voters=9@controller:9093",
                "controller.listener.names=CONTROLLER", "replica.high.watermark.checkpoint.interval.ms=400",
                "log.flush.offset.checkpoint.interval.ms=700",
                "transaction.abort.timed.out.transaction.cleanup.interval.ms=150",
                "share.coordinator.snapshot.update.records.per.snapshot=" + UPDATES_PER_SNAPSHOT,
                "share.coordinator.state.topic.prune.interval.ms=" + CLEANUP_MS));
        if (!clients.hasDefaultTiming())
            lines.addAll(List.of("replica.lag.time.max.ms=" + seed.lagMs(), "replica.fetch.wait.max.ms=80"));
        lines.addAll(clients.nodeSettings());
        return NodeConfigs.of(lines.toArray(String[]::new));
    }

    NodeConfig configOf(int broker) {
        NodeConfig config = configs.get(broker);
        if (config == null)
            throw new AssertionError("no broker " + broker);
        return config;
    }

    boolean hasRemoteStorage() {
        return remoteStorage != null;
    }

    /** The remote storage of a workload that has one. */
    SharedStore remoteStorage() {
        return Objects.requireNonNull(remoteStorage);
    }

    /** Returns whether a broker's process may crash now. */
    boolean mayCrash(ClusterBroker victim) {
        return faultInjector.mayCrash(victim);
    }

    public long nowMs() {
        return scheduler.clock().elapsedMs();
    }

    public List<ClusterBroker> brokers() {
        return brokers;
    }

    public ClusterBroker broker(int id) {
        return brokers.get(id);
    }

    int nextValue() {
        return values++;
    }

    /** Returns the values of the records of a new batch. */
    int[] nextValues(SeededRandomness chance) {
        int[] next = new int[chance.oneIn(2) ? 1 : 1 + chance.nextInt(4)];
        for (int i = 0; i < next.length; i++)
            next[i] = nextValue();
        return next;
    }

    public int crashes() {
        return faultInjector.crashes();
    }

    int reassignments() {
        return faultInjector.reassignments();
    }

    long acknowledged() {
        return partitions.stream().mapToLong(each -> each.history().acknowledged().size()).sum();
    }

    void registered(SimulatedController.BrokerProcess who) {
        ClusterBroker.Incarnation incarnation = broker(who.id()).incarnation();
        if (incarnation != null && incarnation.number() == who.number())
            faultInjector.onRegistered(who.id());
    }

    void died(ClusterBroker broker, ClusterBroker.Incarnation incarnation) {
        faultInjector.died(broker, incarnation);
    }

    // ---- the run

    public void run() {
        run(this::injectFaults);
    }

    /** Runs with one fault: all machines lose power, and only one has written everything to its disk by then. */
    void runWithPowerFailure() {
        run(() -> {
            converge("all are in sync", invariants::areAllInSync);
            faultInjector.failPowerOfAll();
        });
    }

    /** As {@link #runWithPowerFailure}, shortly after the topics have begun or ceased to sync. */
    void runWithChangingSyncs() {
        run(() -> {
            converge("all are in sync", invariants::areAllInSync);
            for (int i = random.nextInt(4); i >= 0; i--) {
                setOnTopics("flush.messages", i % 2 == seed.seed() % 2 ? "1" : ClusterSeed.NEVER_FLUSH);
                runFor(1 + random.nextInt(150));
            }
            faultInjector.failPowerOfAll();
        });
    }

    private void setOnTopics(String key, String value) {
        controller.commit(clients.topics().stream()
                .map(topic -> Events.config(ConfigResourceType.TOPIC, topic, Map.of(key, value))).toList());
    }

    /** Runs with one fault: all machines lose power, and the others must serve writers before the last one returns. */
    void runWithBlackout() {
        runWithBlackout(() -> {
            faultInjector.failPowerOfAllAndStartAllButOne();
            return List.of();
        });
    }

    /**
     * As {@link #runWithBlackout()}, but one machine returns with an older snapshot of its volume. Where writers do not
     * need that one, they do not wait for it either, and a slow disk may take longer to catch up with them.
     */
    void runWithRestoredSnapshot() {
        runWithBlackout(() -> {
            ClusterBroker restored = faultInjector.failPowerOfAllAndRestoreOne();
            return brokers.stream().allMatch(ClusterBroker::isUp) ? List.of(restored) : List.of();
        });
    }

    /** @param blackout returns the brokers that need not be in sync before the end of the run */
    private void runWithBlackout(Supplier<List<ClusterBroker>> blackout) {
        run(() -> {
            converge("all are in sync", invariants::areAllInSync);
            runFor(random.nextInt(500));
            List<ClusterBroker> catchingUp = blackout.get();
            runFor(RETURN_MS);
            long before = acknowledged();
            runFor(RETURN_MS);
            if (acknowledged() == before || brokers.stream().filter(each -> !catchingUp.contains(each))
                    .anyMatch(broker -> partitions.stream()
                            .anyMatch(each -> each.in(controller.image()).isr().contains(broker.id) != broker
                                    .isUp())))
                throw new AssertionError("The brokers that have returned do not serve: " + state());
        });
    }

    /**
     * Runs with moves of leaders, restarts of one broker at a time, and connections that break or time out.
     *
     * @param beforeStop what a process finishes before it hands its partitions over
     */
    void runWithoutFailures(Function<ClusterBroker.Incarnation, CompletableFuture<?>> beforeStop) {
        run(() -> {
            for (int i = 0; i < ORDERLY_CHANGES; i++) {
                if (random.oneIn(4))
                    restart(broker(random.nextInt(brokers.size())), beforeStop);
                else
                    faultInjector.nextWithoutFailure();
                runFor(20 + random.nextInt(400));
            }
        });
    }

    /** Runs without any fault. */
    void runUndisturbed() {
        run(() -> runFor(seed.chaosMs()));
    }

    private void restart(ClusterBroker broker,
            Function<ClusterBroker.Incarnation, CompletableFuture<?>> beforeStop) {
        converge("all are in sync", () -> allTakePart() && invariants.areAllInSync());
        ClusterBroker.Incarnation process = Objects.requireNonNull(broker.incarnation());
        converge("the broker has finished its work", beforeStop.apply(process)::isDone);
        process.beginShutdown();
        converge("the broker has restarted", process::isOver);
    }

    private void injectFaults() {
        long until = nowMs() + seed.chaosMs();
        while (nowMs() < until) {
            faultInjector.next();
            runFor(20 + random.nextInt(400));
        }
    }

    private void run(Runnable withFaults) {
        for (ClusterBroker broker : brokers)
            broker.start();
        converge("all brokers take part", this::allTakePart);
        createTopics();
        runFor(500);
        withFaults.run();
        endFaults();
        if (remoteStorage != null)
            remoteStorage.heal(); // a replica that is far behind needs it to join
        converge("all are in sync", () -> allTakePart() && invariants.areAllInSync());
        clients.stop();
        runFor(1_000);
        converge("all that clients have begun is over", () -> clients.isIdle(this));
        converge("all logs are equal", invariants::hasConverged);
        invariants.checkFinalState();
        clients.checkFinalState(this);
        if (random.oneIn(2)) {
            faultInjector.disturbIdle();
            converge("all logs are equal without writes", invariants::hasConverged);
            invariants.checkFinalState();
        }
        faults.assertNothingBroken();
    }

    /** Injects one fault, which may take some time. */
    public void injectFault() {
        faultInjector.next();
    }

    /** Ends all faults, and starts the brokers that are down. */
    public void endFaults() {
        network.datagrams(NEVER, NEVER);
        faultInjector.end();
    }

    /** Returns whether all replicas are in sync, and have committed logs of one length. */
    public boolean hasConverged() {
        return allTakePart() && invariants.hasConverged();
    }

    /** Describes the controller and all replicas, for the message of a failure. */
    public String state() {
        return invariants.state();
    }

    public boolean allTakePart() {
        return controller.image().brokers().all().stream().filter(BrokerImage::canLead).count() == brokers
                .size();
    }

    private void createTopics() {
        List<MetadataRecord> events = new ArrayList<>();
        long number = FIRST_TOPIC;
        for (String topic : clients.topics())
            createTopic(topic, new Uuid(number, number++), events);
        controller.commit(events);
        clients.begin(this);
    }

    private void createTopic(String topic, Uuid id, List<MetadataRecord> events) {
        events.add(Events.topic(id, topic));
        for (int number = 0; number < seed.partitions(); number++) {
            int[] replicas = new int[seed.replicas()];
            for (int i = 0; i < replicas.length; i++)
                replicas[i] = (number + i) % brokers.size();
            events.add(Events.created(Events.partition(id, number, replicas)));
            partitions.add(new SimulatedPartition(new TopicIdPartition(id, number, topic), new History()));
        }
        Map<String, String> settings = new TreeMap<>(
                Map.of("min.insync.replicas", "" + seed.minInsync()));
        settings.putAll(seed.optOuts());
        seed.segmentMs().ifPresent(ms -> settings.putAll(cleanupSettings(topic, ms)));
        settings.putAll(clients.settings(seed));
        settings.putAll(clients.ownSettings(topic));
        events.add(Events.config(ConfigResourceType.TOPIC, topic, settings));
    }

    /** Most coordinators' topics are compacted. */
    private Map<String, String> cleanupSettings(String topic, int segmentMs) {
        String ms = Integer.toString(segmentMs);
        if (isCompacted(topic))
            return Map.of("segment.ms", ms, "cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0");
        return clients.losesRecords()
                ? Map.of("segment.ms", ms, "retention.bytes", Integer.toString(seed.retentionBytes()))
                : Map.of("segment.ms", ms);
    }

    /** Returns whether replicas compact the partition, each at its own time, so that their logs differ. */
    boolean isCompacted(SimulatedPartition partition) {
        return clients.isCompacted() || (seed.segmentMs().isPresent() && isCompacted(partition.id().topic()));
    }

    private boolean isCompacted(String topic) {
        return (Topic.isInternal(topic) && !topic.equals(Topic.SHARE_GROUP_STATE_TOPIC_NAME))
                || "compact".equals(clients.ownSettings(topic).get("cleanup.policy"));
    }

    public void runFor(long ms) {
        scheduler.runForMs(ms, MAX_STEPS, CHECK_INTERVAL_MS, check);
    }

    private void converge(String what, BooleanSupplier condition) {
        long until = nowMs() + (clients.hasRemoteStorage() ? CONVERGE_WITH_STORE_MS : CONVERGE_MS);
        while (!condition.getAsBoolean()) {
            if (nowMs() > until)
                throw new AssertionError("Timed out waiting until " + what + ": " + invariants.state());
            runFor(100);
            startStopped();
        }
    }

    /** Starts the brokers that are down. */
    public void startStopped() {
        for (ClusterBroker broker : brokers) {
            if (!broker.isUp())
                faultInjector.start(broker);
        }
    }
}
