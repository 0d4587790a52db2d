package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.partition.OneReplica.ProduceResults;
import io.tidemark.replication.request.ProduceRequest;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** A leader that reaches only its clients does not acknowledge records that it may have to truncate. */
class DelayedAcksTest {
    private final OneReplica it = new OneReplica();

    @Test
    void replacedLeaderSendsTheWriterOn() {
        ProduceResults write = delayedWrite();
        it.follow(2, 2);
        assertThat(write.error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void replicatedWriteIsAcknowledgedAtOnce() {
        ProduceResults write = delayedWrite();
        it.followerFetches(2, 1, 1);
        it.followerFetches(3, 1, 1);
        assertThat(write.error()).isEqualTo(Errors.NONE);
    }

    @Test
    void writeIsAcknowledgedWhenTheControllersHaveHadTimeToSendAnElection() {
        delayedWrite();
        it.mayLackElections = false;
        checkAfterMs(DelayedAcks.CATCH_UP_MS - 1);
        ProduceResults write = it.produce(1);
        assertThat(write.isWaiting()).isTrue();
        checkAfterMs(1);
        assertThat(write.error()).isEqualTo(Errors.NONE);
    }

    @Test
    void electionThatArrivesAfterTheFirstHeartbeatSendsTheWriterOn() {
        ProduceResults write = delayedWrite();
        it.mayLackElections = false;
        checkAfterMs(250);
        it.follow(2, 2);
        assertThat(write.error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void controllerThatWasPausedTooProvesNothing() {
        it.survivesShortOutage = true;
        it.lead(1, 1, 2, 3);
        it.resumedMs = it.nowMs();
        checkAfterMs(DelayedAcks.CATCH_UP_MS);
        assertThat(it.produce(1).isWaiting()).isTrue();
        checkAfterMs(1);
        assertThat(it.produce(1).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void writeIsAcknowledgedAtItsTimeout() {
        ProduceResults write = delayedWrite();
        checkAfterMs(1_000);
        assertThat(write.error()).isEqualTo(Errors.NONE);
    }

    @Test
    void lastBrokerContinuesAfterTwelveSeconds() {
        cutOff(1, 2, 3);
        it.passMs(11_200);
        ProduceResults write = it.produce(1);
        assertThat(write.isWaiting()).isTrue();
        checkAfterMs(100);
        assertThat(write.error()).isEqualTo(Errors.NONE);
        assertThat(it.produce(1).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void leaderThatWasReplacedDuringItsPauseSendsTheWriterOn() {
        ProduceResults write = writeAfterPause();
        it.follow(2, 2);
        assertThat(write.error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void replicatedWriteAfterAPauseIsAcknowledgedWithoutControllers() {
        ProduceResults write = writeAfterPause();
        it.followerFetches(2, 1, 1);
        it.followerFetches(3, 1, 1);
        assertThat(write.error()).isEqualTo(Errors.NONE);
    }

    @Test
    void lastBrokerContinuesTwelveSecondsAfterItsPause() {
        writeAfterPause();
        checkAfterMs(12_000);
        assertThat(it.produce(1).isWaiting()).isTrue();
        checkAfterMs(1);
        assertThat(it.produce(1).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void nothingIsDelayedWhileAMemberFetches() {
        cutOff(1, 2, 3);
        it.followerFetches(2, 0, 1);
        assertThat(it.produce(1).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void nothingIsDelayedIfTheControllersWaitForThisLeader() {
        it.survivesShortOutage = true;
        cutOff(1, 2, 3);
        assertThat(it.produce(1).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void nothingIsDelayedWithoutOtherMembers() {
        cutOff(1);
        it.resumedMs = it.nowMs();
        assertThat(it.produce(1).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void acksZeroAndWritesBeyondTheBoundAreNotDelayed() {
        cutOff(1, 2, 3);
        assertThat(it.produce(0).error()).isEqualTo(Errors.NONE);
        for (int i = 0; i < it.context().limits().maxWaitingProduces(); i++)
            assertThat(it.produce(1).isWaiting()).isTrue();
        assertThat(it.produce(1).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void writersThatDoNotWaitForReplicationAreReportedOnceAMinute() {
        it.lead(1, 1, 2, 3);
        it.produce(ProduceRequest.ALL);
        assertThat(it.asyncReports).isZero();
        it.produce(1);
        it.produce(1);
        assertThat(it.asyncReports).isEqualTo(1);
        it.passMs(LeaderAppends.ASYNC_REPORT_INTERVAL_MS);
        it.produce(0);
        assertThat(it.asyncReports).isEqualTo(2);
    }

    @Test
    void firstWriterIsSentOnIfItsLeaderWasCutOffUnnoticed() {
        ProduceResults write = firstWrite();
        it.follow(2, 2);
        assertThat(write.error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void firstWriteIsAcknowledgedOnceItIsReplicated() {
        ProduceResults write = firstWrite();
        it.followerFetches(2, 1, 1);
        it.followerFetches(3, 1, 1);
        assertThat(write.error()).isEqualTo(Errors.NONE);
    }

    @Test
    void firstWriteIsAcknowledgedOnceTheControllersKnowOfItsWriter() {
        ProduceResults write = firstWrite();
        it.awaitsAsyncTopic = false;
        checkAfterMs(1);
        assertThat(write.error()).isEqualTo(Errors.NONE);
        assertThat(it.produce(1).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void writerContinuesIfTheControllersFailToRecordIt() {
        firstWrite();
        it.passMs(DelayedAcks.MAX_REPORT_MS - 1);
        ProduceResults write = it.produce(1);
        assertThat(write.isWaiting()).isTrue();
        checkAfterMs(1);
        assertThat(write.error()).isEqualTo(Errors.NONE);
    }

    @Test
    void firstWriteIsNotDelayedWithoutOtherMembers() {
        it.awaitsAsyncTopic = true;
        it.lead(1, 1);
        assertThat(it.produce(1).error()).isEqualTo(Errors.NONE);
    }

    private ProduceResults firstWrite() {
        it.awaitsAsyncTopic = true;
        it.lead(1, 1, 2, 3);
        ProduceResults write = it.produce(1);
        assertThat(write.isWaiting()).isTrue();
        return write;
    }

    private ProduceResults delayedWrite() {
        cutOff(1, 2, 3);
        ProduceResults write = it.produce(1);
        checkAfterMs(250);
        assertThat(write.isWaiting()).isTrue();
        return write;
    }

    /** The leader first reads a fetch that has waited in its socket. */
    private ProduceResults writeAfterPause() {
        cutOff(1, 2, 3);
        it.passMs(14_000);
        it.resumedMs = it.nowMs();
        it.followerFetches(2, 0, 1);
        ProduceResults write = it.produce(1);
        assertThat(write.isWaiting()).isTrue();
        return write;
    }

    private void cutOff(int... isr) {
        it.lead(1, isr);
        it.answeredMs = it.nowMs();
        it.passMs(750);
        it.mayLackElections = true;
    }

    private void checkAfterMs(long ms) {
        it.passMs(ms);
        it.run(() -> it.partition.checkLag(false));
    }
}
