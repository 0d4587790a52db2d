package io.tidemark.broker.sim;

import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.controller.decision.partition.AlterPartitionReassignments;
import io.tidemark.controller.decision.partition.ElectLeaders;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.Partition;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.LinkLatency;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedHost;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Injects faults, and actions of operators; never more at once than the design must survive. */
final class FaultInjector {
    private static final int KINDS = 22;
    private static final int LIFE_LINE_MS = 50;
    private static final int MAX_IDLE_ROUNDS = 4;
    private static final int MAX_IDLE_PAUSE_MS = 500;
    private static final int MAX_BOOT_MS = 3_000;
    private static final int MAX_SNAPSHOT_AGE_MS = 2_000;
    private static final int MAX_SILENCE_MS = 6_000;

    private final ClusterWorld world;
    private final SeededRandomness random;

    /** The brokers that have crashed, or are about to, and have not registered again. */
    private final Set<Integer> dead = new HashSet<>();

    /** Those of them that have lost data. */
    private final Set<Integer> withDataLoss = new HashSet<>();
    private long huntUntilMs;
    private int crashes;
    private int reassignments;

    FaultInjector(ClusterWorld world, SeededRandomness random) {
        this.world = world;
        this.random = random;
        world.controller.observe(this::ambush);
    }

    int crashes() {
        return crashes;
    }

    int reassignments() {
        return reassignments;
    }

    void onRegistered(int broker) {
        dead.remove(broker);
        withDataLoss.remove(broker);
    }

    /** Called when a process has crashed. Half of the time, the controller detects that by the closed connection. */
    void died(ClusterBroker broker, ClusterBroker.Incarnation incarnation) {
        dead.add(broker.id);
        crashes++;
        long epoch = incarnation.epoch();
        if (random.oneIn(2) && epoch >= 0)
            world.controller.shard().schedule(random.nextInt(LIFE_LINE_MS),
                    () -> world.controller.fence(broker.id, epoch));
    }

    void start(ClusterBroker broker) {
        world.network.rejoin(Set.of(broker.host));
        broker.start();
    }

    void next() {
        ClusterBroker victim = any();
        switch (random.nextInt(KINDS)) {
            case 0, 1 -> kill(victim, CrashKind.PROCESS);
            case 2 -> kill(victim, CrashKind.POWER);
            case 3 -> blackout();
            case 4 -> victim.pause();
            case 5 -> stop(victim);
            case 6 -> cut(victim.host, any().host);
            case 7 -> cut(victim.host, random.oneIn(2) ? world.controllerHost : world.clientHost);
            case 8 -> electPreferred();
            case 9 -> world.network.healAll();
            case 10 -> hunt();
            case 11 -> lostAnswers();
            case 12 -> deleteRecords(anyPartition());
            case 13, 14 -> reassign(anyPartition());
            case 15 -> cancel(anyPartition());
            case 16 -> world.network.breakConnections(_ -> random.oneIn(2));
            case 17 -> loseDisk(victim);
            case 18 -> world.network.setLatency(victim.host, any().host, LinkLatency.SLOW);
            default -> resume();
        }
    }

    /** Moves leaders, or disturbs the connections between brokers, while all of them keep their sessions. */
    void nextWithoutFailure() {
        switch (random.nextInt(5)) {
            case 0 -> electPreferred();
            case 1 -> world.network.breakConnections(_ -> random.oneIn(2));
            case 2 -> {
                cut(any().host, any().host);
                world.partitions.forEach(this::reassign);
                world.runFor(random.nextInt(MAX_SILENCE_MS));
                world.network.healAll();
            }
            default -> {
                world.partitions.forEach(this::reassign);
                world.runFor(random.nextInt(MAX_IDLE_PAUSE_MS));
                electPreferred();
            }
        }
    }

    private ClusterBroker any() {
        return world.broker(random.nextInt(world.seed.brokers()));
    }

    private SimulatedPartition anyPartition() {
        return world.partitions.get(random.nextInt(world.partitions.size()));
    }

    private @Nullable ClusterBroker leaderOf(SimulatedPartition partition) {
        int leader = partition.in(world.controller.image()).leader();
        return leader < 0 ? null : world.broker(leader);
    }

    private static void stop(ClusterBroker victim) {
        ClusterBroker.Incarnation incarnation = victim.incarnation();
        if (incarnation != null)
            incarnation.beginShutdown();
    }

    private void cut(SimulatedHost one, SimulatedHost other) {
        world.network.cut(one, other);
        if (random.oneIn(2))
            world.network.cut(other, one);
    }

    private void resume() {
        for (ClusterBroker broker : world.brokers()) {
            if (random.oneIn(3))
                continue;
            if (!broker.isUp())
                start(broker);
            else if (broker.isPaused())
                broker.resume();
        }
    }

