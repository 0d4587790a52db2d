package io.tidemark.broker.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.controller.call.BalanceCopy;
import io.tidemark.controller.call.BalanceDirective;
import io.tidemark.controller.call.LoadReport;
import io.tidemark.controller.call.ReplicaLoads;
import io.tidemark.replication.throttle.BalanceThrottle;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LoadReporterTest {
    private static final int SELF = 3;
    private static final Uuid TOPIC = new Uuid(8, 15);
    private static final TopicIdPartition COPY = new TopicIdPartition(TOPIC, 0, "orders");
    private static final long RATE = 1_000;
    private static final int SCAN_MS = 50;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("broker");
    private final BalanceThrottle limit = new BalanceThrottle(scheduler.clock(), 11, 1_000);
    private final List<Long> scans = new ArrayList<>();

    /** Partition 0 is being copied to this broker, as far as the controllers know. */
    private ClusterImage image = ClusterImage.EMPTY.replay(Events.registered(1, 10))
            .replay(Events.unfenced(1, 10)).replay(Events.topic(TOPIC, "orders"))
            .replay(Events.created(Events.partition(TOPIC, 0, 1)));
    private final LoadReporter reporter = new LoadReporter(shard, scheduler.clock(),
            NodeConfigs.of("node.id=" + SELF, "offsets.topic.replication.factor=1"), () -> image, limit,
            task -> shard.schedule(SCAN_MS, task), new ShardDelays(shard, scheduler.clock(), List.of()),
            windowMs -> {
                scans.add(windowMs);
                return Optional.of(ReplicaLoads.newBuilder().setWindowMs(windowMs).build());
            });

    private void tell(BalanceDirective.Builder directive) {
        shard.run(() -> reporter.onDirective(directive.setStatus("busy").build()));
    }

    private static BalanceDirective.Builder copyTo(int broker) {
        return BalanceDirective.newBuilder().setCopyBytesPerSecond(RATE)
                .addCopies(BalanceCopy.newBuilder().setTopicIdHigh(TOPIC.getMostSignificantBits())
                        .setTopicIdLow(TOPIC.getLeastSignificantBits()).addAdded(broker));
    }

    private @Nullable LoadReport report() {
        return shard.call(reporter::report);
    }

    private boolean isLimited() {
        limit.record(COPY, 100 * RATE);
        return limit.waitMs(COPY) > 0;
    }

    private void passMs(long ms) {
        scheduler.runForMs(ms, 1_000_000);
    }

    @Test
    void nothingIsReportedUntilAControllerAsks() {
        passMs(60_000);
        assertThat(report()).isNull();
        assertThat(reporter.reportsSoon()).isFalse();
        assertThat(reporter.status()).isEmpty();
    }

    @Test
    void partitionsAreReportedUntilTheControllerHasThem() {
        passMs(10_000);
        tell(BalanceDirective.newBuilder().setWantsReplicas(true));
        assertThat(reporter.reportsSoon()).isTrue();
        assertThat(Objects.requireNonNull(report()).hasReplicas()).isFalse();
        passMs(100);
        assertThat(Objects.requireNonNull(report()).getReplicas().getWindowMs()).isEqualTo(10_000);
        tell(BalanceDirective.newBuilder().setWantsReplicas(true));
        assertThat(Objects.requireNonNull(report()).hasReplicas()).as("the response was lost").isTrue();
        tell(BalanceDirective.newBuilder());
        assertThat(Objects.requireNonNull(report()).hasReplicas()).isFalse();
        assertThat(scans).hasSize(1);
    }

    @Test
    void copiesToThisBrokerAreLimited() {
        assertThat(isLimited()).isFalse();
        tell(copyTo(SELF));
        assertThat(isLimited()).isTrue();
        assertThat(Objects.requireNonNull(report()).getCopiesList()).as("a new controller learns of them")
                .hasSize(1);
    }

    @Test
    void replicaThatIsHereAlreadyIsNotLimited() {
        tell(copyTo(4));
        assertThat(isLimited()).isFalse();
    }

    @Test
    void copyIsLimitedNoLongerOnceItIsInSync() {
        tell(copyTo(SELF));
        ClusterImage before = image;
        PartitionImage partition = Objects.requireNonNull(image.topics().partition(TOPIC, 0));
        image = image
                .replay(new PartitionChangeBuilder(TOPIC, 0, partition).replicas(BrokerIds.of(1, SELF))
                        .isr(BrokerIds.of(1, SELF)).toRecord().orElseThrow());
        shard.run(() -> reporter.onDelta(ClusterDelta.between(before, image)));
        assertThat(isLimited()).as("writers wait for it now").isFalse();
    }

    @Test
    void limitLapsesWithoutAnActiveControllerThatBalances() {
        tell(copyTo(SELF));
        passMs(LoadReporter.LAPSE_MS - 1_000);
        assertThat(isLimited()).isTrue();
        passMs(2_000);
        assertThat(isLimited()).isFalse();
        assertThat(report()).isNull();
    }

    @Test
    void emptyDirectiveEndsTheReports() {
        tell(copyTo(SELF));
        shard.run(() -> reporter.onDirective(BalanceDirective.getDefaultInstance()));
        assertThat(isLimited()).isFalse();
        assertThat(report()).isNull();
        assertThat(reporter.status()).isEmpty();
    }

    @Test
    void reportNamesTheInternalTopicsWhoseFactorIsNotSet() {
        tell(copyTo(SELF));
        assertThat(Objects.requireNonNull(reporter.report()).getDefaultFactorTopicsList())
                .containsExactly("__share_group_state", "__transaction_state");
    }
}
