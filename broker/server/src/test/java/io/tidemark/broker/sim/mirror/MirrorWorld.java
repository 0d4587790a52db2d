package io.tidemark.broker.sim.mirror;

import io.tidemark.broker.sim.ClusterBroker;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedNetwork;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;

/** Two clusters and their link, from one seed: a topic is mirrored and promoted, and sometimes moves back. */
final class MirrorWorld {
    private static final Uuid FIRST_TOPIC = new Uuid(7, 7);

    /** Above the values that markers appear to have. */
    private static final int FIRST_VALUE = 1_000;

    /** Enough for several connections that time out. */
    private static final int CONVERGE_MS = 100_000;
    private static final int MAX_FAULT_PAUSE_MS = 300;
    private static final int STALE_MS = 10_000;
    private static final int LAST_WRITES_MS = 2_000;

    final MirrorSeed seed;
    final SimulatedScheduler scheduler;
    final SeededRandomness random;
    final SimulatedNetwork link;
    final SimulatedShard clients;
    final MirrorFaults faults;

    private final Map<Situation, Long> counts = new EnumMap<>(Situation.class);
    private final List<BatchLedger> ledgers;
    private final MirrorSite first;
    private final MirrorSite second;
    private MirrorOperator mirror;
    private int values = FIRST_VALUE;

    MirrorWorld(long number) {
        seed = MirrorSeed.of(number);
        scheduler = new SimulatedScheduler(number);
        random = new SeededRandomness(number).fork("two clusters");
        link = new SimulatedNetwork(scheduler, random);
        clients = scheduler.shard("clients");
        faults = new MirrorFaults(this);
        ledgers = Stream.generate(BatchLedger::new).limit(seed.partitions()).toList();
        first = new MirrorSite(this, "a", seed.cluster(true));
        second = new MirrorSite(this, "b", seed.cluster(false));
        mirror = new MirrorOperator(this, first, second);
    }

    /** Runs the seed, and returns how often each situation has occurred. */
    Map<Situation, Long> run() {
        begin();
        copyAndPromote();
        if (!isRecreated() && random.oneIn(3)) {
            reverse();
            copyAndPromote();
        }
        finishWrites();
        first.cluster.faults.assertNothingBroken();
        second.cluster.faults.assertNothingBroken();
        counts.put(Situation.CRASH, (long) first.cluster.crashes() + second.cluster.crashes());
        return counts;
    }

    /** Promotes a copy whose leader is cut off. It stays read-only, and some requests still reach it. */
    void runWithStaleLeader() {
        begin();
        settle();
        int leader = second.metadata(0).leader();
        second.cluster.network.isolate(Set.of(second.cluster.broker(leader).host));
        await("the leader is replaced", () -> second.metadata(0).leader() != leader);
        await("the copy is promoted", mirror::promote);
        runFor(STALE_MS);
        finishWrites();
    }

    /** Deletes all records at the source once they are copied, and returns whether the copy has any left. */
    boolean outlivesItsSource(boolean isProtected) {
        begin();
        runFor(STALE_MS);
        settle();
        second.cluster.controller.commit(List.of(Events.config(ConfigResourceType.TOPIC, MirrorSite.TOPIC,
                Map.of("deletion.protection.enable", "" + isProtected))));
        runFor(STALE_MS);
        first.ifLeading(first.metadata(0).leader(), 0,
                leader -> leader.deleteRecords(leader.log().highWatermark(), STALE_MS, (_, _) -> {}));
        runFor(STALE_MS);
        PartitionLog copy = Objects.requireNonNull(second.leaderLog(0));
        return copy.logStartOffset() < copy.logEndOffset();
    }

    /** Pauses the mirror of a compacted topic until the source's last tombstones have expired, and compares both sides. */
    Map<Situation, Long> runWithExpiredTombstones() {
        begin();
        runFor(LAST_WRITES_MS);
        mirror.setPaused(true);
        runFor(LAST_WRITES_MS);
        mirror.source.stop();
        faults.outlastTombstones(mirror);
        settle();
        return counts;
    }

