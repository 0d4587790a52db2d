package io.tidemark.broker.share.partition;

import static io.tidemark.broker.share.partition.AcknowledgeType.ACCEPT;
import static io.tidemark.broker.share.partition.AcknowledgeType.REJECT;
import static io.tidemark.broker.share.partition.AcknowledgeType.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.share.DeadLetters.GivenUp;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.ShareStateStore.ReadResult;
import io.tidemark.broker.share.order.Decoders;
import io.tidemark.broker.share.state.StateBatches;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.status.RedriveResult;
import io.tidemark.common.status.RedriveResult.Outcome;
import io.tidemark.replication.request.OffsetQuery;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Records that wait for an earlier one of their key, or for a retry. */
class WaitingRecordsTest implements ShareGroupRules {
    private static final SharePartitionId ID = new SharePartitionId("group", Uuid.ZERO_UUID, 0);
    private static final int PAUSE_MS = 10_000;
    private static final int LOCK_MS = 30_000;
    private static final long DAY_MS = 86_400_000;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("leader");
    private final ModelSourceLog log = new ModelSourceLog(shard);
    private final ModelStateStore store = new ModelStateStore(new SeededRandomness(1), shard,
            scheduler.clock());
    private final List<Runnable> unwrittenLetters = new ArrayList<>();
    private final List<GivenUp> givenUp = new ArrayList<>();
    private MemoryBudget budget = MemoryBudget.unlimited();
    private Decoders decoders = new Decoders(shard, 1, 64 << 20, Decoders.HASH_BITS);
    private ModelSourceLog.View view = log.elect();
    private SharePartition partition = create();
    private ReleaseBackoff.Mode backoff = ReleaseBackoff.Mode.OFF;
    private int maxBackingOff = 10_000;
    private boolean isOrdered = true;

    /** The offsets of all records in the batches of the last delivery. */
    private List<Long> sent = List.of();

    WaitingRecordsTest() {
        store.endFaults();
    }

    private SharePartition create() {
        return new SharePartition(ID, view,
                new SharePartition.Ports(shard, scheduler.clock(), new SeededRandomness(1),
                        store, (records, done) -> {
                            givenUp.add(records);
                            unwrittenLetters.add(done);
                        }, this, budget, decoders),
                () -> {});
    }

    private void run(Runnable task) {
        shard.run(task);
        scheduler.runForMs(20, 100_000);
    }

    private void elect() {
        run(view::replaced);
        view = log.elect();
        partition = create();
        run(() -> {
            partition.join(1);
            partition.load();
        });
    }

    private void append(String... keys) {
        log.append(new ModelBatch(log.endOffset(), List.of(keys), true, Compression.gzip().build(), false));
    }

    private void append(int records, LongFunction<String> keyAt) {
        for (int left = records; left > 0; left -= 1_000)
            append(LongStream.range(0, Math.min(left, 1_000)).mapToObj(i -> keyAt.apply(log.endOffset() + i))
                    .toArray(String[]::new));
    }

    /** Fetches as a consumer does, which asks again whenever it is woken. */
    private List<Long> take() {
        List<Long> offsets = new ArrayList<>();
        Runnable fetch = new Runnable() {
            @Override
            public void run() {
                TakenRecords taken = partition.take(new Acquisition(1, 500, true, 500, true, true), 1 << 20);
                if (taken == null) {
                    partition.awaitMore(this);
                    return;
                }
                sent = List.copyOf(DeliveredRecords.keys(taken).keySet());
                taken.acquired().forEach(
                        each -> LongStream.rangeClosed(each.first(), each.last()).forEach(offsets::add));
            }
        };
        run(fetch);
        run(() -> partition.awaitNoMore(fetch));
        return offsets;
    }

    private void acknowledge(AcknowledgeType type, List<Long> offsets) {
        run(() -> partition.acknowledge(1,
                offsets.stream().map(each -> new Acknowledgement(each, each, type)).toList(), _ -> {}));
    }

    /** Acknowledges all records that can be had; returns their offsets. */
    private List<Long> drain(AcknowledgeType type) {
        List<Long> all = new ArrayList<>();
        for (List<Long> got = take(); !got.isEmpty(); got = take()) {
            acknowledge(type, got);
            all.addAll(got);
        }
        return all;
    }

    private InFlightSummary summary() {
        return Objects.requireNonNull(partition.summary());
    }

    private void acknowledge(AcknowledgeType type, long offset, ConsumerNote note) {
        run(() -> partition.acknowledge(1, List.of(new Acknowledgement(offset, offset, type, note)),
                _ -> {}));
    }

