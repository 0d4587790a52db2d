package io.tidemark.replication.partition;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.repair.ScrubRun;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedHost;
import io.tidemark.sim.SimulatedNetwork;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Simulates three to five brokers with one partition, clients and a controller, and injects faults, all from one
 * seed.
 */
final class ReplicationSimulation {
    static final int CONTROLLER = 900;
    static final int CLIENT = 1000;

    /** The maximum delay of messages that are neither lost nor held up. */
    static final int RELIABLE_DELAY_MS = 10;

    private static final int PORT = 9092;
    private static final int NEVER = 1 << 30;
    private static final long MAX_STEPS = 400_000;
    private static final long CHECK_INTERVAL_MS = 25;
    private static final long CONVERGE_MS = 30_000;

    final ReplicationSeed seed;
    final boolean evictsPages;
    final TopicIdPartition partition = new TopicIdPartition(Uuid.fromString("AAAAAAAAAAAAAAAAAAAAAQ"), 0,
            "t");
    final SimulatedScheduler scheduler;
    final FailingFaultHandler faults = new FailingFaultHandler();
    final SeededRandomness random;
    final SimulatedNetwork network;
    private final SimulatedShard reliableLink;
    final ModelPartitionController controller;
    final History history = new History();
    final List<ProduceCheck> produces = new ArrayList<>();
    private final ReplicationInvariants invariants = new ReplicationInvariants(this);
    private final List<SimulatedBroker> brokers = new ArrayList<>();
    private final List<SimulatedProducer> producers = new ArrayList<>();

    /** Brokers that have died, or are about to, and have not registered again. */
    private final Set<Integer> dead = new HashSet<>();

    /** Those of them that lost power. */
    private final Set<Integer> lostPower = new HashSet<>();
    private long killLeadersUntilMs;
    private int values;
    private int crashes;
    private int damages;
    private int fullDisks;

    ReplicationSimulation(long number) {
        this(number, false);
    }

    /** @param evictsPages whether the page caches are emptied again and again */
    ReplicationSimulation(long number, boolean evictsPages) {
        this.evictsPages = evictsPages;
        this.seed = ReplicationSeed.of(number);
        this.random = new SeededRandomness(number).fork("replication");
        this.scheduler = new SimulatedScheduler(number);
        this.network = new SimulatedNetwork(scheduler, random);
        this.reliableLink = scheduler.shard("reliable link");
        network.setLatency(seed.latency());
        network.reorderDatagrams(200);
        network.datagrams(random.oneIn(2) ? NEVER : 10 + random.nextInt(100),
                random.oneIn(2) ? NEVER : 10 + random.nextInt(100));
        this.controller = new ModelPartitionController(scheduler.shard("controller"),
                BrokerIds.of(IntStream.range(0, seed.brokers()).toArray()), seed.minInsync(), this::nowMs);
        receive(CONTROLLER, controller.shard());
        controller.subscribe(this::publish);
        controller.subscribe(this::killAfterChange);
        for (int i = 0; i < seed.brokers(); i++)
            brokers.add(new SimulatedBroker(this, i, random.fork("broker" + i)));
    }

    long nowMs() {
        return scheduler.clock().elapsedMs();
    }

    private SimulatedHost host(int node) {
        return network.host("node-" + node);
    }

    /** Makes a node receive messages on a shard until the shard's process dies. */
    void receive(int node, SimulatedShard shard) {
        host(node).receiveDatagrams(PORT, shard, (_, message) -> ((Runnable) message).run());
    }

    /** Runs a message on the receiver when it arrives; it may be lost, duplicated, delayed or reordered. */
    void send(int from, int to, Runnable message) {
        host(from).sendDatagram(host(to), PORT, message);
    }

    /** Runs a message on the receiver once, after a delay, unless the receiver is null then. */
    void sendReliably(int maxDelayMs, Supplier<@Nullable SimulatedShard> receiver, Runnable message) {
        reliableLink.schedule(random.nextInt(maxDelayMs + 1), () -> {
            SimulatedShard there = receiver.get();
            if (there != null)
                there.execute(message);
        });
    }

    SimulatedBroker broker(int id) {
        return brokers.get(id);
    }

    List<SimulatedBroker> brokers() {
        return brokers;
    }

    List<SimulatedProducer> producers() {
        return producers;
    }

    int crashes() {
        return crashes;
    }

    int nextValue() {
        return values++;
    }

    /** Returns the current leader, or sometimes a random broker. */
    int guessLeader(SeededRandomness chance) {
        return chance.oneIn(15) ? chance.nextInt(seed.brokers()) : controller.image().partition().leader();
    }

    private void publish(ModelPartitionController.Image image) {
        for (SimulatedBroker broker : brokers) deliver(broker, image);
    }

