package io.tidemark.broker.share.partition;

import static io.tidemark.broker.share.partition.AcknowledgeType.ACCEPT;
import static io.tidemark.broker.share.partition.AcknowledgeType.REJECT;
import static io.tidemark.broker.share.partition.AcknowledgeType.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.tidemark.broker.share.DeadLetters.GivenUp;
import io.tidemark.broker.share.DeliveryState;
import io.tidemark.broker.share.MemoryShareStates;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.StateBatch;
import io.tidemark.broker.share.StateUpdate;
import io.tidemark.broker.share.order.Decoders;
import io.tidemark.broker.share.partition.SharePartition.StateWriter;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.replication.request.OffsetQuery;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which records a share partition delivers together, and which it gives up. */
class SharePartitionTest implements ShareGroupRules {
    private static final SharePartitionId ID = new SharePartitionId("group", Uuid.ZERO_UUID, 0);
    private static final int ALL = 500;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("leader");
    private final ModelSourceLog log = new ModelSourceLog(shard);
    private final MemoryShareStates store = new MemoryShareStates();
    private final List<GivenUp> letters = new ArrayList<>();
    private final ModelSourceLog.View leader = log.elect();
    private final SharePartition partition = new SharePartition(ID, leader,
            new SharePartition.Ports(shard, scheduler.clock(), new SeededRandomness(1), store,
                    (records, done) -> {
                        letters.add(records);
                        done.run();
                    }, this, MemoryBudget.unlimited(), new Decoders(shard, 1, 0, 0)),
            () -> isEnded = true);
    private int deliveryLimit = 5;
    private int maxInFlight = 2_000;
    private boolean isStrict;
    private boolean isEnded;

    SharePartitionTest() {
        store.initialize(ID, 1, 0, _ -> {});
    }

    private void run(Runnable task) {
        shard.run(task);
        scheduler.runForMs(1, 10_000);
    }

    /** Appends batches, and begins session 1. */
    private void open(int batches, int recordsEach) {
        for (int i = 0; i < batches; i++)
            log.append(0, recordsEach, true);
        run(() -> {
            partition.join(1);
            partition.load();
        });
    }

    private List<AcquiredRange> take(int maxRecords) {
        List<AcquiredRange> acquired = new ArrayList<>();
        run(() -> {
            SessionHoldings holdings = partition.holdings(1);
            if (holdings.mustAcknowledgeFirst())
                return;
            TakenRecords taken = partition.take(
                    new Acquisition(1, maxRecords, isStrict, ALL, true, holdings.isLastDeliveryDue()),
                    1 << 20);
            if (taken != null)
                acquired.addAll(taken.acquired());
        });
        return acquired;
    }

    private Errors acknowledge(long first, long last, AcknowledgeType type) {
        List<Errors> results = new ArrayList<>();
        run(() -> partition.acknowledge(1, List.of(new Acknowledgement(first, last, type)), results::add));
        return results.getFirst();
    }

    /** Releases each response that has one record, and accepts the others. Returns the sizes of the former. */
    private List<Long> consumeWithCrashAt(long poison) {
        List<Long> sizes = new ArrayList<>();
        for (List<AcquiredRange> got = take(ALL); !got.isEmpty(); got = take(ALL)) {
            boolean crashes = got.stream().anyMatch(each -> each.first() <= poison && poison <= each.last());
            if (crashes)
                sizes.add(got.stream().mapToLong(AcquiredRange::count).sum());
            got.forEach(each -> acknowledge(each.first(), each.last(), crashes ? RELEASE : ACCEPT));
        }
        return sizes;
    }

    @Test
    void aReturnedRecordKeepsItsDeliveriesAlsoTheLastOne() {
        open(1, 1);

        for (int delivery = 1; delivery <= deliveryLimit; delivery++) {
            for (int i = 0; i < 3; i++) {
                assertThat(take(ALL)).containsExactly(new AcquiredRange(0, 0, delivery));
                assertThat(acknowledge(0, 0, AcknowledgeType.RETURN)).isEqualTo(Errors.NONE);
            }
            assertThat(store.state(ID).batches().stream().mapToInt(each -> each.deliveryCount()).sum())
                    .isEqualTo(delivery - 1);
            assertThat(letters).isEmpty();
            take(ALL);
            acknowledge(0, 0, RELEASE);
        }

        assertThat(letters).hasSize(1);
    }

    // ---- records that crash their consumer

    @ParameterizedTest
    @CsvSource({"false, 20, 3", "false, 20, 5", "false, 1, 5", "false, 200, 10", "true, 20, 3", "true, 1, 5",
        "true, 200, 10"})
    void aRecordThatCrashesItsConsumerIsGivenUpAlone(boolean strict, int batches, int limit) {
        isStrict = strict;
        deliveryLimit = limit;
        open(batches, 200 / batches);

        assertThat(consumeWithCrashAt(137)).hasSize(limit).endsWith(1L);
        assertThat(letters).extracting(GivenUp::firstOffset, GivenUp::lastOffset)
                .containsExactly(tuple(137L, 137L));
        assertThat(store.state(ID).startOffset()).isEqualTo(200);
    }

