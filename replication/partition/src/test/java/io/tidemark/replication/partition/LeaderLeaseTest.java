package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.partition.OneReplica.ProduceResults;
import io.tidemark.replication.request.ProduceRequest;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader that may have been replaced answers nothing from its own state. */
class LeaderLeaseTest {
    private static final long PRODUCER = 7;

    private final OneReplica it = new OneReplica();

    @BeforeEach
    void leadWithoutTheControllersLease() {
        it.lead(1, 1, 2, 3);
        it.holdsLease = false;
    }

    private ProduceResults waitingWrite() {
        ProduceResults write = it.produce(1);
        assertThat(write.isWaiting()).isTrue();
        return write;
    }

    /** Sends a follower the last record, and lets it report that after some time. */
    private void confirm(int follower, long afterMs) {
        long offset = it.log.logEndOffset() - 1;
        it.followerFetches(follower, offset, 1);
        it.run(() -> it.partition.sentToFollower(follower, offset, 100, 100, 1 << 20));
        it.passMs(afterMs);
        it.followerFetches(follower, offset + 1, 1);
    }

    private Errors produceSequence(int sequence) {
        return it.produce(1, Batches.idempotent(PRODUCER, (short) 0, sequence, 0, new byte[1])).error();
    }

    @Test
    void replacedLeaderSendsTheWriterOn() {
        ProduceResults write = waitingWrite();
        it.follow(2, 2);
        assertThat(write.error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void committedWriteIsAcknowledged() {
        ProduceResults write = waitingWrite();
        it.followerFetches(2, 1, 1);
        assertThat(write.isWaiting()).isTrue();
        it.followerFetches(3, 1, 1);
        assertThat(write.error()).isEqualTo(Errors.NONE);
    }

    @Test
    void writeIsAcknowledgedWhenTheLeaseReturnsButOneWithAcksAllKeepsWaiting() {
        ProduceResults write = waitingWrite();
        ProduceResults safe = it.produce(ProduceRequest.ALL);
        it.holdsLease = true;
        it.passMs(500);
        assertThat(write.error()).isEqualTo(Errors.NONE);
        assertThat(safe.isWaiting()).isTrue();
    }

    @Test
    void leaseDoesNotCountOnceTheImageHasASuccessor() {
        ProduceResults write = waitingWrite();
        it.holdsLease = true;
        it.isLedByAnother = true;
        it.passMs(900);
        assertThat(write.isWaiting()).isTrue();
    }

    @Test
    void writeTimesOutWithoutAnAcknowledgement() {
        ProduceResults write = waitingWrite();
        it.passMs(1_000);
        assertThat(write.error()).isEqualTo(Errors.REQUEST_TIMED_OUT);
    }

    @Test
    void writeKeepsWaitingWhileTheIsrIsTooSmall() {
        ProduceResults write = waitingWrite();
        it.lead(1, 1);
        assertThat(write.isWaiting()).isTrue();
        waitingWrite();
    }

    @Test
    void allFollowersTogetherGiveALeaseForAMoment() {
        it.produce(0);
        confirm(2, 10);
        waitingWrite();
        confirm(3, 10);
        assertThat(it.produce(1).error()).isEqualTo(Errors.NONE);
        it.passMs(500);
        waitingWrite();
    }

    @Test
    void fetchesThatHaveWaitedDuringAPauseGiveNoLease() {
        it.produce(0);
        for (int follower : List.of(2, 3)) {
            it.followerFetches(follower, 0, 1);
            it.run(() -> it.partition.sentToFollower(follower, 0, 100, 100, 1 << 20));
        }
        it.passMs(5_000);
        it.followerFetches(2, 1, 1);
        it.followerFetches(3, 1, 1);
        waitingWrite();
    }

    @Test
    void leaderThatNoOtherReplicaCanReplaceNeedsNoLease() {
        OneReplica alone = new OneReplica(LogConfig.DEFAULT, 1);
        alone.lead(1, 1);
        alone.loseControllers();
        assertThat(alone.produce(1).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void acksZeroDoesNotWaitAndWritesBeyondTheBoundAreRefusedBeforeTheirAppend() {
        for (int i = 0; i < it.context().limits().maxWaitingProduces(); i++)
            waitingWrite();
        long end = it.log.logEndOffset();
        assertThat(it.produce(1).error()).isEqualTo(Errors.REQUEST_TIMED_OUT);
        assertThat(it.log.logEndOffset()).isEqualTo(end);
        assertThat(it.produce(0).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void gapInTheSequenceIsAnErrorOnlyForALeaderThatIsCertainToLead() {
        it.holdsLease = true;
        assertThat(produceSequence(0)).isEqualTo(Errors.NONE);
        it.holdsLease = false;
        assertThat(produceSequence(5)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        it.holdsLease = true;
        assertThat(produceSequence(5)).isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        it.isLedByAnother = true;
        assertThat(produceSequence(5)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }
}