    private RedriveResult redrive(int step, Long... offsets) {
        List<RedriveResult> results = new ArrayList<>();
        run(() -> partition.redrive(step, new TreeSet<>(List.of(offsets)), results::add));
        return results.getFirst();
    }

    private void begin() {
        run(() -> store.initialize(ID, 1, 0, _ -> {}));
        elect();
    }

    // ---- retention

    @ParameterizedTest
    @EnumSource(names = {"ACCEPT", "RELEASE"})
    void aDeletedRecordKeepsItsKeyUntilItsConsumerIsDone(AcknowledgeType type) {
        append("a");
        append("a");
        append("a", "b");
        begin();
        assertThat(take()).containsExactly(0L, 3L);

        run(() -> log.deleteBelow(2));
        acknowledge(AcknowledgeType.RENEW, List.of(0L));
        append("c");
        assertThat(take()).containsExactly(4L);
        acknowledge(type, List.of(0L));

        assertThat(take()).containsExactly(2L);
    }

    @Test
    void aDeletedRecordFreesItsKeyWhenItsLockExpires() {
        append("a");
        append("a");
        begin();
        assertThat(take()).containsExactly(0L);
        run(() -> log.deleteBelow(1));
        assertThat(take()).isEmpty();

        scheduler.runForMs(LOCK_MS, 100_000);

        assertThat(take()).containsExactly(1L);
    }

    @Test
    void allKeysWaitForADeletedRecordThatWasGivenOutWithoutOrder() {
        isOrdered = false;
        append("a");
        begin();
        assertThat(take()).containsExactly(0L);
        append("a");
        run(() -> log.deleteBelow(1));
        isOrdered = true;

        assertThat(take()).isEmpty();
        acknowledge(AcknowledgeType.ACCEPT, List.of(0L));
        assertThat(take()).containsExactly(1L);
    }

    // ---- notes of consumers

    @ParameterizedTest
    @EnumSource(names = {"OFF", "FIXED"})
    void aChosenPauseReplacesThatOfTheGroupAndSurvivesElections(ReleaseBackoff.Mode mode) {
        backoff = mode;
        append("a", "b");
        begin();
        take();
        acknowledge(AcknowledgeType.RELEASE, 0, new ConsumerNote(OptionalInt.of(50_000), ""));
        acknowledge(AcknowledgeType.RELEASE, 1, new ConsumerNote(OptionalInt.of(0), ""));
        assertThat(drain(AcknowledgeType.ACCEPT)).containsExactly(1L);

        elect();
        scheduler.runForMs(49_000, 100_000);
        assertThat(take()).isEmpty();
        scheduler.runForMs(1_000, 100_000);
        assertThat(take()).containsExactly(0L);
    }

    @Test
    void theNextLeaderWritesALetterWithItsReasonAsFarAsTheStateHasRoom() {
        append(100, offset -> "key-" + offset);
        begin();
        LongFunction<String> reason = offset -> offset + "x".repeat(900);
        take().forEach(each -> acknowledge(AcknowledgeType.REJECT, each,
                new ConsumerNote(OptionalInt.empty(), reason.apply(each))));
        assertThat(givenUp).hasSize(100)
                .allMatch(each -> each.reason().equals(reason.apply(each.firstOffset())));

        givenUp.clear();
        elect();

        assertThat(givenUp.getFirst().reason()).isEqualTo(reason.apply(0));
        assertThat(givenUp.stream().mapToInt(each -> each.reason().length()).sum()).isBetween(60_000,
                InFlightRecords.MAX_STORED_REASON_BYTES);
    }