    /** As Apache Kafka 4.4 delivers them. */
    @Test
    void laterDeliveriesAreHalved() {
        deliveryLimit = 10;
        open(1, 512);
        assertThat(consumeWithCrashAt(0)).containsExactly(512L, 512L, 512L, 512L, 512L, 256L, 128L, 64L, 32L,
                1L);
    }

    @Test
    void loadingRecordsInFlightKeepsNoFileOpen() {
        store.write(ID,
                new StateUpdate(1, 0, 0, 0, List.of(new StateBatch(0, 9, DeliveryState.AVAILABLE, 1))),
                _ -> {});
        open(2, 10);

        assertThat(log.openRegions()).isZero();
    }

    @Test
    void aNewLeaderHalvesWhatIsStored() {
        store.write(ID,
                new StateUpdate(1, 0, 0, 0, List.of(new StateBatch(0, 199, DeliveryState.AVAILABLE, 3))),
                _ -> {});
        open(20, 10);
        assertThat(take(ALL)).containsExactly(new AcquiredRange(0, 99, 4));
        assertThat(take(ALL)).containsExactly(new AcquiredRange(100, 199, 4));
    }

    @Test
    void aLastDeliveryDoesNotFollowOtherRecords() {
        store.write(ID,
                new StateUpdate(1, 0, 0, 0, List.of(new StateBatch(3, 4, DeliveryState.AVAILABLE, 4))),
                _ -> {});
        open(1, 10);
        assertThat(take(ALL)).containsExactly(new AcquiredRange(0, 2, 1));
        acknowledge(0, 2, ACCEPT);
        assertThat(take(ALL)).containsExactly(new AcquiredRange(3, 3, 5));
        acknowledge(3, 3, ACCEPT);
        assertThat(take(ALL)).containsExactly(new AcquiredRange(4, 4, 5));
        assertThat(take(ALL)).as("beside a last delivery").isEmpty();
        acknowledge(4, 4, ACCEPT);
        assertThat(take(ALL)).containsExactly(new AcquiredRange(5, 9, 1));
    }

    @Test
    void aConsumerThatFetchesAheadGetsALastDeliveryAfterItsAcknowledgement() {
        store.write(ID,
                new StateUpdate(1, 0, 0, 0, List.of(new StateBatch(0, 1, DeliveryState.AVAILABLE, 4))),
                _ -> {});
        open(1, 2);
        assertThat(take(ALL)).containsExactly(new AcquiredRange(0, 0, 5));
        assertThat(take(ALL)).isEmpty();

        AtomicBoolean isWoken = new AtomicBoolean();
        run(() -> partition.awaitMore(() -> isWoken.set(true)));
        assertThat(isWoken).isFalse();
        acknowledge(0, 0, RELEASE);
        assertThat(isWoken).isTrue();
        assertThat(take(ALL)).containsExactly(new AcquiredRange(1, 1, 5));
    }

    @ParameterizedTest
    @CsvSource({"REJECT, true", "RELEASE, false"})
    void aLetterTellsHowTheLastDeliveryEnded(AcknowledgeType type, boolean isRejected) {
        open(1, 1);
        for (int i = 1; i <= deliveryLimit; i++) {
            take(ALL);
            acknowledge(0, 0, i < deliveryLimit ? RELEASE : type);
        }
        assertThat(letters).extracting(GivenUp::deliveryCount, GivenUp::isRejected)
                .containsExactly(tuple(deliveryLimit, isRejected));
    }

    // ---- the limit of locks

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRedeliveryBringsNoNewRecordsBeyondTheLimitOfLocks(boolean strict) {
        isStrict = strict;
        maxInFlight = 100;
        open(50, 10);
        assertThat(take(ALL)).containsExactly(new AcquiredRange(0, 99, 1));
        acknowledge(0, 0, RELEASE);
        assertThat(take(ALL)).containsExactly(new AcquiredRange(0, 0, 2));
        acknowledge(1, 5, REJECT);
        assertThat(take(ALL)).containsExactly(new AcquiredRange(100, strict ? 104 : 109, 1));
    }

    // ---- a state that is out of date

    @Test
    void whatIsStoredOfOffsetsThatTheLogHasLostDoesNotCountForNewRecords() {
        store.write(ID,
                new StateUpdate(1, leader.leaderEpoch(), 0, 19,
                        List.of(new StateBatch(1, 19, DeliveryState.ACKNOWLEDGED, 1))),
                _ -> {});
        open(1, 10);
        log.append(0, 10, true);
        assertThat(take(ALL)).containsExactly(new AcquiredRange(0, 0, 1), new AcquiredRange(10, 19, 1));
    }

