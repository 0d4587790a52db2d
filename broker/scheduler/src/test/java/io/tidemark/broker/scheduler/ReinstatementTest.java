package io.tidemark.broker.scheduler;

import static io.tidemark.broker.scheduler.Schedules.to;
import static io.tidemark.broker.scheduler.Schedules.tombstone;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.api.TestRequests;
import io.tidemark.broker.scheduler.DeliveryPlan.PlannedRecord;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.port.Shard;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log begins with the schedule "id" and its claim, and a target has refused it. */
class ReinstatementTest {
    private static final long CLAIMANT = 7;

    private final SchedulerFeature feature = new SchedulerFeature(MemoryBudget.unlimited(), _ -> _ -> true);
    private final TestBroker broker;
    private final TopicIdPartition timers;
    private final PlannedRecord refused;

    ReinstatementTest(@TempDir Path root) throws Exception {
        broker = new TestBroker(root, feature);
        timers = new TopicIdPartition(
                broker.topic("timers", 1, Map.of("scheduler.enable", "true", "cleanup.policy", "compact")), 0,
                "timers");
        broker.topic("orders", 1);
        write(to("orders", "id"));
        PendingSchedule taken = resultOf(onShard((parts, done) -> parts.replay().whenReplayed(1, () -> done
                .accept(parts.index().take(parts.index().waiting(), Long.MAX_VALUE - 1, 1, Set.of())
                        .getFirst()))));
        broker.sendAndReceive(ApiKeys.PRODUCE, TestRequests.BY_ID_VERSION, TestRequests
                .produce(-1, TestRequests.to("timers", timers.topicId(), TestRequests.part(0, MemoryRecords
                        .withTransactionalRecords(Compression.NONE, CLAIMANT, (short) 0, 0,
                                tombstone("id", "")))))
                .setTransactionalId("claims"));
        assertThat(resultOf(
                this.<Boolean>onShard((parts, done) -> parts.replay().whenReplayed(2, 20_000, done))))
                .isTrue();
        Schedule content = Schedule
                .of(Schedules.stored("scheduler-epoch=99999999999 scheduler-target-topic=orders"));
        refused = new PlannedRecord(taken, content, content.toClaim(0), content.toDelivery("timers", 0));
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private void write(SimpleRecord record) throws Exception {
        assertThat(TestRequests.write(broker, TestRequests.BY_ID_VERSION, "timers", timers.topicId(), 0,
                MemoryRecords.withRecords(Compression.NONE, record)).errorCode()).isZero();
    }

    private <T> CompletableFuture<T> onShard(BiConsumer<SchedulerParts, Consumer<T>> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Shard shard = broker.host.of(timers.topicPartition()).shard();
        shard.execute(
                () -> task.accept(Objects.requireNonNull(feature.schedulers().find(shard, timers)).parts(),
                        result::complete));
        return result;
    }

    private static <T> T resultOf(CompletableFuture<T> future) throws Exception {
        return future.get(1, TimeUnit.MINUTES);
    }

    private CompletableFuture<Optional<Map<PendingSchedule, PendingSchedule>>> reinstate() {
        return onShard((parts, done) -> new Reinstatement(parts, CLAIMANT, List.of(refused), done).begin());
    }

    @Test
    void aRefusedScheduleIsPendingAgainBehindItsClaim() throws Exception {
        assertThat(resultOf(reinstate()).orElseThrow()).hasEntrySatisfying(refused.schedule(),
                copy -> assertThat(copy.offset).isEqualTo(2));
    }

    @Test
    void aCancellationThatIsNotReplayedYetIsNotOverridden() throws Exception {
        Schedules.appendWithoutReplay(broker, timers.topicId(), tombstone("id", ""));

        var copies = reinstate();
        assertThat(broker.endOf("timers", 0)).isEqualTo(3);
        broker.unblockIo();

        assertThat(resultOf(copies)).contains(Map.of());
        assertThat(broker.endOf("timers", 0)).isEqualTo(3);
    }
}