    // ---- redrives

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStepDeliversOnlyItsRecordsAndOnlyOnceThroughElections(boolean byKey) {
        isOrdered = byKey;
        append(10, offset -> "key-" + offset);
        begin();
        drain(AcknowledgeType.ACCEPT);
        assertThat(redrive(0).getLastStep()).isEqualTo(-1);

        assertThat(redrive(0, 2L, 7L).getOutcome()).isEqualTo(Outcome.STORED);
        elect();
        assertThat(drain(AcknowledgeType.ACCEPT)).containsExactly(2L, 7L);
        elect();
        assertThat(redrive(0, 2L, 7L).getOutcome()).isEqualTo(Outcome.STORED);
        assertThat(take()).isEmpty();

        redrive(1, 7L);
        assertThat(drain(AcknowledgeType.ACCEPT)).containsExactly(7L);
        assertThat(store.startOffset()).isEqualTo(10);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRedrivenRecordWaitsForTheHolderOfItsKeyAndPassesThoseThatWait(boolean isReleased) {
        append("a", "b", "a", "a");
        begin();
        acknowledge(AcknowledgeType.ACCEPT, take());
        assertThat(take()).containsExactly(2L);

        redrive(0, 0L, 1L);

        assertThat(take()).containsExactly(1L);
        if (isReleased) {
            acknowledge(AcknowledgeType.RELEASE, List.of(2L));
            assertThat(take()).containsExactly(2L);
        }
        acknowledge(AcknowledgeType.ACCEPT, List.of(2L));
        assertThat(drain(AcknowledgeType.ACCEPT)).containsExactly(0L, 3L);
    }

    @Test
    void aRedriveDoesNotStopAtADeletedRecordThatIsHeld() {
        append("a");
        append("b", "a");
        begin();
        take();
        acknowledge(AcknowledgeType.ACCEPT, List.of(1L));
        run(() -> log.deleteBelow(1));

        redrive(0, 1L);

        assertThat(take()).containsExactly(1L);
        acknowledge(AcknowledgeType.ACCEPT, List.of(0L));
        assertThat(take()).containsExactly(2L);
    }

    @Test
    void aStepWaitsUntilItsRecordIsArchivedAndUntilThereIsRoom() {
        budget = new MemoryBudget(0);
        isOrdered = false;
        append(1_000, _ -> "a");
        begin();
        drain(AcknowledgeType.REJECT);
        assertThat(redrive(0, 0L).getOutcome()).isEqualTo(Outcome.TRY_AGAIN);
        run(() -> unwrittenLetters.forEach(Runnable::run));
        drain(AcknowledgeType.ACCEPT);

        redrive(0, LongStream.range(0, 200).mapToObj(each -> 2 * each).toArray(Long[]::new));
        assertThat(redrive(1, 1L).getOutcome()).isEqualTo(Outcome.NO_ROOM);
        assertThat(drain(AcknowledgeType.ACCEPT)).hasSize(200);
        assertThat(redrive(1, 1L).getOutcome()).isEqualTo(Outcome.STORED);
    }

    @Test
    void redrivenRecordsThatFailAgainLeaveTheStateWithinItsLimit() {
        isOrdered = false;
        backoff = ReleaseBackoff.Mode.FIXED;
        append(50_000, _ -> "a");
        run(() -> store.initialize(ID, 1, 50_000, _ -> {}));
        elect();
        redrive(0, LongStream.range(0, 30_000).boxed().toArray(Long[]::new));
        redrive(1, LongStream.range(0, 9_400).mapToObj(each -> 30_001 + 2 * each).toArray(Long[]::new));

        for (List<Long> got = take(); !got.isEmpty(); got = take()) {
            acknowledge(AcknowledgeType.RELEASE, got.stream().filter(each -> each % 2 == 0).toList());
            acknowledge(AcknowledgeType.ACCEPT, got.stream().filter(each -> each % 2 == 1).toList());
        }

        List<ShareState> stored = new ArrayList<>();
        run(() -> store.read(ID, Integer.MAX_VALUE,
                result -> stored.add(((ReadResult.Found) result).state())));
        assertThat(StateBatches.replace(List.of(), stored.getFirst().batches(), 0).size()).isBetween(30_000,
                38_000);
    }

    // ---- order

    @Test
    void aBatchIsCutDownToTheFirstRecordOfEachKeyAndThoseWithout() {
        append("a", "a", "b", ModelBatch.NO_KEY, ModelBatch.NO_KEY, "b", "a");
        elect();
        assertThat(take()).containsExactly(0L, 2L, 3L, 4L).isEqualTo(sent);
        acknowledge(RELEASE, List.of(0L));
        acknowledge(ACCEPT, List.of(2L));
        assertThat(take()).containsExactly(0L, 5L).isEqualTo(sent);
        scheduler.runForMs(LOCK_MS, 10_000);
        assertThat(take()).containsExactly(0L, 3L, 4L, 5L);
    }

    @Test
    void aRejectedRecordFreesItsKeyOnceItsDeadLetterIsWritten() {
        append("a", "a");
        elect();
        acknowledge(REJECT, take());
        assertThat(take()).isEmpty();
        run(unwrittenLetters.getFirst());
        assertThat(take()).containsExactly(1L);
    }

    @Test
    void keysWithTheSameHashOnlyWaitForEachOther() {
        decoders = new Decoders(shard, 1, 1 << 20, 0);
        append("a", "b", "a");
        elect();
        assertThat(take()).containsExactly(0L);
        acknowledge(ACCEPT, List.of(0L));
        assertThat(drain(ACCEPT)).containsExactly(1L, 2L);
    }

    @Test
    void aRecordThatCannotBeDecodedWaitsForAllKeysAndHoldsThemUp() {
        append("a");
        log.append(new ModelBatch(1, List.of("b"), true, Compression.NONE, true));
        append("c");
        elect();
        for (long offset = 0; offset < 3; offset++) {
            assertThat(take()).containsExactly(offset);
            assertThat(take()).isEmpty();
            acknowledge(ACCEPT, List.of(offset));
        }
    }

    @Test
    void recordsThatWereGivenOutBeforeTheOrderingHoldUpTheirKeys() {
        isOrdered = false;
        append("a");
        elect();
        assertThat(take()).containsExactly(0L);
        isOrdered = true;
        append("a", "b", "a");
        assertThat(take()).containsExactly(2L);
        isOrdered = false;
        assertThat(take()).containsExactly(1L, 3L);
    }

    @Test
    void eachOfSeveralHeldRecordsOfAKeyNeedsAStoredDecision() {
        isOrdered = false;
        append("a", "a");
        elect();
        assertThat(take()).containsExactly(0L, 1L);
        isOrdered = true;
        append("b", "a");
        assertThat(take()).containsExactly(2L);

        List<Boolean> isStoredAtDelivery = new ArrayList<>();
        shard.run(() -> {
            partition.awaitMore(() -> isStoredAtDelivery.add(store.isDecided(1)));
            partition.acknowledge(1, List.of(new Acknowledgement(0, 0, ACCEPT)), _ -> {});
            // By then the first write is on its way.
            shard.execute(
                    () -> partition.acknowledge(1, List.of(new Acknowledgement(1, 1, ACCEPT)), _ -> {}));
        });
        scheduler.runForMs(100, 10_000);
        assertThat(isStoredAtDelivery).containsExactly(true);
        assertThat(take()).containsExactly(3L);
    }

    @Test
    void theOrderHoldsForOffsetsThatAnUncleanElectionHasLost() {
        store.initialize(ID, 1, 1_000, _ -> {});
        append("a");
        elect();
        assertThat(take()).isEmpty();
        append("a", "a", "b");
        assertThat(take()).containsExactly(1L, 3L);
    }

    // ---- hot keys

    @Test
    void aBurstOfOneKeyHoldsUpNoOtherAndTakesNoMemory() {
        append(100_000, _ -> "hot");
        append("other");
        elect();
        assertThat(take()).containsExactly(0L);
        assertThat(take()).containsExactly(100_000L);
        assertThat(budget.usedBytes()).isLessThan(5_000);
        assertThat(summary().backlog()).isEqualTo(new Backlog(99_999, 0, false));
    }

    @Test
    void theKeyThatUsesUpTheLimitIsNamedAlthoughABurstHasMoreRecords() {
        append(30_000, _ -> "burst");
        append(20_000, offset -> offset % 2 == 0 ? "a" : "b");
        elect();
        for (int i = 0; i < 3; i++) take();

        assertThat(summary().backlog().isFull()).isTrue();
        assertThat(summary().blockedKeys().stream()
                .map(each -> Objects.requireNonNull(each.key().name()).prefix().toStringUtf8()))
                .contains("burst").containsAnyOf("a", "b");
    }

    @Test
    void aStuckKeyStopsOthersOnlyAtTheLimitAndIsNamed() {
        append(6 * RecordAdmission.MAX_ENTRIES, offset -> offset % 2 == 0 ? "stuck" : "key-" + offset);
        elect();
        List<Long> first = take();
        acknowledge(ACCEPT, first.subList(1, first.size()));

        assertThat(drain(ACCEPT)).hasSizeBetween(RecordAdmission.MAX_ENTRIES - 600,
                RecordAdmission.MAX_ENTRIES);
        assertThat(summary().backlog().isFull()).isTrue();
        assertThat(summary().blockedKeys()).singleElement().extracting(InFlightSummary.KeyWait::key)
                .satisfies(key -> {
                    assertThat(Objects.requireNonNull(key.name()).prefix().toStringUtf8()).isEqualTo("stuck");
                    assertThat(key.offset()).isZero();
                    assertThat(key.waiting()).isEqualTo(RecordAdmission.MAX_ENTRIES - 1);
                });
        assertThat(budget.usedBytes()).isLessThan(10 << 20);

        elect();
        assertThat(take()).containsExactly(0L);
        acknowledge(ACCEPT, List.of(0L));
        assertThat(take()).startsWith(2L);
    }

    @Test
    void aStuckKeyLeavesMostOfASmallBudgetToOthers() {
        budget = new MemoryBudget(1 << 20);
        append(20_000, offset -> offset % 2 == 0 ? "stuck" : "key-" + offset);
        elect();
        List<Long> first = take();
        acknowledge(ACCEPT, first.subList(1, first.size()));
        drain(ACCEPT);
        assertThat(summary().backlog().isFull()).isTrue();
        assertThat(budget.usedBytes()).isBetween(budget.limitBytes() / 8, budget.limitBytes() / 3);
    }

    @Test
    void withoutMemoryForDecodedRecordsTheOrderHoldsWithWholeBatches() {
        decoders = new Decoders(shard, 1, 0, Decoders.HASH_BITS);
        append("a", "a", "b");
        elect();
        assertThat(take()).containsExactly(0L, 2L);
        assertThat(sent).containsExactly(0L, 1L, 2L);
        assertThat(decoders.usedBytes()).isZero();
    }

    @Test
    void anIdlePartitionGivesUpItsDecodedRecordsAndReadsThemAgain() {
        append("a", "a");
        elect();
        take();
        assertThat(decoders.usedBytes()).isPositive();
        scheduler.runForMs(2 * DecodedLog.IDLE_MS, 10_000);
        assertThat(decoders.usedBytes()).isZero();
        acknowledge(ACCEPT, List.of(0L));
        assertThat(take()).containsExactly(1L).isEqualTo(sent);
    }

    // ---- retries

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recordsThatWaitForARetryHoldUpNoOthersUpToTheirOwnLimit(boolean ordered) {
        isOrdered = ordered;
        backoff = ReleaseBackoff.Mode.FIXED;
        maxBackingOff = 3_000;
        append(20_000, Long::toString);
        elect();
        assertThat(drain(RELEASE)).hasSize(5_000);
        assertThat(summary().backlog()).isEqualTo(new Backlog(0, 5_000, true));

        scheduler.runForMs(2 * PAUSE_MS, 100_000);
        List<Long> held = new ArrayList<>();
        for (List<Long> got = take(); !got.isEmpty(); got = take())
            held.addAll(got);
        assertThat(held).as("retries within the limit of locks").hasSize(2_000)
                .allMatch(each -> each < 5_000);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -DAY_MS})
    void aPauseSurvivesItsLeaderAndIsNotProlongedByAClockThatIsBehind(long skewMs) {
        isOrdered = false;
        backoff = ReleaseBackoff.Mode.FIXED;
        append("a");
        elect();
        acknowledge(RELEASE, take());
        scheduler.clock().jumpWallMs(skewMs);
        elect();
        scheduler.runForMs(PAUSE_MS * 3 / 4, 10_000);
        assertThat(take()).isEmpty();
        scheduler.runForMs(PAUSE_MS / 2, 10_000);
        assertThat(take()).containsExactly(0L);
    }

    @Test
    void decidedRecordsBehindAWaitingOneStayFewRuns() {
        isOrdered = false;
        backoff = ReleaseBackoff.Mode.FIXED;
        for (int i = 0; i < 5_000; i++)
            log.append(new ModelBatch(i, List.of("a"), i % 2 == 0, Compression.NONE, false));
        elect();
        List<Long> first = take();
        acknowledge(RELEASE, first.subList(0, 1));
        acknowledge(ACCEPT, first.subList(1, first.size()));
        drain(ACCEPT);
        assertThat(summary().endOffset()).isEqualTo(5_000);
        assertThat(budget.usedBytes()).isLessThan(200L * InFlightRecords.MAX_DETAILED_RUNS);
    }

    // ---- the group's configs

    @Override
    public DeliveryRules of(String groupId) {
        return new DeliveryRules(LOCK_MS, 10, 2_000, true, true,
                new ReleaseBackoff(backoff, PAUSE_MS, 60_000, 60_000),
                maxBackingOff, isOrdered);
    }

    @Override
    public boolean isReadCommitted(String groupId) {
        return true;
    }

    @Override
    public OffsetQuery begin(String groupId, long wallMs) {
        return LATEST;
    }
}
