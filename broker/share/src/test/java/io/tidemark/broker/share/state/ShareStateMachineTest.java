package io.tidemark.broker.share.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.coordinator.SteppedMachine;
import io.tidemark.broker.share.DeliveryState;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.ShareStateStore.ReadResult;
import io.tidemark.broker.share.ShareStateStore.SummaryResult;
import io.tidemark.broker.share.StateBatch;
import io.tidemark.broker.share.StateUpdate;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.sim.LevelCost;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ShareStateMachineTest {
    private static final int UPDATES_PER_SNAPSHOT = 3;
    private static final int PRUNE_INTERVAL_MS = 1_000;
    private static final Uuid TOPIC = new Uuid(1, 2);
    private static final SharePartitionId ID = new SharePartitionId("crew", TOPIC, 0);

    private final Set<Uuid> deletedTopics = new HashSet<>();
    private final MemoryBudget budget = new MemoryBudget(1 << 30);
    private int groupEpoch = 7;
    private final ShareStateMachine machine = new ShareStateMachine(
            new ShareCoordinatorSettings(UPDATES_PER_SNAPSHOT, PRUNE_INTERVAL_MS), 1,
            new StateMetadata() {
                @Override
                public boolean exists(SharePartitionId partition) {
                    return !deletedTopics.contains(partition.topicId());
                }

                @Override
                public int groupEpoch(String groupId) {
                    return groupEpoch;
                }
            }, budget);
    private final SteppedMachine<ShareStates, ShareRecord> log = new SteppedMachine<>(new ShareLogFormat(),
            machine, ShareStates.EMPTY, 0);

    /** The returned list gets the result, now or later. */
    private <T> List<T> serve(List<? extends StateRequest<T>> requests) {
        List<T> results = new ArrayList<>();
        log.step(step -> machine.serve(requests, step, results::addAll));
        return results;
    }

    private <T> T serve(StateRequest<T> request) {
        List<T> results = serve(List.of(request));
        assertThat(results).hasSize(1);
        return results.getFirst();
    }

    private static StateRequest<Errors> write(int stateEpoch, int leaderEpoch, long start,
            StateBatch... batches) {
        return new StateRequest.Write(ID,
                new StateUpdate(stateEpoch, leaderEpoch, start, 0, List.of(batches)));
    }

    private static StateBatch accepted(long first, long last) {
        return new StateBatch(first, last, DeliveryState.ACKNOWLEDGED, 1);
    }

    private void begin(int stateEpoch, long startOffset, int leaderEpoch) {
        assertThat(serve(new StateRequest.Initialize(ID, stateEpoch, startOffset, GroupLeadership.UNKNOWN)))
                .isEqualTo(Errors.NONE);
        assertThat(serve(new StateRequest.Read(ID, leaderEpoch))).isInstanceOf(ReadResult.Found.class);
    }

    private ShareState stored() {
        StoredShare stored = Objects.requireNonNull(log.committed().of(ID));
        return stored.state().toShareState();
    }

    // ---- fencing

    @Test
    void aFullBudgetRefusesNewStatesAndServesTheOthers() {
        begin(1, 0, 0);
        budget.add(budget.limitBytes() - 2 * StoredShare.bytes(ID, 0));

        assertThat(serve(Stream.of(1, 2, 3).map(partition -> new StateRequest.Initialize(
                new SharePartitionId("crew", TOPIC, partition), 1, 0, GroupLeadership.UNKNOWN)).toList()))
                .containsExactly(Errors.NONE, Errors.NONE, Errors.POLICY_VIOLATION);
        budget.add(budget.limitBytes());
        assertThat(serve(write(1, 0, 0, accepted(3, 4)))).isEqualTo(Errors.NONE);
        begin(2, 5, 1);
        assertThat(serve(new StateRequest.Delete(ID, GroupLeadership.UNKNOWN))).isEqualTo(Errors.NONE);
    }

    @Test
    void theSizeOfTheStatesFollowsTheirBatches() {
        ShareSnapshot state = new ShareSnapshot(0, 1, 0, 0, 0, 0, 0, 0,
                List.of(accepted(3, 4), accepted(7, 8)), -1);
        ShareStates states = ShareStates.EMPTY.with(new ShareRecord.Snapshot(ID, state), 0);

        assertThat(states.bytes()).isEqualTo(StoredShare.bytes(ID, 2));
        assertThat(states.with(new ShareRecord.Snapshot(ID, null), 1).bytes()).isZero();
    }

    @Test
    void onlyTheNewestLeaderMayReadAndWrite() {
        begin(1, 10, 5);
        assertThat(serve(write(1, 4, 10, accepted(10, 11)))).isEqualTo(Errors.FENCED_LEADER_EPOCH);
        assertThat(serve(new StateRequest.Read(ID, 4)))
                .isEqualTo(new ReadResult.Failed(Errors.FENCED_LEADER_EPOCH));
        assertThat(serve(write(1, 5, 10, accepted(10, 11)))).isEqualTo(Errors.NONE);
        assertThat(serve(new StateRequest.Read(ID, 6)))
                .isEqualTo(new ReadResult.Found(new ShareState(1, 10, List.of(accepted(10, 11)), 5, -1)));
        assertThat(serve(write(1, 5, 12))).isEqualTo(Errors.FENCED_LEADER_EPOCH);
        assertThat(stored().writerEpoch()).as("a read is no write").isEqualTo(5);
    }

    @Test
    void aReplacedCoordinatorOfTheGroupDeletesNothingOfItsSuccessor() {
        assertThat(serve(new StateRequest.Initialize(ID, 1, 10, 7))).isEqualTo(Errors.NONE);
        assertThat(serve(new StateRequest.Delete(ID, 8))).as("from a coordinator that is not known yet")
                .isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        groupEpoch = 8;
        assertThat(serve(new StateRequest.Delete(ID, 8))).isEqualTo(Errors.NONE);
        assertThat(serve(new StateRequest.Initialize(ID, 2, 20, 8))).isEqualTo(Errors.NONE);
        assertThat(serve(new StateRequest.Delete(ID, 7))).isEqualTo(Errors.FENCED_LEADER_EPOCH);
        assertThat(serve(new StateRequest.Initialize(ID, 3, 0, 7))).isEqualTo(Errors.FENCED_LEADER_EPOCH);
        assertThat(stored()).isEqualTo(new ShareState(2, 20, List.of()));
    }

    @Test
    void aWriteBelongsToTheStateThatItsLeaderHasRead() {
        begin(3, 10, 5);
        assertThat(serve(write(2, 5, 10))).isEqualTo(Errors.FENCED_STATE_EPOCH);
        serve(new StateRequest.Delete(ID, GroupLeadership.UNKNOWN));
        begin(1, 0, 5);
        assertThat(serve(write(3, 5, 10))).as("a leader with the deleted state")
                .isEqualTo(Errors.FENCED_STATE_EPOCH);
        assertThat(stored()).isEqualTo(new ShareState(1, 0, List.of()));
    }

    @Test
    void aNewStateReplacesTheOldOneAndItsRepetitionDoesNotUndoWrites() {
        serve(new StateRequest.Initialize(ID, 1, -1, GroupLeadership.UNKNOWN));
        begin(1, 10, 5);
        serve(write(1, 5, 10, accepted(10, 11)));
        assertThat(serve(new StateRequest.Initialize(ID, 0, 7, GroupLeadership.UNKNOWN)))
                .isEqualTo(Errors.FENCED_STATE_EPOCH);
        assertThat(serve(new StateRequest.Initialize(ID, 1, 10, GroupLeadership.UNKNOWN)))
                .isEqualTo(Errors.NONE);
        assertThat(stored()).isEqualTo(new ShareState(1, 10, List.of(accepted(10, 11)), 5, -1));

        assertThat(serve(new StateRequest.Initialize(ID, 2, 4, GroupLeadership.UNKNOWN)))
                .isEqualTo(Errors.NONE);
        assertThat(stored()).isEqualTo(new ShareState(2, 4, List.of()));
        assertThat(serve(new StateRequest.Read(ID, 4))).as("earlier leaders remain fenced")
                .isEqualTo(new ReadResult.Failed(Errors.FENCED_LEADER_EPOCH));
    }

    @Test
    void aPartitionWithoutAStateHasNothingToReadOrWrite() {
        assertThat(serve(new StateRequest.Read(ID, 1)))
                .isEqualTo(new ReadResult.Failed(Errors.INVALID_REQUEST));
        assertThat(serve(write(0, 0, 0))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(serve(new StateRequest.Summarize(ID))).isEqualTo(new SummaryResult.Summary(0, 0, -1, -1));
        assertThat(serve(new StateRequest.Delete(ID, GroupLeadership.UNKNOWN))).isEqualTo(Errors.NONE);
        deletedTopics.add(TOPIC);
        assertThat(serve(new StateRequest.Delete(ID, GroupLeadership.UNKNOWN)))
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(serve(new StateRequest.Initialize(ID, 1, 0, GroupLeadership.UNKNOWN)))
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    /** As a snapshot, which a coordinator of any version replays with its offset. */
    @Test
    void onlyARewindLowersTheStartOffset() {
        begin(1, 10, 5);
        serve(write(1, 5, 4));
        assertThat(stored().startOffset()).isEqualTo(10);
        serve(new StateRequest.Write(ID, new StateUpdate(1, 5, 4, 1, List.of(accepted(6, 6)), true, -1)));
        assertThat(stored()).isEqualTo(new ShareState(1, 4, List.of(accepted(6, 6)), 5, -1));
        assertThat(Objects.requireNonNull(log.committed().of(ID)).updates()).isZero();
    }

    // ---- results and the log

    @Test
    void aResultIsGivenWhenItsRecordIsCommitted() {
        begin(1, 10, 5);
        log.log(SteppedMachine.Log.WAITS);
        List<Errors> written = serve(List.of(write(1, 5, 12)));
        List<ReadResult> read = serve(List.of(new StateRequest.Read(ID, 5)));
        List<Errors> repeated = serve(
                List.of(new StateRequest.Initialize(ID, 1, 10, GroupLeadership.UNKNOWN)));
        assertThat(written).isEmpty();
        assertThat(read).as("the read could see a write that is lost again").isEmpty();
        assertThat(repeated).isEmpty();
        assertThat(serve(new StateRequest.Summarize(ID))).isEqualTo(new SummaryResult.Summary(1, 5, 10, 0));

        log.commit();
        assertThat(written).containsExactly(Errors.NONE);
        assertThat(read).containsExactly(new ReadResult.Found(new ShareState(1, 12, List.of(), 5, -1)));
        assertThat(repeated).containsExactly(Errors.NONE);
    }

    @Test
    void aDeletionThatMayBeLostIsRepeated() {
        begin(1, 10, 5);
        log.log(SteppedMachine.Log.WAITS);
        List<Errors> first = serve(List.of(new StateRequest.Delete(ID, GroupLeadership.UNKNOWN)));
        List<Errors> second = serve(List.of(new StateRequest.Delete(ID, GroupLeadership.UNKNOWN)));
        assertThat(first).isEmpty();
        assertThat(second).isEmpty();
        log.commit();
        assertThat(second).containsExactly(Errors.NONE);
    }

    @Test
    void requestsForSeveralPartitionsAreAppendedTogetherAndEachHasItsResult() {
        SharePartitionId other = new SharePartitionId("crew", TOPIC, 1);
        assertThat(serve(List.of(new StateRequest.Initialize(ID, 1, 0, GroupLeadership.UNKNOWN),
                new StateRequest.Initialize(ID, 2, 0, GroupLeadership.UNKNOWN),
                new StateRequest.Initialize(other, 1, 0, GroupLeadership.UNKNOWN),
                new StateRequest.Initialize(ID, 1, 0, GroupLeadership.UNKNOWN))))
                .containsExactly(Errors.NONE, Errors.NONE, Errors.NONE, Errors.FENCED_STATE_EPOCH);
        log.refuseWith(Errors.MESSAGE_TOO_LARGE);
        assertThat(serve(
                List.of(write(1, 0, 3), new StateRequest.Initialize(other, 2, 0, GroupLeadership.UNKNOWN))))
                .containsExactly(Errors.FENCED_STATE_EPOCH, Errors.UNKNOWN_SERVER_ERROR);
    }

    @Test
    void aStateWithTooManyBatchesIsRefused() {
        begin(1, 0, 1);
        List<StateBatch> many = new ArrayList<>();
        for (long i = 0; i < StateView.MAX_BATCHES; i++)
            many.add(accepted(2 * i, 2 * i));
        assertThat(serve(write(1, 1, 0, many.toArray(StateBatch[]::new)))).isEqualTo(Errors.NONE);
        assertThat(serve(write(1, 1, 0, accepted(500_000, 500_000)))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(serve(write(1, 1, 4, accepted(500_000, 500_000)))).as("two batches are gone")
                .isEqualTo(Errors.NONE);
        assertThat(serve(write(1, 1, 4, accepted(5, 5)))).as("it joins two others").isEqualTo(Errors.NONE);
    }

    @Test
    void aSnapshotFollowsAfterTheConfiguredNumberOfUpdates() {
        begin(1, 0, 0);
        List<Long> snapshots = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            serve(write(1, 0, i, accepted(i + 5, i + 5)));
            StoredShare stored = Objects.requireNonNull(log.newest().of(ID));
            snapshots.add(stored.snapshotOffset());
            assertThat(stored.state().startOffset()).isEqualTo(i);
            assertThat(stored.state().snapshotEpoch()).isEqualTo((int) stored.snapshotOffset() / 4);
        }
        assertThat(snapshots).containsExactly(0L, 0L, 4L, 4L, 4L, 4L, 8L, 8L, 8L, 8L);
        assertThat(log.newest().neededRecords()).isEqualTo(4);
    }

    // ---- pruning

    private static SharePartitionId cold(int number) {
        return new SharePartitionId("cold", TOPIC, number);
    }

    private void writeOften(int times) {
        for (int i = 0; i < times; i++)
            serve(write(1, 0, i));
    }

    @Test
    void recordsBeforeTheOldestNeededSnapshotAreDeleted() {
        begin(1, 0, 0);
        writeOften(10);
        assertThat(log.firstOffset()).isZero();
        log.passMs(PRUNE_INTERVAL_MS);
        assertThat(log.firstOffset()).isEqualTo(8);

        log.log(SteppedMachine.Log.WAITS);
        for (int i = 0; i < 10; i++)
            serve(List.of(write(1, 0, 100 + i)));
        log.passMs(PRUNE_INTERVAL_MS);
        assertThat(log.firstOffset()).as("the newer snapshots may be lost").isEqualTo(8);
    }

    @Test
    void allRecordsAreDeletedOnceNoneIsNeeded() {
        begin(1, 0, 0);
        serve(new StateRequest.Delete(ID, GroupLeadership.UNKNOWN));
        log.passMs(PRUNE_INTERVAL_MS);
        assertThat(log.firstOffset()).isEqualTo(3);
    }

    @Test
    void coldPartitionsHoldBackOnlyAFewRecords() {
        for (int i = 0; i < 50; i++)
            serve(new StateRequest.Initialize(cold(i), 1, i, GroupLeadership.UNKNOWN));
        begin(1, 0, 0);
        writeOften(50);
        log.passMs(PRUNE_INTERVAL_MS);
        assertThat(log.firstOffset()).as("few records are obsolete").isZero();

        for (int round = 0; round < 20; round++) {
            writeOften(200);
            log.passMs(PRUNE_INTERVAL_MS);
            long length = log.newest().endOffset() - log.firstOffset();
            assertThat(length).isLessThan(200 + 4 * log.newest().neededRecords()
                    + 2 * StateLogPruning.FEW_RECORDS);
        }
        assertThat(log.newest().endOffset()).as("at most one snapshot for each obsolete record")
                .isLessThan(2 * 20 * 200);
        for (int i = 0; i < 50; i++)
            assertThat(serve(new StateRequest.Summarize(cold(i))))
                    .isEqualTo(new SummaryResult.Summary(1, 0, i, 0));
    }

    @Test
    void manyPartitionsArePrunedInSeveralSteps() {
        int partitions = 2 * StateLogPruning.PER_STEP + 1;
        List<StateRequest<Errors>> all = new ArrayList<>();
        for (int i = 0; i < partitions; i++)
            all.add(new StateRequest.Initialize(cold(i), 1, i, GroupLeadership.UNKNOWN));
        serve(all);
        deletedTopics.add(TOPIC);
        log.passMs(PRUNE_INTERVAL_MS);
        assertThat(log.newest().neededRecords()).isEqualTo(partitions - StateLogPruning.PER_STEP);
        log.passMs(2 * StateLogPruning.PAUSE_MS);
        assertThat(log.newest().neededRecords()).isZero();
        assertThat(log.firstOffset()).isEqualTo(2L * partitions);
    }

    @Test
    void theStatesOfDeletedTopicsAreDeleted() {
        begin(1, 0, 0);
        SharePartitionId other = new SharePartitionId("crew", new Uuid(3, 4), 0);
        serve(new StateRequest.Initialize(other, 1, 0, GroupLeadership.UNKNOWN));
        deletedTopics.add(TOPIC);
        log.passMs(PRUNE_INTERVAL_MS);
        assertThat(log.committed().of(ID)).isNull();
        assertThat(log.committed().of(other)).isNotNull();
        assertThat(log.firstOffset()).isEqualTo(2);
    }

    @Test
    void theStateOfAnUnknownTopicStaysUntilARecoveryIsConfirmed() {
        begin(1, 0, 0);
        ClusterImage recovered = ClusterImage.EMPTY.replay(Events.recovered(1), 1).after();

        assertThat(prunedBy(recovered).of(ID)).isNotNull();
        assertThat(prunedBy(recovered.replay(Events.recoveryConfirmed())).of(ID)).isNull();
    }

    private ShareStates prunedBy(ClusterImage image) {
        SteppedMachine<ShareStates, ShareRecord> next = new SteppedMachine<>(new ShareLogFormat(),
                new ShareStateMachine(new ShareCoordinatorSettings(UPDATES_PER_SNAPSHOT, PRUNE_INTERVAL_MS),
                        2,
                        new ShareCoordinators.ImageMetadata(() -> image), budget),
                log.committed(), 0);
        next.passMs(PRUNE_INTERVAL_MS);
        return next.committed();
    }

    @Test
    void pruningThatFailsIsRepeated() {
        begin(1, 0, 0);
        deletedTopics.add(TOPIC);
        log.log(SteppedMachine.Log.REFUSES);
        log.passMs(PRUNE_INTERVAL_MS);
        assertThat(log.newest().of(ID)).isNotNull();
        log.log(SteppedMachine.Log.COMMITS);
        log.passMs(PRUNE_INTERVAL_MS);
        assertThat(log.newest().of(ID)).isNull();
    }

    @LevelCost.Check
    void theCostOfANewStateStaysLevel() {
        LevelCost.require(2_000, i -> {
            if (i == 2_000)
                budget.add(budget.limitBytes());
            serve(new StateRequest.Initialize(new SharePartitionId("crew", TOPIC, i), 1, 0,
                    GroupLeadership.UNKNOWN));
        });
    }
}