    // ---- leaders that crash when metadata changes

    private void hunt() {
        huntUntilMs = world.nowMs() + 500 + random.nextInt(2_000);
        while (world.nowMs() < huntUntilMs) {
            world.runFor(1 + random.nextInt(60));
            if (random.oneIn(3))
                resume();
            ClusterBroker leader = leaderOf(anyPartition());
            if (random.oneIn(10) && leader != null)
                cut(leader.host, any().host);
            if (random.oneIn(6))
                world.network.healAll();
        }
    }

    private void ambush() {
        if (world.nowMs() >= huntUntilMs)
            return;
        SimulatedPartition partition = anyPartition();
        ClusterBroker leader = leaderOf(partition);
        if (leader == null || !random.oneIn(3))
            return;
        world.scheduler.shard("ambush").schedule(random.nextInt(40), () -> {
            if (!leader.isPaused())
                kill(leader, CrashKind.PROCESS);
        });
    }

    /**
     * Cuts the leader off from the controller's responses, but not from its own requests; then cuts it off from a
     * follower's, and crashes it.
     */
    private void lostAnswers() {
        ClusterBroker leader = leaderOf(anyPartition());
        if (leader == null)
            return;
        world.network.cut(world.controllerHost, leader.host);
        world.runFor(100 + random.nextInt(300));
        world.network.cut(leader.host, any().host);
        world.runFor(50 + random.nextInt(200));
        kill(leader, CrashKind.PROCESS);
        world.network.healAll();
    }

    // ---- operators

    /** Deletes the older half of the committed records, or all of them; consumers do not read them again. */
    private void deleteRecords(SimulatedPartition partition) {
        ClusterBroker leader = leaderOf(partition);
        ClusterBroker.Incarnation incarnation = leader == null || leader.isPaused() ? null
                : leader.incarnation();
        if (incarnation == null || !world.clients.losesRecords())
            return;
        ShardReplicas on = incarnation.replicas.of(partition.id().topicPartition());
        on.shard().execute(() -> {
            if (on.find(partition.id()) instanceof ShardReplicas.PartitionLookup.Hosted(var here))
                deleteRecords(partition, here);
        });
    }

    private void deleteRecords(SimulatedPartition partition, Partition leader) {
        long committed = leader.log().highWatermark();
        long below = random.oneIn(2) ? committed : committed / 2;
        partition.history().deleting(below);
        PartitionRegistration known = leader.registration();
        leader.deleteRecords(below, 200, (error, _) -> {
            if (error == Errors.NONE && known != null)
                partition.history().deleted(known.leaderEpoch(), below);
        });
    }

    private void electPreferred() {
        world.controller.decide(new ElectLeaders(), new ElectLeadersRequestData()
                .setElectionType(ElectionType.PREFERRED.value).setTopicPartitions(null));
    }

    /** Assigns other replicas, or the same in another order; never fewer than {@code min.insync.replicas}. */
    private void reassign(SimulatedPartition partition) {
        List<Integer> all = new ArrayList<>(IntStream.range(0, world.seed.brokers()).boxed().toList());
        List<Integer> drawn = new ArrayList<>();
        int minimum = Math.max(2, world.seed.minInsync());
        int count = minimum + random.nextInt(all.size() - minimum + 1);
        while (drawn.size() < count)
            drawn.add(all.remove(/* index */ random.nextInt(all.size())));
        reassignments++;
        alter(partition, drawn);
    }

    private void cancel(SimulatedPartition partition) {
        alter(partition, null);
    }

    private void alter(SimulatedPartition partition, @Nullable List<Integer> replicas) {
        world.controller.decide(new AlterPartitionReassignments(),
                new AlterPartitionReassignmentsRequestData().setTopics(List.of(
                        new ReassignableTopic().setName(partition.id().topic())
                                .setPartitions(List.of(new ReassignablePartition()
                                        .setPartitionIndex(partition.id().partition())
                                        .setReplicas(replicas))))));
    }

    // ---- crashes

    /**
     * Returns whether the design guarantees that no data is lost if these brokers crash. All processes may crash at
     * once, or, if everything is flushed, all machines. Otherwise, as soon as one restarts with less data than it
     * had, at most {@code min.insync.replicas - 1} may be down or not registered again, and each partition needs a
     * running replica with all committed records.
     */
    private boolean mayCrash(Set<Integer> victims, boolean lose) {
        if (!lose && withDataLoss.isEmpty())
            return true;
        Set<Integer> all = new HashSet<>(dead);
        all.addAll(victims);
        return all.size() < world.seed.minInsync() && world.partitions.stream().allMatch(
                each -> IntStream.of(complete(each).toArray()).anyMatch(id -> !all.contains(id)));
    }

