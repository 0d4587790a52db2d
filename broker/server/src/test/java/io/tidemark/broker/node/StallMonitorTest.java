package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.cluster.LogLevels;
import io.tidemark.broker.authentication.NodeAuthentication;
import io.tidemark.broker.net.ClientNetwork;
import io.tidemark.broker.net.affinity.ConnectionHosts;
import io.tidemark.broker.net.security.ConnectionSecurity;
import io.tidemark.broker.net.security.RefusalLog;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.PendingOpenings;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.disk.DirectoryWrites;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.task.StopRequest;
import io.tidemark.common.tls.NodeTls;
import io.tidemark.controller.call.StallReport;
import io.tidemark.controller.call.StalledTopic;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedScheduler;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class StallMonitorTest {
    private static final int SELF = 1;
    private static final int OTHER = 2;
    private static final long EPOCH = 5;

    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final ShardGroup shards = ShardGroup.start(1, faults);
    private final SimulatedClock clock = new SimulatedClock();
    private final StuckShardDetector detector = new StuckShardDetector(shards.all(), clock, _ -> 0);
    private final NodeConfig config = NodeConfigs.of("process.roles=broker", "node.id=" + SELF,
            "listeners=PLAINTEXT://broker:9092", "controller.quorum.voters=9@controller:9093",
            "controller.listener.names=CONTROLLER");
    private final MetadataCache images = new MetadataCache(config, null);
    private final ConnectionHosts hosts = new ConnectionHosts(shards);
    private final Shard idleTimers = new SimulatedScheduler(1).process("broker").shard("metadata");
    private final PendingOpenings openings = new PendingOpenings(clock);
    private final Semaphore mayContinue = new Semaphore(0);
    private LogStore store;
    private StallMonitor monitor;

    @BeforeEach
    void blockTheShardOfAServingBroker() throws Exception {
        Disk disk = new SimulatedDisk(1);
        store = EmptyLogStores.open(disk, clock, Path.of("/data"));
        monitor = new StallMonitor(
                new NodeEnvironment(disk, clock, new SeededRandomness(1), faults, LogLevels.NONE, "1.0",
                        new StopRequest()),
                detector, store, openings, images,
                new ClientNetwork(config, hosts, clock,
                        new ConnectionSecurity(NodeTls.load(config),
                                NodeAuthentication.load(config, () -> images.get().access(), clock),
                                Runnable::run, new RefusalLog(idleTimers, clock)),
                        MemoryBudget.unlimited()));
        apply(Events.registered(SELF, EPOCH));
        apply(Events.unfenced(SELF, EPOCH));
        Semaphore blocked = new Semaphore(0);
        shards.shard(0).execute(() -> {
            blocked.release();
            mayContinue.acquireUninterruptibly();
        });
        blocked.acquire();
    }

    @AfterEach
    void close() throws InterruptedException {
        mayContinue.release();
        assertThat(shards.close(10_000)).isTrue();
    }

    @Test
    void aStuckBrokerKeepsReportingWhileItIsUnfenced() {
        assertThat(reportedStuckMs()).isZero();
        clock.advanceMs(20_000);
        assertThat(reportedStuckMs()).isEqualTo(20_000);
        assertThat(images.stuckMs()).isEqualTo(20_000);
    }

    @Test
    void aFencedBrokerSendsNoHeartbeatUntilItsShardsHaveSeenTheFencing() throws InterruptedException {
        apply(Events.fenced(SELF, EPOCH));
        assertThat(monitor.report()).isNull();

        continueAndDrain();
        assertThat(reportedStuckMs()).isZero();
    }

    @Test
    void connectionsAvoidTheShardsWithoutAnyHeartbeatAndRequestsOnlyAfterAReplacement()
            throws InterruptedException {
        monitor.watchShards(idleTimers);
        assertThat(hosts.isAnyShardStuck()).isFalse();
        clock.advanceMs(2_000);
        monitor.watchShards(idleTimers);
        assertThat(hosts.isAnyShardStuck()).isTrue();
        assertThat(images.isReplacedWhileStuck()).isFalse();

        apply(Events.fenced(SELF, EPOCH));
        monitor.watchShards(idleTimers);
        assertThat(images.isReplacedWhileStuck()).isTrue();

        continueAndDrain();
        monitor.watchShards(idleTimers);
        assertThat(hosts.isAnyShardStuck()).isFalse();
        assertThat(images.isReplacedWhileStuck()).isFalse();
    }

    @Test
    void leadersAreReportedWhileNoLogGetsOpened() throws InterruptedException {
        continueAndDrain();
        Uuid id = new Uuid(1, 1);
        apply(Events.registered(OTHER, EPOCH + 1));
        apply(Events.unfenced(OTHER, EPOCH + 1));
        apply(Events.topic(id, "t"));
        for (int i = 0; i < 3; i++) {
            apply(Events.created(
                    i < 2 ? Events.partition(id, i, SELF, OTHER) : Events.partition(id, i, OTHER, SELF)));
            openings.begin(new TopicPartition("t", i));
        }
        clock.advanceMs(StallMonitor.MIN_OPENING_STALL_MS);
        openings.end(new TopicPartition("t", 0));
        assertThat(reportAfter(StallMonitor.MIN_OPENING_STALL_MS - 1).getDiskStalledMs()).isZero();

        StallReport report = reportAfter(1);
        assertThat(report.getDiskStalledMs()).isEqualTo(StallMonitor.MIN_OPENING_STALL_MS);
        assertThat(report.getTopicsList())
                .containsExactly(StalledTopic.newBuilder().setName("t").addPartitions(1).build());
    }

    @Test
    void everyStallIsReportedWithItsOwnTimeAndLeaders() throws InterruptedException {
        continueAndDrain();
        Uuid id = new Uuid(1, 1);
        apply(Events.registered(OTHER, EPOCH + 1));
        apply(Events.unfenced(OTHER, EPOCH + 1));
        apply(Events.topic(id, "t"));
        for (int i = 0; i < 2; i++)
            apply(Events.created(Events.partition(id, i, SELF, OTHER)));
        store.create(new TopicPartition("t", 0), id);
        store.directories().getFirst().paceBy(new DirectoryWrites() {
            @Override
            public long stalledMs() {
                return 2_000;
            }
        });
        openings.begin(new TopicPartition("t", 1));

        StallReport report = reportAfter(10_000);
        assertThat(report.getDiskStalledMs()).isEqualTo(10_000);
        assertThat(report.getTopics(0).getPartitionsList()).containsExactly(1);
        assertThat(report.getOtherDirectoriesList()).singleElement().satisfies(other -> {
            assertThat(other.getStalledMs()).isEqualTo(2_000);
            assertThat(other.getTopics(0).getPartitionsList()).containsExactly(0);
        });
    }

    private StallReport reportAfter(long ms) throws InterruptedException {
        continueAndDrain();
        clock.advanceMs(ms);
        return Objects.requireNonNull(monitor.report());
    }

    private void continueAndDrain() throws InterruptedException {
        Semaphore drained = new Semaphore(0);
        detector.whenDrained(drained::release);
        mayContinue.release();
        drained.acquire();
    }

    private long reportedStuckMs() {
        return Objects.requireNonNull(monitor.report()).getStuckMs();
    }

    private void apply(MetadataRecord event) {
        ClusterDelta delta = images.get().replay(List.of(event), images.get().endOffset() + 1);
        images.set(delta.after());
        monitor.onDelta(delta);
    }
}