    /** Delivers an image, with retries. A broker ignores an image that is older than its own. */
    private void deliver(SimulatedBroker broker, ModelPartitionController.Image image) {
        SimulatedBroker.Incarnation incarnation = broker.incarnation();
        if (incarnation == null)
            return;
        sendReliably(RELIABLE_DELAY_MS, incarnation::receiver, () -> {
            if (!network.isCut(host(CONTROLLER), host(broker.id)))
                incarnation.learn(image);
            else
                scheduler.shard("later").schedule(50, () -> deliver(broker, controller.image()));
        });
    }

    void started(SimulatedBroker broker) {
        invariants.started(broker);
        deliver(broker, controller.image());
    }

    void registered(int broker) {
        lostPower.remove(broker);
        dead.remove(broker);
    }

    void died(SimulatedBroker broker) {
        dead.add(broker.id);
        crashes++;
    }

    // ---- run

    void run() {
        for (SimulatedBroker broker : brokers) broker.start();
        for (int i = 0; i < 3; i++)
            producers.add(new SimulatedProducer(this, i, random.fork("producer" + i), i == 2));
        for (int i = 0; i < 2; i++) new SimulatedConsumer(this, i, random.fork("consumer" + i));
        runFor(500);
        long until = nowMs() + seed.chaosMs();
        while (nowMs() < until) {
            injectFault();
            runFor(20 + random.nextInt(400));
        }
        recover();
        converge("all are in sync", invariants::areAllInSync);
        for (SimulatedProducer producer : producers) producer.stop();
        runFor(1000);
        converge("all damage is repaired", this::isHealed);
        converge("all logs are equal", invariants::hasConverged);
        invariants.atTheEnd();
        faults.assertNothingBroken();
    }

    private void runFor(long ms) {
        scheduler.runForMs(ms, MAX_STEPS, CHECK_INTERVAL_MS, invariants::check);
    }

    /** For a while, kills leaders right after metadata changes, and restarts them soon. */
    private void killLeaders() {
        killLeadersUntilMs = nowMs() + 500 + random.nextInt(2000);
        while (nowMs() < killLeadersUntilMs) {
            runFor(1 + random.nextInt(60));
            if (random.oneIn(3))
                resume();
            if (random.oneIn(10))
                cut(controller.image().partition().leader(), random.nextInt(brokers.size()));
            if (random.oneIn(6))
                network.healAll();
        }
    }

    private void killAfterChange(ModelPartitionController.Image image) {
        int leader = image.partition().leader();
        if (nowMs() >= killLeadersUntilMs || leader < 0 || !random.oneIn(3))
            return;
        scheduler.shard("ambush").schedule(random.nextInt(40), () -> {
            SimulatedBroker victim = brokers.get(leader);
            if (!victim.isPaused())
                kill(victim, CrashKind.PROCESS);
        });
    }

    /**
     * Drops the controller's messages to the leader, but not those in the other direction; then cuts the leader off
     * from a follower, and kills it.
     */
    private void lostAnswers() {
        int leader = controller.image().partition().leader();
        if (leader < 0)
            return;
        network.cut(host(CONTROLLER), host(leader));
        runFor(100 + random.nextInt(300));
        SimulatedBroker follower = brokers.get(random.nextInt(brokers.size()));
        network.cut(host(leader), host(follower.id));
        runFor(50 + random.nextInt(200));
        kill(brokers.get(leader), CrashKind.PROCESS);
        network.healAll();
    }

    private void injectFault() {
        SimulatedBroker victim = brokers.get(random.nextInt(brokers.size()));
        switch (random.nextInt(16)) {
            case 0, 1 -> kill(victim, CrashKind.PROCESS);
            case 2 -> kill(victim, CrashKind.POWER);
            case 3 -> blackout();
            case 4 -> victim.pause();
            case 5 -> victim.stop();
            case 6 -> cut(victim.id, random.nextInt(brokers.size()));
            case 7 -> cut(victim.id, random.oneIn(2) ? CONTROLLER : CLIENT);
            case 8 -> controller.moveLeader(victim.id);
            case 9 -> network.healAll();
            case 10 -> killLeaders();
            case 11 -> lostAnswers();
            case 12 -> deleteRecords();
            case 13 -> damage();
            case 14 -> fillDisk(victim);
            default -> resume();
        }
    }

    /**
     * Damages the log of one broker, always the same: one that is damaged everywhere cannot be repaired. Sometimes it
     * is scrubbed soon, and sometimes readers find the damage.
     */
    private void damage() {
        SimulatedBroker broker = brokers.getFirst();
        SimulatedBroker.Incarnation incarnation = broker.incarnation();
        if (incarnation == null || broker.isPaused() || broker.disk.isCrashed())
            return;
        for (int i = 1 + random.nextInt(3); i > 0; i--) damages += incarnation.repairs.damage(random) ? 1 : 0;
        if (random.oneIn(2))
            incarnation.shard.execute(() -> incarnation.partitions.scrub(_ -> true, false));
    }

    int damages() {
        return damages;
    }