    /** The log of this leader was empty at its election, and has grown beyond the stored offsets since. */
    @Test
    void recordsThatReuseLostOffsetsBeforeTheNextFetchAreDelivered() {
        leader.divergeAt(0);
        store.write(ID, new StateUpdate(1, leader.leaderEpoch() - 1, 5, 1,
                List.of(new StateBatch(6, 6, DeliveryState.ACKNOWLEDGED, 1),
                        new StateBatch(7, 7, DeliveryState.ARCHIVING, 1))),
                _ -> {});
        open(1, 10);
        assertThat(store.state(ID).startOffset()).isZero();
        assertThat(take(ALL)).containsExactly(new AcquiredRange(0, 9, 1));
        assertThat(letters).isEmpty();
    }

    @Test
    void anOffsetThatAnOperatorHasSetBelongsToNoEarlierLeader() {
        leader.divergeAt(0);
        store.write(ID, new StateUpdate(1, leader.leaderEpoch() - 1, 2, 0, List.of()), _ -> {});
        store.initialize(ID, 2, 5, _ -> {});
        open(1, 10);
        assertThat(take(ALL)).containsExactly(new AcquiredRange(5, 9, 1));
    }

    /** Otherwise the next leader would skip what is written until it reads the state. */
    @Test
    void aStartOffsetBeyondTheLogGoesBackInTheStoreToo() {
        store.initialize(ID, 1, 1_000, _ -> {});
        open(1, 10);
        store.failWith(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(take(ALL)).isEmpty();
        store.failWith(Errors.NONE);
        scheduler.runForMs(SharePartition.RETRY_MS, 10_000);
        assertThat(store.state(ID).startOffset()).isEqualTo(10);
        log.append(0, 5, true);
        assertThat(take(ALL)).containsExactly(new AcquiredRange(10, 14, 1));
    }

    /** A group that was deleted and created again has the first epoch once more. */
    @ParameterizedTest
    @CsvSource({"2, 10", "1, " + ShareState.UNDECIDED})
    void aNewSessionDoesNotContinueWithAStateThatWasReplaced(int stateEpoch, long startOffset) {
        open(1, 10);
        take(ALL);
        acknowledge(0, 9, ACCEPT);
        run(() -> partition.join(2));
        assertThat(isEnded).isFalse();

        store.initialize(ID, stateEpoch, startOffset, _ -> {});
        run(() -> partition.join(3));
        assertThat(isEnded).isTrue();
    }

    @Test
    void aNewSessionGetsNoErrorForAStateThatWasMissingBeforeIt() {
        store.delete(ID, _ -> {});
        open(1, 10);
        assertThat(partition.obstacle()).isNotNull();
        store.initialize(ID, 2, 0, _ -> {});
        run(() -> partition.join(2));
        assertThat(partition.obstacle()).isNull();
    }

    @Test
    void writesToADeletedStateAreNotRepeated() {
        open(1, 10);
        take(ALL);
        store.delete(ID, _ -> {});
        assertThat(acknowledge(0, 9, ACCEPT)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(isEnded).isTrue();
    }

    // ---- a leader without controllers

    @Test
    void anIsolatedLeaderSendsConsumersAwayAndKeepsWhatTheyAccepted() {
        open(1, 10);
        take(ALL);
        store.failWith(Errors.COORDINATOR_NOT_AVAILABLE);
        acknowledge(0, 4, ACCEPT);
        List<Errors> results = new ArrayList<>();
        run(() -> partition.acknowledge(1, List.of(new Acknowledgement(5, 9, ACCEPT)), results::add));
        leader.setIsolated(true);
        scheduler.runForMs(StateWriter.ISOLATION_CHECK_MS, 10_000);
        assertThat(results).containsExactly(Errors.NOT_LEADER_OR_FOLLOWER);
        run(() -> assertThat(partition.take(new Acquisition(1, ALL, false, ALL, true, false), 1 << 20))
                .isEqualTo(TakenRecords.failed(Errors.NOT_LEADER_OR_FOLLOWER)));

        leader.setIsolated(false);
        store.failWith(Errors.NONE);
        scheduler.runForMs(SharePartition.RETRY_MS, 10_000);
        assertThat(store.state(ID).startOffset()).isEqualTo(10);
    }

    @Test
    void steadilySlowWritesProveTheLeadershipButAPausedOneDoesNot() {
        leader.cutOff();
        Succession succession = new Succession(leader, 0);
        succession.stored(0, 1_200);
        assertThat(succession.mayDeliver(1_200)).isFalse();
        succession.stored(1_200, 2_400);
        assertThat(succession.mayDeliver(2_400)).isTrue();
        assertThat(succession.mayDeliver(2_400 + Succession.PROOF_MS / 2)).isFalse();
        succession.stored(3_000, 6_000);
        assertThat(succession.mayDeliver(6_000)).isFalse();
    }

    // ---- the group's configs

    @Override
    public DeliveryRules of(String groupId) {
        return new DeliveryRules(30_000, deliveryLimit, maxInFlight, true, true,
                new ReleaseBackoff(ReleaseBackoff.Mode.OFF, 0, 0, 60_000), 0, false);
    }

    @Override
    public boolean isReadCommitted(String groupId) {
        return false;
    }

    @Override
    public OffsetQuery begin(String groupId, long wallMs) {
        return LATEST;
    }
}
