package io.tidemark.broker.mirror.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.mirror.client.SourceAddress;
import io.tidemark.common.id.Era;
import io.tidemark.common.metadata.record.MirrorBounds;
import io.tidemark.common.mirror.CopyAdjustment;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.CopyState;
import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.metadata.Mirroring;
import io.tidemark.replication.partition.OneReplica;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** A copy has the offsets 0 and 1 of epoch 1, from a leader of epoch 3. Then the source elects another leader. */
@ParameterizedClass(name = "compacted: {0}, marked as compacted: {1}")
@CsvSource({"true, false", "false, true"})
class CopySessionTest {
    private static final int OWN_EPOCH = Era.firstEpoch(1);

    private final boolean isCompacted;
    private final OneReplica replica;
    private PartitionCopy copy;

    CopySessionTest(boolean isCompacted, boolean isMarked) {
        this.isCompacted = isCompacted;
        replica = new OneReplica(
                LogConfig.DEFAULT
                        .with(new LogConfig.Compaction(isCompacted, 0.5, 0, Long.MAX_VALUE,
                                1_000)),
                2);
        replica.lead(OWN_EPOCH, new Mirroring(true, 1, MirrorBounds.getDefaultInstance(), false));
        copy = new PartitionCopy(replica.scheduler.clock(),
                new CopyAssignment(OneReplica.id(), OWN_EPOCH, Uuid.ONE_UUID, false, isMarked),
                Objects.requireNonNull(replica.partition.mirroring()));
        CopySession first = connect(3, Map.of());
        fetch(first, 0, 1);
        fetch(first, 1, 1);
    }

    /** A replica that has copied a compacted log lets an epoch end at its last remaining record. */
    @Test
    void aGapAtTheEndOfAnEpochIsNoDivergenceIfTheSourceContinuesTheFormerLeader() {
        CopySession session = connect(4, Map.of(1, new EpochEndOffset(1, 1), 3, new EpochEndOffset(3, 9)));
        assertThat(progress().getState()).isEqualTo(CopyState.CONNECTING);

        fetch(session, 8, 3);

        assertThat(progress().getState()).isEqualTo(CopyState.COPYING);
        assertThat(progress().getLogEndOffset()).isEqualTo(9);
    }

    @Test
    void aSourceWithoutTheFormerLeadersEpochIsComparedByTheLastRecord() {
        connect(4, Map.of(1, new EpochEndOffset(1, 1), 3, new EpochEndOffset(2, 9)));

        assertThat(progress().getState()).isEqualTo(CopyState.DIVERGED);
    }

    /** The records are in the leader's active segment, but a follower may have rolled and compacted them. */
    @Test
    void aCompactedCopyIsNeverTruncated() {
        connect(4, Map.of(1, new EpochEndOffset(1, 1), 3, new EpochEndOffset(1, 1)));

        assertThat(progress().hasResumption()).isFalse();
        assertThat(progress().getProblem()).contains("offsets 1 to 1", "was compacted", "failover --topics");
    }

    @Test
    void aNewLeaderCopiesNothingBeforeItsFollowersHaveDroppedTheirOwnEnds() {
        PartitionCopy next = replica
                .call(() -> new PartitionCopy(replica.scheduler.clock(), copy.assignment(),
                        Objects.requireNonNull(replica.partition.mirroring())));
        replica.followerFetches(2, 2, OWN_EPOCH);
        assertThat(replica.call(next::heldMs)).isPositive();
        replica.followerFetches(3, 2, OWN_EPOCH);
        assertThat(replica.call(next::heldMs)).isZero();
    }

    @Test
    void aTruncationIsOfferedOnlyAfterAFetchHasFoundTheSameTopic() {
        copy = replica.call(() -> new PartitionCopy(replica.scheduler.clock(),
                new CopyAssignment(OneReplica.id(), OWN_EPOCH, Uuid.ONE_UUID, false, false),
                Objects.requireNonNull(replica.partition.mirroring())));
        CopySession session = connect(4, Map.of(1, new EpochEndOffset(1, 1)));
        assertThat(progress().hasResumption()).isFalse();
        replica.run(() -> session.onError(Errors.OFFSET_OUT_OF_RANGE));
        assertThat(progress().hasResumption()).isEqualTo(!isCompacted);
    }

