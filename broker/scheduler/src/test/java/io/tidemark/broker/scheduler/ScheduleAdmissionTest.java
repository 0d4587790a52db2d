package io.tidemark.broker.scheduler;

import static io.tidemark.broker.scheduler.Schedules.to;
import static io.tidemark.broker.scheduler.Schedules.tombstone;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.api.TestRequests;
import io.tidemark.broker.produce.SchemaValidation;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.system.SystemClock;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Writes schedules to a broker whose clients may write to all topics but those with the prefix {@link #closed}. */
class ScheduleAdmissionTest {
    private static final int BUDGET_SCHEDULES = 20_000;
    private static final Map<String, String> SCHEDULER = Map.of("scheduler.enable", "true", "cleanup.policy",
            "compact");

    private final MemoryBudget budget = new MemoryBudget(BUDGET_SCHEDULES * ScheduleIndex.SCHEDULE_BYTES);
    private final TestBroker broker;
    private final Uuid timers;
    private volatile String closed = "secret";

    ScheduleAdmissionTest(@TempDir Path root) throws Exception {
        broker = new TestBroker(root, new SchedulerFeature(budget, _ -> topic -> !topic.startsWith(closed)),
                "authorizer.class.name=" + SecurityKeys.STANDARD_AUTHORIZER);
        timers = broker.topic("timers", 1, SCHEDULER);
        broker.topic("orders", 2, Map.of("max.message.bytes", "1000", "cleanup.policy", "compact"));
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private PartitionProduceResponse write(SimpleRecord... records) throws Exception {
        return TestRequests.write(broker, TestRequests.BY_ID_VERSION, "timers", timers, 0,
                MemoryRecords.withRecords(Compression.zstd().build(), records));
    }

    private void assertRefused(Errors error, String cause, SimpleRecord... records) throws Exception {
        long end = broker.endOf("timers", 0);
        PartitionProduceResponse response = write(records);

        assertThat(TestRequests.error(response)).isEqualTo(error);
        assertThat(response.errorMessage()).contains(cause);
        assertThat(broker.endOf("timers", 0)).isEqualTo(end);
    }

    private static SimpleRecord[] many(int count, IntFunction<SimpleRecord> record) {
        return IntStream.range(0, count).mapToObj(record).toArray(SimpleRecord[]::new);
    }

    @Test
    void whatTheTargetWouldRefuseIsRefusedAtTheWrite() throws Exception {
        broker.topic("_schemas", 1);
        assertRefused(Errors.INVALID_RECORD, "no partition 2",
                to("orders", "a", 1, "scheduler-target-partition=2"));
        assertRefused(Errors.INVALID_RECORD, "needs a key", to("orders", "a", 1, "scheduler-target-key"));
        assertRefused(Errors.INVALID_RECORD, "max.message.bytes", to("orders", "a", 900, ""));
        assertRefused(Errors.INVALID_RECORD, "does not exist", to("missing", "a"));
        assertRefused(Errors.INVALID_RECORD, "scheduler.enable itself", to("timers", "a"));
        assertRefused(Errors.INVALID_RECORD, "internal", to("__consumer_offsets", "a"));
        assertRefused(Errors.INVALID_RECORD, "internal", to("_schemas", "a"));
        assertThat(TestRequests.error(write(to("orders", "a", 700, "scheduler-target-partition=1"))))
                .isEqualTo(Errors.NONE);
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void ordinaryTopicRefusesAScheduleUnlessItIsSetToStoreThem(CompressionType codec) throws Exception {
        Uuid misspelt = broker.topic("timer", 1);
        Uuid archive = broker.topic("archive", 1, Map.of("scheduler.enable", "false"));
        SimpleRecord similar = tombstone("a", "scheduler-target-topix=a b=scheduler-target-topic");
        Supplier<MemoryRecords> batch = () -> MemoryRecords.withRecords(Compression.of(codec).build(),
                similar,
                to("orders", "b"), similar);

        PartitionProduceResponse refusal = TestRequests.write(broker, TestRequests.BY_ID_VERSION, "timer",
                misspelt, 0, batch.get());
        TestRequests.write(broker, TestRequests.BY_ID_VERSION, "archive", archive, 0, batch.get());

        assertThat(TestRequests.error(refusal)).isEqualTo(Errors.INVALID_RECORD);
        assertThat(refusal.errorMessage()).contains("scheduler.enable=true");
        assertThat(refusal.recordErrors()).map(each -> each.batchIndex()).containsExactly(1);
        assertThat(broker.endOf("timer", 0)).isZero();
        assertThat(broker.endOf("archive", 0)).isEqualTo(3);
    }

    @Test
    void scheduleIsRefusedIfNoSegmentOfItsTargetHasRoomForIt() throws Exception {
        broker.topic("narrow", 1, Map.of("segment.bytes", "1048576", "max.message.bytes", "9000000"));
        assertRefused(Errors.INVALID_RECORD, "segment.bytes", to("narrow", "a", 2 << 20, ""));
    }

    @Test
    void scheduleIsRefusedIfItsTombstoneWouldBe() throws Exception {
        Uuid narrow = broker.topic("narrow", 1,
                Map.of("scheduler.enable", "true", "cleanup.policy", "compact", "max.message.bytes", "600"));

        assertThat(TestRequests.write(broker, TestRequests.BY_ID_VERSION, "narrow", narrow, 0,
                MemoryRecords.withRecords(Compression.gzip().build(),
                        to("orders", "k".repeat(900), 1, "scheduler-target-key=a")))
                .errorMessage()).contains("tombstone");
    }

    @Test
    void refusalNamesTheRecordsAtFault() throws Exception {
        assertThat(write(to("orders", "a"), tombstone("b", "scheduler-delay-ms=1"), tombstone("c", "trace=1"))
                .recordErrors()).singleElement().satisfies(each -> {
                    assertThat(each.batchIndex()).isOne();
                    assertThat(each.batchIndexErrorMessage()).contains("cancels the schedule");
                });
    }

    @Test
    void missingRightDoesNotTellWhetherTheTargetExists() throws Exception {
        broker.topic("secret", 1);
        assertRefused(Errors.TOPIC_AUTHORIZATION_FAILED, "secret", to("orders", "a"), to("secret", "b"));
        assertRefused(Errors.TOPIC_AUTHORIZATION_FAILED, "secret-missing", to("secret-missing", "b"));
    }

    @Test
    void replacingOrCancellingNeedsTheRightOnThePendingSchedulesTarget() throws Exception {
        broker.topic("billing", 1);
        write(to("billing", "theirs"), to("orders", "ours"));
        closed = "billing";

        for (SimpleRecord each : List.of(to("orders", "theirs"), tombstone("theirs", ""))) {
            assertRefused(Errors.TOPIC_AUTHORIZATION_FAILED, "for another topic", to("orders", "new"), each);
            assertThat(write(each).errorMessage()).doesNotContain("billing");
        }
        assertThat(TestRequests.error(write(tombstone("ours", ""), tombstone("unknown", ""))))
                .isEqualTo(Errors.NONE);
    }

    @Test
    void scheduleIsProtectedBeforeItIsReplayed() throws Exception {
        broker.topic("billing", 1);
        write(to("orders", "first"));
        Schedules.appendWithoutReplay(broker, timers, to("billing", "theirs"));
        closed = "billing";

        assertRefused(Errors.TOPIC_AUTHORIZATION_FAILED, "for another topic", tombstone("theirs", ""));
        broker.unblockIo();
    }

    @Test
    void scheduleOfAnOpenTransactionIsProtected() throws Exception {
        broker.topic("billing", 1);
        assertThat(writeInTransaction("application", 1, 0, to("billing", "theirs"))).isEqualTo(Errors.NONE);
        closed = "billing";

        assertRefused(Errors.TOPIC_AUTHORIZATION_FAILED, "for another topic", to("orders", "theirs"));
        assertThat(writeInTransaction(LaneProducer.ID_PREFIX + "other", 2, 0, tombstone("theirs", "")))
                .isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    @Test
    void batchAtTheLimitOfItsTopicHasRoomForItsWriter() throws Exception {
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE,
                many(100, each -> to("orders", "k" + each, 1, "h ".repeat(ScheduleRecord.MAX_HEADERS - 2))));
        Uuid full = broker.topic("full", 1, Map.of("scheduler.enable", "true", "cleanup.policy", "compact",
                "max.message.bytes", Integer.toString(batch.sizeInBytes())));
        broker.setOnTopic("orders", "max.message.bytes", "100000");

        assertThat(TestRequests
                .error(TestRequests.write(broker, TestRequests.BY_ID_VERSION, "full", full, 0, batch)))
                .isEqualTo(Errors.NONE);
    }

    @Test
    void keyIsAcceptedOnlyInThePartitionThatItsCancellationWouldReach() throws Exception {
        Uuid spread = broker.topic("spread", 3, SCHEDULER);
        int expected = BuiltInPartitioner.partitionForKey(Utils.utf8("a"), 3);

        for (int partition = 0; partition < 3; partition++) {
            for (SimpleRecord each : List.of(to("orders", "a"), tombstone("a", "")))
                assertThat(TestRequests
                        .error(TestRequests.write(broker, TestRequests.BY_ID_VERSION, "spread", spread,
                                partition, MemoryRecords.withRecords(Compression.NONE, each))))
                        .isEqualTo(partition == expected ? Errors.NONE : Errors.INVALID_RECORD);
        }
    }

    @Test
    void inputFarBeyondTheLimitsIsRefused() throws Exception {
        assertRefused(Errors.MESSAGE_TOO_LARGE, "at most",
                many(40, each -> to("orders", "k" + each, 1 << 20, "")));
        assertRefused(Errors.INVALID_RECORD, "headers", to("orders", "a", 1, "h ".repeat(100_000)));
        assertRefused(Errors.INVALID_RECORD, "key", to("orders", "k".repeat(100_000)));
        assertRefused(Errors.INVALID_RECORD, "target topics",
                many(10_000, each -> to("t" + each, "k" + each)));
    }

    @Test
    void tombstonesOfAnOpenTransactionCountAgainstTheBudget() throws Exception {
        int accepted = 0;
        for (Errors error = Errors.NONE; error != Errors.POLICY_VIOLATION
                && accepted < 10 * BUDGET_SCHEDULES;) {
            error = cancelInTransaction("application", 1, accepted);
            accepted += error == Errors.NONE ? 1_000 : 0;
        }

        assertThat((long) accepted * ScheduleIndex.UNCOMMITTED_BYTES).isEqualTo(budget.limitBytes());
        assertThat(cancelInTransaction(LaneProducer.ID_PREFIX + "claims", 2, 0)).isEqualTo(Errors.NONE);
    }

    private Errors cancelInTransaction(String id, long producerId, int first) throws Exception {
        return writeInTransaction(id, producerId, first,
                many(1_000, each -> tombstone("k" + (first + each), "")));
    }

    private Errors writeInTransaction(String id, long producerId, int sequence, SimpleRecord... records)
            throws Exception {
        MemoryRecords batch = MemoryRecords.withTransactionalRecords(Compression.NONE, producerId, (short) 0,
                sequence, records);
        ProduceResponseData response = broker.sendAndReceive(ApiKeys.PRODUCE, TestRequests.BY_ID_VERSION,
                TestRequests
                        .produce(-1, TestRequests.to("timers", timers, TestRequests.part(0, batch)))
                        .setTransactionalId(id));
        return TestRequests.error(response.responses().iterator().next().partitionResponses().getFirst());
    }

    @Test
    void fullBudgetRefusesSchedulesUntilSomeAreCancelled() throws Exception {
        int accepted = 0;
        for (Errors error = Errors.NONE; error != Errors.POLICY_VIOLATION
                && accepted < 10 * BUDGET_SCHEDULES;) {
            int first = accepted;
            error = TestRequests.error(write(many(1_000, each -> to("orders", "k" + (first + each)))));
            assertThat(error).isIn(Errors.NONE, SchemaValidation.RETRY, Errors.POLICY_VIOLATION);
            accepted += error == Errors.NONE ? 1_000 : 0;
        }
        assertThat(accepted).isEqualTo(BUDGET_SCHEDULES);

        assertThat(TestRequests.error(write(many(1_000, each -> tombstone("k" + each, "")))))
                .isEqualTo(Errors.NONE);

        long deadlineMs = SystemClock.INSTANCE.monotonicMs() + 20_000;
        while (TestRequests.error(write(to("orders", "next"))) != Errors.NONE)
            assertThat(SystemClock.INSTANCE.monotonicMs()).isLessThan(deadlineMs);
    }
}