    /** Returns the brokers that certainly have every committed record. */
    private BrokerIds complete(SimulatedPartition partition) {
        PartitionImage image = partition.in(world.controller.image());
        BrokerIds both = image.isr();
        for (int id : image.eligibleLeaderReplicas().toArray())
            both = both.plus(id);
        return both.isEmpty() && image.lastKnownLeader() >= 0 ? BrokerIds.of(image.lastKnownLeader()) : both;
    }

    /** Returns whether the design guarantees that no data is lost if a broker's process crashes now. */
    boolean mayCrash(ClusterBroker victim) {
        return victim.isUp() && mayCrash(Set.of(victim.id), false);
    }

    private void kill(ClusterBroker victim, CrashKind kind) {
        boolean losesData = kind == CrashKind.POWER && !world.seed.flushAll();
        if (!victim.isUp() || !mayCrash(Set.of(victim.id), losesData))
            return;
        dead.add(victim.id);
        if (losesData)
            withDataLoss.add(victim.id);
        if (kind == CrashKind.POWER && random.oneIn(2))
            world.network.isolate(Set.of(victim.host));
        victim.crash(kind, random.oneIn(2));
    }

    private void loseDisk(ClusterBroker victim) {
        if (!victim.isUp() || !random.oneIn(2) || !mayCrash(Set.of(victim.id), true))
            return;
        dead.add(victim.id);
        withDataLoss.add(victim.id);
        victim.loseDisk();
    }

    /** Crashes all brokers at once: their processes, or the machines if the cluster survives that. */
    private void blackout() {
        CrashKind kind = world.seed.flushAll() ? CrashKind.POWER : CrashKind.PROCESS;
        Set<Integer> all = new HashSet<>();
        world.brokers().forEach(each -> all.add(each.id));
        if (!random.oneIn(3) || !mayCrash(all, false))
            return;
        world.brokers().forEach(each -> kill(each, kind));
    }

    /** Fails the power of all machines, one of which has just synced its disk. They return in any order. */
    void failPowerOfAll() {
        any().syncDisk();
        List<ClusterBroker> down = new ArrayList<>(world.brokers());
        down.forEach(each -> each.crash(CrashKind.POWER, false));
        while (!down.isEmpty()) {
            world.runFor(random.nextInt(MAX_BOOT_MS));
            start(down.remove(/* index */ random.nextInt(down.size())));
        }
    }

    /** Fails the power of all machines, and starts all but one of them. */
    void failPowerOfAllAndStartAllButOne() {
        List<ClusterBroker> down = new ArrayList<>(world.brokers());
        down.forEach(each -> each.crash(CrashKind.POWER, false));
        while (down.size() > 1) {
            world.runFor(random.nextInt(MAX_BOOT_MS));
            start(down.remove(/* index */ random.nextInt(down.size())));
        }
    }

    /**
     * Fails the power of all machines, and restores one volume from a snapshot that is up to a few seconds old. They
     * return in any order, and half of the time one of the intact ones stays down.
     *
     * @return the broker whose volume was restored
     */
    ClusterBroker failPowerOfAllAndRestoreOne() {
        ClusterBroker restored = any();
        Runnable restore = restored.takeSnapshot();
        world.runFor(random.nextInt(MAX_SNAPSHOT_AGE_MS));
        List<ClusterBroker> down = new ArrayList<>(world.brokers());
        down.forEach(each -> each.crash(CrashKind.POWER, false));
        restore.run();
        if (random.oneIn(2))
            down.remove(world.broker((restored.id + 1) % down.size()));
        while (!down.isEmpty()) {
            world.runFor(random.nextInt(MAX_BOOT_MS));
            start(down.remove(/* index */ random.nextInt(down.size())));
        }
        return restored;
    }

    // ---- the end

    /**
     * Restarts brokers and deletes records while nobody writes. Afterwards all replicas must get in sync without new
     * records, which would hide that a follower does not report something.
     */
    void disturbIdle() {
        for (int i = 1 + random.nextInt(MAX_IDLE_ROUNDS); i > 0; i--) {
            kill(any(), CrashKind.PROCESS);
            world.runFor(random.nextInt(MAX_IDLE_PAUSE_MS));
            world.partitions.forEach(this::deleteRecords);
            world.runFor(random.nextInt(MAX_IDLE_PAUSE_MS));
            resume();
        }
        end();
    }

    /** Ends all faults, and restarts the brokers. */
    void end() {
        huntUntilMs = 0;
        world.network.healAll();
        world.network.setLatency(LinkLatency.SAME_ROOM);
        for (ClusterBroker broker : world.brokers()) {
            broker.resume();
            broker.healDisk();
            if (!broker.isUp())
                start(broker);
        }
    }
}
