package io.tidemark.controller.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.peer.Allowance;
import io.tidemark.controller.active.ControllerFixture;
import io.tidemark.controller.active.ControllerLimits;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.sim.SimulatedScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** An active controller, a quorum that commits within two milliseconds, and brokers. */
final class LifecycleFixture {
    static final int SESSION_MS = 1_500;
    static final Uuid TOPIC = new Uuid(8, 15);
    private static final long COMMIT_MS = 2;

    private final ControllerFixture controllers;
    private final ScriptedPorts ports;
    int congestionMs;
    boolean hasLostMajority;
    int leadershipDoubtMs;
    private int formerController = -1;
    private long formerHeardNanos;
    private final BrokerLifecycle lifecycle;
    private int term;

    LifecycleFixture(String... settings) {
        controllers = new ControllerFixture(ControllerLimits.DEFAULT, settings);
        ports = new ScriptedPorts(controllers.shard);
        lifecycle = new BrokerLifecycle(controllers.shard,
                controllers.scheduler.clock(), controllers.config, controllers.controller, ports,
                node -> node == formerController ? OptionalLong.of(formerHeardNanos) : OptionalLong.empty(),
                new Allowance(controllers.scheduler.clock(), () -> congestionMs), () -> hasLostMajority,
                () -> leadershipDoubtMs);
        controllers.shard.run(() -> controllers.controller.addActivationListener(lifecycle));
        controllers.quorum.commitsAfterMs(COMMIT_MS);
        lead();
    }

    /** Begins another term on the same controller, which has as little state about brokers as another one would. */
    void lead() {
        leadAfter(Integer.MAX_VALUE);
    }

    /** As {@link #lead}; the previous controller was on that node, and had its last contact that long ago. */
    void leadAfterSilenceOf(int node, long silentMs) {
        formerController = node;
        formerHeardNanos = controllers.scheduler.clock().monotonicNanos()
                - TimeUnit.MILLISECONDS.toNanos(silentMs);
        lead();
    }

    /** As {@link #lead}, with that many of the batches in flight committed, and the others lost. */
    void leadAfter(int committed) {
        term++;
        controllers.quorum.termEnds(committed);
        controllers.quorum.leaderStarts(term);
        runForMs(2 * COMMIT_MS);
        assertThat(controllers.isActive()).isTrue();
    }

    ControllerFixture controllers() {
        return controllers;
    }

    SimulatedScheduler scheduler() {
        return controllers.scheduler;
    }

    BrokerLifecycle lifecycle() {
        return lifecycle;
    }

    ScriptedPorts ports() {
        return ports;
    }

    String clusterId() {
        return ControllerFixture.CLUSTER_ID;
    }

    long endOffset() {
        return controllers.quorum.image().endOffset();
    }

    void onController(long afterMs, Runnable task) {
        controllers.shard.schedule(afterMs, task);
    }

    void runForMs(long ms) {
        controllers.runForMs(ms);
    }

    /** Starts a process and waits until it is unfenced. */
    HeartbeatingBroker unfenced(int id) {
        HeartbeatingBroker broker = new HeartbeatingBroker(this, id, 1).start();
        runForMs(2L * HeartbeatingBroker.HEARTBEAT_MS);
        assertThat(isFenced(id)).isFalse();
        return broker;
    }

    /** Creates a topic whose partitions have these replicas, all in sync, the first one leading. */
    void topic(int[]... partitions) {
        List<MetadataRecord> records = new ArrayList<>();
        records.add(Events.topic(TOPIC, "orders"));
        for (int i = 0; i < partitions.length; i++)
            records.add(Events.created(Events.partition(TOPIC, i, partitions[i])));
        write(records);
    }

    void write(List<MetadataRecord> records) {
        controllers.submit((_, _) -> new ControllerResult<>(records, "written"));
        runForMs(2 * COMMIT_MS);
    }

    /** Changes the ISR of the first partition, as its leader would. */
    void isr(int... members) {
        write(List.of(new PartitionChangeBuilder(TOPIC, 0, partition(0)).isr(BrokerIds.of(members)).toRecord()
                .orElseThrow()));
    }

    /** Removes a partition's leader, as an unfinished sweep does. */
    void leaderless(int index) {
        PartitionImage partition = partition(index);
        write(List.of(new PartitionChangeBuilder(TOPIC, index, partition).leader(PartitionImage.NO_LEADER)
                .lastKnownLeader(partition.leader()).toRecord().orElseThrow()));
    }

    PartitionImage partition(int index) {
        PartitionImage partition = controllers.committed().topics().partition(TOPIC, index);
        if (partition == null)
            throw new AssertionError("no partition " + index);
        return partition;
    }

    @Nullable
    BrokerImage find(int id) {
        return controllers.committed().brokers().broker(id);
    }

    BrokerImage broker(int id) {
        BrokerImage broker = find(id);
        if (broker == null)
            throw new AssertionError("no broker " + id);
        return broker;
    }

    boolean isFenced(int id) {
        return broker(id).isFenced();
    }

    /** Runs until the broker is fenced, and returns how long that took. */
    long msUntilFenced(int id) {
        long beganMs = scheduler().clock().elapsedMs();
        scheduler().runUntil("broker " + id + " is fenced", () -> isFenced(id), 10_000, 1_000_000);
        return scheduler().clock().elapsedMs() - beganMs;
    }
}