    @Test
    void aGapIsPassedAndReportedForAVerification() {
        assertThat(progress().getGaps().getEndOffset()).isZero();

        fetch(connect(4, Map.of(1, new EpochEndOffset(1, 2), 3, new EpochEndOffset(3, 9))), 8, 3);

        assertThat(progress().getGaps()).matches(gaps -> gaps.getEndOffset() == 9 && gaps.getObserved());
    }

    @Test
    void aNewLeaderAssumesGapsInAllThatItHas() {
        PartitionCopy next = replica
                .call(() -> new PartitionCopy(replica.scheduler.clock(), copy.assignment(),
                        Objects.requireNonNull(replica.partition.mirroring())));

        assertThat(replica.call(() -> next.progress(false)).getGaps())
                .matches(gaps -> gaps.getEndOffset() == 2 && !gaps.getObserved());
    }

    @Test
    void aGapInATopicThatIsNotKnownAsCompactedIsFirstNotedInTheMetadata() {
        copy = replica.call(() -> new PartitionCopy(replica.scheduler.clock(),
                new CopyAssignment(OneReplica.id(), OWN_EPOCH, Uuid.ONE_UUID, false, false),
                Objects.requireNonNull(replica.partition.mirroring())));
        CopySession session = connect(4, Map.of(1, new EpochEndOffset(1, 2)));

        fetch(session, 8, 3);

        assertThat(progress().getLogEndOffset()).isEqualTo(isCompacted ? 9 : 2);
        assertThat(copy.adjustment().filter(CopyAdjustment::getCompacted).isPresent())
                .isEqualTo(!isCompacted);
    }

    @Test
    void aGapAtTheEndIsFilledOnlyIfKafkaHasTwiceReturnedNothingForACompactedTopic() {
        CopySession session = connect(4, Map.of(3, new EpochEndOffset(3, 9)));
        fetch(session, 1, 1);
        fetchNothing(session, true, true);
        fetchNothing(session, false, true);
        fetchNothing(session, true, false);
        assertThat(progress().getLogEndOffset()).isEqualTo(2);
        replica.passMs(5_001);
        assertThat(progress().getProblem()).contains("returns no records from offset 2");

        fetchNothing(session, true, true);
        assertThat(progress().getLogEndOffset()).isEqualTo(isCompacted ? 9 : 2);
    }

    private void fetchNothing(CopySession session, boolean hadRoom, boolean isFromKafka) {
        replica.run(() -> {
            session.beginFetch(true);
            session.onFetched(session.withEndGapFilled(new SourceBatches(ByteBuffer.allocate(0), 0, 9),
                    hadRoom, isFromKafka), false);
        });
    }

    @Test
    void nothingIsFetchedWhileTheLastBatchIsLoadedForTheComparison() {
        CopySession session = connect(4, Map.of(3, new EpochEndOffset(3, 9)));
        replica.followerFetches(2, 2, OWN_EPOCH);
        replica.followerFetches(3, 2, OWN_EPOCH);
        assertThat(replica.call(session::heldMs)).isZero();
        replica.evict();

        fetch(session, 1, 2);
        assertThat(session.step()).isEqualTo(CopySession.Step.COMPARE);
        assertThat(replica.call(session::heldMs)).isPositive();
        for (int i = 0; i < 10 && replica.call(session::heldMs) > 0; i++) replica.runLoads();
        assertThat(replica.call(session::heldMs)).isZero();

        fetch(session, 1, 2);
        assertThat(progress().getState()).isEqualTo(CopyState.DIVERGED);
    }

    private CopySession connect(int sourceEpoch, Map<Integer, EpochEndOffset> epochEnds) {
        return replica.call(() -> {
            CopySession session = Objects.requireNonNull(
                    copy.located(
                            new SourceLeader(new SourceAddress("source", 1), sourceEpoch, Uuid.ONE_UUID,
                                    replica.scheduler.clock().monotonicMs())));
            while (session.confirm() && session.step() == CopySession.Step.FIND_EPOCH_END)
                session.onEpochEnd(Objects.requireNonNull(epochEnds.get(session.askedEpoch())));
            return session;
        });
    }

    private void fetch(CopySession session, long offset, int epoch) {
        ByteBuffer batch = MemoryRecords.withRecords(offset, Compression.NONE, epoch,
                new SimpleRecord(replica.scheduler.clock().wallMs(), new byte[1], new byte[1])).buffer();
        replica.run(() -> {
            session.beginFetch(true);
            session.onFetched(new SourceBatches(batch, 0, 9), false);
        });
    }

    private CopyProgress progress() {
        return replica.call(() -> copy.progress(false));
    }
}