    /** Scrubs all logs; returns whether all damage is repaired. */
    private boolean isHealed() {
        for (SimulatedBroker broker : brokers) {
            SimulatedBroker.Incarnation incarnation = broker.incarnation();
            if (incarnation == null)
                return false;
            ScrubRun run = incarnation.shard.call(() -> incarnation.partitions.scrub(_ -> true, false));
            for (int i = 0; i < 100 && run != null && !run.progress().isDone(); i++) runFor(100);
            if (run == null || !run.progress().isDone() || run.progress().found() > 0)
                return false;
        }
        return true;
    }

    /** Deletes the older half of the committed records, or all of them. */
    private void deleteRecords() {
        int id = controller.image().partition().leader();
        SimulatedBroker.Incarnation incarnation = id < 0 ? null : brokers.get(id).incarnation();
        if (incarnation == null || brokers.get(id).isPaused())
            return;
        incarnation.shard.execute(() -> {
            long committed = incarnation.partition.log().highWatermark();
            long below = random.oneIn(2) ? committed : committed / 2;
            int epoch = incarnation.partition.role() instanceof Leader leader ? leader.leaderEpoch() : -1;
            incarnation.partition.deleteRecords(below, 200, (error, _) -> {
                if (error != Errors.NONE)
                    return;
                history.deleted(epoch, below);
                if (random.oneIn(2))
                    scheduler.shard("ambush").execute(() -> killAfterAnswer(brokers.get(id)));
            });
        });
    }

    /** Kills the leader, or all brokers, right after a response. */
    private void killAfterAnswer(SimulatedBroker leader) {
        if (random.oneIn(2))
            kill(leader, CrashKind.PROCESS);
        else
            for (SimulatedBroker broker : brokers) kill(broker, CrashKind.PROCESS);
    }

    private void cut(int one, int other) {
        if (one < 0)
            return;
        network.cut(host(one), host(other));
        if (random.oneIn(2))
            network.cut(host(other), host(one));
    }

    /** Uses up a part of the reserve of a broker, or of all. */
    private void fillDisk(SimulatedBroker victim) {
        int reserve = 2 + random.nextInt(4);
        List<SimulatedBroker> filled = random.oneIn(3) ? brokers : List.of(victim);
        filled.forEach(each -> setReserve(each, reserve));
        fullDisks++;
    }

    int fullDisks() {
        return fullDisks;
    }

    private static void setReserve(SimulatedBroker broker, int timesFree) {
        SimulatedBroker.Incarnation incarnation = broker.incarnation();
        if (incarnation != null && !broker.disk.isCrashed())
            incarnation.setReserve(timesFree);
    }

    private void resume() {
        for (SimulatedBroker broker : brokers) {
            if (random.oneIn(3))
                continue;
            setReserve(broker, 0);
            if (!broker.isUp())
                broker.start();
            else if (broker.isPaused())
                broker.resume();
        }
    }

    /**
     * Returns whether the cluster guarantees that no acknowledged record is lost if these brokers die. All processes
     * may die at once, and if everything is flushed, all machines too. Otherwise, once a broker has lost power, at
     * most {@code min.insync.replicas - 1} may be dead until they have registered again, and a broker with all
     * committed records must be alive.
     */
    private boolean mayDie(Set<Integer> victims, CrashKind kind) {
        if (seed.flushAll() || (kind == CrashKind.PROCESS && lostPower.isEmpty()))
            return true;
        Set<Integer> all = new HashSet<>(dead);
        all.addAll(victims);
        return all.size() < controller.minInsync()
                && controller.complete().stream().anyMatch(id -> !all.contains(id));
    }

    private void kill(SimulatedBroker victim, CrashKind kind) {
        if (!mayDie(Set.of(victim.id), kind) || !victim.isUp())
            return;
        dead.add(victim.id);
        if (kind == CrashKind.POWER)
            lostPower.add(victim.id);
        victim.crash(kind, random.oneIn(2));
    }

    /** Kills all brokers at once, by a power failure if everything is flushed. */
    private void blackout() {
        CrashKind kind = seed.flushAll() ? CrashKind.POWER : CrashKind.PROCESS;
        Set<Integer> all = new HashSet<>();
        for (SimulatedBroker broker : brokers) all.add(broker.id);
        if (!random.oneIn(3) || !mayDie(all, kind))
            return;
        for (SimulatedBroker broker : brokers) kill(broker, kind);
    }

    private void recover() {
        network.healAll();
        network.datagrams(NEVER, NEVER);
        for (SimulatedBroker broker : brokers) {
            broker.resume();
            broker.disk.faults().heal();
            setReserve(broker, 0);
            if (!broker.isUp())
                broker.start();
        }
    }

    private void converge(String what, BooleanSupplier isSo) {
        long until = nowMs() + CONVERGE_MS;
        while (!isSo.getAsBoolean()) {
            if (nowMs() > until)
                throw new AssertionError("Timed out waiting until " + what + ": " + invariants.state());
            runFor(100);
            for (SimulatedBroker broker : brokers) {
                if (!broker.isUp())
                    broker.start();
            }
        }
    }
}