    private void begin() {
        first.cluster.brokers().forEach(ClusterBroker::start);
        second.cluster.brokers().forEach(ClusterBroker::start);
        await("the source runs", first.cluster::allTakePart);
        first.createTopic(FIRST_TOPIC);
        first.begin(first.cluster);
        runFor(random.nextInt(1_000));
        faults.deleteRecords(first);
        await("the other cluster runs", second.cluster::allTakePart);
        mirror.create();
    }

    private void copyAndPromote() {
        if (!isReversed() && random.oneIn(10))
            recreate();
        repeat(4 + random.nextInt(24), () -> faults.next(mirror));
        boolean isPlanned = !random.oneIn(3) && settle();
        if (!mirror.promote()) {
            endFaults();
            await("the truncation has ended", mirror::promote);
        }
        count(isPlanned ? Situation.PROMOTION : Situation.FAILOVER);
        repeat(2 + random.nextInt(5), mirror.copy.cluster::injectFault);
        mirror.source.stop();
    }

    private void recreate() {
        repeat(random.nextInt(6), () -> faults.next(mirror));
        first.cluster.endFaults();
        await("the source runs", first.cluster::allTakePart);
        faults.recreate(mirror);
    }

    /** Stops the source's writers and all faults, and returns whether the whole topic has caught up then. */
    private boolean settle() {
        mirror.source.stop();
        endFaults();
        await("each copy has caught up, or has halted with a cause", () -> {
            mirror.resume();
            return mirror.isSettled() && first.cluster.hasConverged() && second.cluster.hasConverged();
        });
        return mirror.compare();
    }

    private void finishWrites() {
        MirrorSite promoted = mirror.copy;
        endFaults();
        promoted.finish();
        await("all writes are replicated",
                () -> promoted.isIdle(promoted.cluster) && promoted.cluster.hasConverged());
        mirror.invariants.forEach(CopyInvariants::checkReplicas);
    }

    private void reverse() {
        first.configure(false);
        endFaults();
        runFor(MAX_FAULT_PAUSE_MS);
        await("the former source is in sync", first.cluster::hasConverged);
        mirror = new MirrorOperator(this, second, first);
        // The command names the era. Even seeds leave it to the leaders, as when a source is itself a copy.
        mirror.reverse(seed.number() % 2 == 0 ? 0 : second.era() + 1);
        await("the copy is in a later era", () -> first.era() > second.era());
    }

    private void repeat(int times, Runnable fault) {
        for (int i = 0; i < times; i++) {
            fault.run();
            runFor(1 + random.nextInt(MAX_FAULT_PAUSE_MS));
        }
    }

    private void endFaults() {
        link.healAll();
        first.cluster.endFaults();
        second.cluster.endFaults();
    }

    /** Brokers that were still shutting down when the faults ended are started meanwhile. */
    void await(String what, BooleanSupplier condition) {
        long untilMs = nowMs() + CONVERGE_MS;
        while (!condition.getAsBoolean()) {
            if (nowMs() > untilMs)
                throw new AssertionError("Timed out waiting until " + what + ": " + seed + " " + mirror);
            runFor(50);
            first.cluster.startStopped();
            second.cluster.startStopped();
        }
    }

    // ---- for the parts

    void runFor(long ms) {
        first.cluster.runFor(ms);
    }

    void check() {
        mirror.invariants.forEach(CopyInvariants::check);
    }

    void served(MirrorSite site, FetchResponseData.PartitionData response) {
        if (site.equals(mirror.source))
            mirror.invariants.get(response.partitionIndex()).served(response);
    }

    boolean isRecreated() {
        return !first.topicId().equals(FIRST_TOPIC);
    }

    boolean isReversed() {
        return mirror.copy.equals(first);
    }

    /** Returns whether the copy may have committed records that its source lacks. */
    boolean mayDiverge() {
        return seed.isUnclean() || isReversed();
    }

    BatchLedger ledger(int partition) {
        return ledgers.get(partition);
    }

    long nowMs() {
        return scheduler.clock().elapsedMs();
    }

    int nextValue() {
        return values++;
    }

    void count(Situation situation) {
        counts.merge(situation, 1L, Long::sum);
    }
}
