package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.task.Outcome;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.metadata.CommittedIsr;
import io.tidemark.replication.metadata.IsrMember;
import io.tidemark.replication.metadata.IsrProposal;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.OneReplica.ProduceResults;
import io.tidemark.replication.request.FollowerView;
import io.tidemark.replication.request.ProduceRequest;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class IsrChangesTest {
    private static final int ALL = ProduceRequest.ALL;

    private final OneReplica it = new OneReplica();

    @Test
    void silentFollowerThatBlocksAProducerIsRemovedAfterHalfASecond() {
        it.lead(1, 1, 2, 3);
        it.passMs(5000);
        ProduceResults produceResults = it.produce(ALL);
        it.followerFetches(2, 1, 1);
        it.passMs(499);
        assertThat(it.proposed).isEmpty();

        it.passMs(1);
        assertThat(it.proposed.element().brokers()).containsExactly(1, 2);
        assertThat(produceResults.isWaiting()).isTrue();
        it.accept();
        assertThat(produceResults.error()).isEqualTo(Errors.NONE);
    }

    /**
     * A producer has a bounded number of requests in flight, so its requests to the second partition start to wait
     * when those to the first are answered.
     */
    @Test
    void silentFollowerIsRemovedAtOnceInOtherPartitions() {
        Partition blocked = it.openAnother(1);
        Partition idle = it.openAnother(2);
        it.lead(1, 1, 2, 3);
        it.produce(ALL);
        it.followerFetches(2, 1, 1);
        it.passMs(300);
        it.produce(blocked, ALL, newBatch());
        it.passMs(200);
        assertThat(it.proposed).extracting(OneReplica.Proposed::brokers)
                .containsExactly(List.of(1, 2), List.of(1, 2));
        it.proposed.clear();

        it.produce(idle, ALL, newBatch());
        assertThat(it.proposed.element().brokers()).containsExactly(1, 2);
    }

    @Test
    void followerThatFetchesAgainGetsTheFullTimeInAllPartitions() {
        Partition other = it.openAnother(1);
        it.lead(1, 1, 2, 3);
        it.produce(ALL);
        it.followerFetches(2, 1, 1);
        it.passMs(500);
        it.accept();
        it.followerFetches(3, 0, 1);
        it.produce(other, ALL, newBatch());
        it.passMs(499);
        assertThat(it.proposed).isEmpty();
        it.passMs(1);
        assertThat(it.proposed).hasSize(1);
    }

    @Test
    void leaderWithoutContactToTheControllersRemovesNoFollowers() {
        it.lead(1, 1, 2, 3);
        it.followerFetches(2, 0, 1);
        it.followerFetches(3, 0, 1);
        it.answeredMs = it.nowMs() - 1;
        it.produce(ALL);
        it.passMs(700);
        assertThat(it.proposed).isEmpty();
        it.answeredMs = it.nowMs();
        it.passMs(200);
        assertThat(it.proposed).hasSize(1);
    }

    private ByteBuffer newBatch() {
        return Batches.of(it.scheduler.clock().wallMs(), new byte[10]);
    }

    @Test
    void quickRemovalKeepsMinInsyncReplicas() {
        it.lead(1, 1, 2, 3);
        it.produce(ALL);
        it.passMs(400);
        it.followerFetches(3, 0, 1);
        it.passMs(700);
        assertThat(it.proposed.element().brokers()).as("silent for longest").containsExactly(1, 3);
        it.accept();
        it.produce(ALL);
        it.passMs(3000);
        assertThat(it.proposed).isEmpty();
    }

    @Test
    void withoutPendingProducersAFollowerMayLagForReplicaLagTimeMax() {
        it.lead(1, 1, 2, 3);
        it.produce(1);
        it.followerFetches(2, 1, 1);
        it.passMs(10_000);
        it.run(() -> it.partition.checkLag(false));
        assertThat(it.proposed).isEmpty();
        it.passMs(1);
        it.followerFetches(2, 1, 1);
        it.run(() -> it.partition.checkLag(false));
        assertThat(it.proposed.element().brokers()).containsExactly(1, 2);
    }

    @Test
    void caughtUpFollowerDoesNotLagHoweverLongItIsSilent() {
        it.lead(1, 1, 2, 3);
        it.followerFetches(2, 0, 1);
        it.followerFetches(3, 0, 1);
        it.passMs(60_000);
        it.run(() -> it.partition.checkLag(false));
        assertThat(it.proposed).isEmpty();
    }

    /** A follower sends no position in a partition without new records, so its last one may be of long ago. */
    @Test
    void firstRecordAfterALongTimeGivesFollowersTheFullTime() {
        it.lead(1, 1, 2, 3);
        it.followerFetches(2, 0, 1);
        it.followerFetches(3, 0, 1);
        it.passMs(60_000);
        it.produce(1);
        it.run(() -> it.partition.checkLag(false));
        it.passMs(10_000);
        it.run(() -> it.partition.checkLag(false));
        assertThat(it.proposed).isEmpty();
        it.followerFetches(2, 1, 1);
        it.passMs(1);
        it.run(() -> it.partition.checkLag(false));
        assertThat(it.proposed.element().brokers()).containsExactly(1, 2);
    }

    @Test
    void stalledLeaderRestartsTheQuickLagOfItsFollowers() {
        it.lead(1, 1, 2, 3);
        it.produce(ALL);
        it.process.pause();
        it.passMs(800);
        it.process.resume();
        it.passMs(450);
        assertThat(it.proposed).isEmpty();
        it.passMs(200);
        assertThat(it.proposed).isEmpty();
    }

    @Test
    void stalledLeaderRestartsTheFullLagOfItsFollowers() {
        it.lead(1, 1, 2, 3);
        it.produce(1);
        it.passMs(30_000);
        it.run(() -> it.partition.checkLag(true));
        assertThat(it.proposed).isEmpty();
        it.passMs(10_001);
        it.run(() -> it.partition.checkLag(false));
        assertThat(it.proposed.element().brokers()).containsExactly(1);
    }

    @Test
    void followerJoinsOnceItReachesTheStartOfTheLeaderEpoch() {
        it.lead(1, 1);
        it.produce(1);
        it.produce(1);
        it.lead(2, 1);
        it.followerFetches(2, 1, 2);
        assertThat(it.log.highWatermark()).isZero();
        assertThat(it.proposed).isEmpty();

        it.followerFetches(2, 2, 2);
        assertThat(it.proposed.element().proposal().newIsr())
                .containsExactly(new IsrMember(1, 10), new IsrMember(2, 20));
    }

    @Test
    void fencedBrokerOrStaleBrokerEpochDoesNotJoin() {
        it.lead(1, 1);
        it.alive.remove(2);
        it.followerFetches(2, 0, 1);
        it.followerFetches(3, 29, 0, 1);
        assertThat(it.proposed).as("KIP-841").isEmpty();
        it.followerFetches(3, 30, 0, 1);
        assertThat(it.proposed.element().brokers()).containsExactly(1, 3);
    }

    @Test
    void fetchWithAnOlderBrokerEpochIsRefused() {
        it.lead(1, 1, 2);
        ProduceResults produceResults = it.produce(ALL);
        it.registered.put(2, 21L);
        it.followerFetches(2, 21, 0, 1);
        assertThat(it.followerFetches(2, 20, 1, 1).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(produceResults.isWaiting()).isTrue();
    }

    @Test
    void proposedMemberCountsUntilTheProposalIsSettled() {
        it.lead(1, 1, 2);
        it.followerFetches(3, 0, 1);
        assertThat(it.proposed.element().brokers()).containsExactly(1, 2, 3);
        ProduceResults produceResults = it.produce(ALL);
        it.followerFetches(2, 1, 1);
        assertThat(produceResults.isWaiting()).isTrue();

        it.passMs(501);
        it.answer(new Outcome.NotDone<>(Errors.INELIGIBLE_REPLICA, "refused"));
        assertThat(produceResults.error()).isEqualTo(Errors.NONE);
    }

    @Test
    void proposedMemberCountsWhileLeadershipEnds() {
        it.lead(1, 1, 2);
        it.followerFetches(3, 0, 1);
        ProduceResults produceResults = it.produce(ALL);
        it.followerFetches(2, 1, 1);
        it.follow(3, 2);
        assertThat(produceResults.error()).as("it led on, and lacks the record")
                .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void followersAreListedWithTheirProgress() {
        it.lead(1, 1, 2);
        it.produce(1);
        it.followerFetches(2, 1, 1);
        it.passMs(40);
        assertThat(it.call(it.partition::followers)).containsExactly(new FollowerView(2, 0, 1, 40, 40, true),
                new FollowerView(3, -1, -1, 40, 40, false));
    }

    @Test
    void proposalWithoutAResponseIsRepeatedWithTheSameEpochs() {
        it.lead(1, 1, 2);
        it.followerFetches(3, 0, 1);
        IsrProposal first = it.proposed.element().proposal();
        it.answer(new Outcome.Unknown<>("no response"));
        it.passMs(100);
        assertThat(it.proposed.element().proposal()).isEqualTo(first);
    }

    @Test
    void refusalAfterALostResponseSettlesNothingUntilThePartitionEpochIncreases() {
        it.lead(1, 1, 2);
        it.followerFetches(3, 0, 1);
        it.answer(new Outcome.Unknown<>("no response"));
        it.passMs(100);
        it.answer(new Outcome.NotDone<>(Errors.INELIGIBLE_REPLICA, "refused"));
        ProduceResults produceResults = it.produce(ALL);
        it.followerFetches(2, 1, 1);
        it.passMs(501);
        assertThat(produceResults.isWaiting()).as("the first try may yet be committed").isTrue();
        assertThat(it.proposed.element().brokers()).as("the ISR as it is").containsExactly(1, 2);

        it.accept();
        assertThat(produceResults.error()).isEqualTo(Errors.NONE);
    }

    @Test
    void proposedMemberNoLongerCountsOnceTheProposalWasSurelyNotDone() {
        it.lead(1, 1, 2);
        it.followerFetches(3, 0, 1);
        ProduceResults produceResults = it.produce(ALL);
        it.followerFetches(2, 1, 1);
        it.passMs(501);
        assertThat(produceResults.isWaiting()).isTrue();
        it.answer(new Outcome.NotDone<>("no controller"));
        assertThat(produceResults.error()).isEqualTo(Errors.NONE);
    }

    @Test
    void proposalThatWasNotDoneIsRepeatedWhileAnEarlierTryMayYetBeCommitted() {
        it.lead(1, 1, 2);
        it.followerFetches(3, 0, 1);
        IsrProposal first = it.proposed.element().proposal();
        it.answer(new Outcome.Unknown<>("no response"));
        it.passMs(100);
        it.answer(new Outcome.NotDone<>("no controller"));
        ProduceResults produceResults = it.produce(ALL);
        it.followerFetches(2, 1, 1);
        it.passMs(501);
        assertThat(it.proposed.element().proposal()).isEqualTo(first);
        assertThat(produceResults.isWaiting()).isTrue();
    }

    @Test
    void refusalBecauseOfStaleEpochsWaitsForTheNextImage() {
        it.lead(1, 1, 2);
        it.followerFetches(3, 0, 1);
        it.answer(new Outcome.NotDone<>(Errors.INVALID_UPDATE_VERSION, "refused"));
        ProduceResults produceResults = it.produce(ALL);
        it.followerFetches(2, 1, 1);
        it.passMs(800);
        assertThat(it.proposed).isEmpty();
        assertThat(produceResults.isWaiting()).isTrue();

        it.lead(1, 1, 2, 3);
        assertThat(produceResults.isWaiting()).isTrue();
        it.followerFetches(3, 1, 1);
        assertThat(produceResults.error()).isEqualTo(Errors.NONE);
    }

    @Test
    void memberThatWasAcceptedInALaterLeaderEpochCountsUntilTheImage() {
        it.lead(1, 1, 2);
        it.followerFetches(3, 0, 1);
        it.answer(new Outcome.Answered<>(new CommittedIsr(2, BrokerIds.of(1, 3), 9)));
        it.passMs(100);
        it.answer(new Outcome.NotDone<>("no controller"));
        it.passMs(1_000);
        it.produce(1);
        it.followerFetches(2, 1, 1);
        assertThat(it.log.highWatermark()).isZero();
    }

    @Test
    void responseOlderThanTheImageIsIgnored() {
        it.lead(1, 1, 2);
        it.followerFetches(3, 0, 1);
        OneReplica.Proposed late = it.proposed.remove();
        it.lead(1, 1, 2, 3);
        it.lead(1, 1);
        it.run(() -> late.outcome()
                .accept(new Outcome.Answered<>(new CommittedIsr(1, BrokerIds.of(1, 2, 3), 2))));
        assertThat(it.isr()).isEqualTo(BrokerIds.of(1));
    }

    @Test
    void imageOlderThanTheResponseIsIgnored() {
        it.lead(1, 1, 2);
        it.followerFetches(3, 0, 1);
        it.accept();
        it.run(() -> it.partition
                .assign(new PartitionRegistration(1, 1, 1, BrokerIds.of(1, 2, 3), BrokerIds.of(1, 2), null)));
        assertThat(it.isr()).isEqualTo(BrokerIds.of(1, 2, 3));
    }

    @Test
    void highWatermarkWaitsBrieflyForAFollowerThatIsAboutToJoin() {
        it.lead(1, 1, 2);
        it.alive.remove(3);
        it.followerFetches(3, 0, 1);
        it.alive.add(3);
        ProduceResults produceResults = it.produce(ALL);
        it.followerFetches(2, 1, 1);
        assertThat(produceResults.isWaiting()).isTrue();
        it.passMs(1000);
        assertThat(produceResults.error()).as("it fell silent").isEqualTo(Errors.NONE);
    }

    @Test
    void fetchOfABrokerThatIsNoReplicaIsRefused() {
        it.lead(1, 1, 2, 3);
        assertThat(it.followerFetches(7, 0, 1).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void fetchInAnotherEpochIsRefusedAndDoesNotCount() {
        it.lead(2, 1, 2);
        ProduceResults produceResults = it.produce(ALL);
        assertThat(it.followerFetches(2, 1, 1).error()).isEqualTo(Errors.FENCED_LEADER_EPOCH);
        assertThat(it.followerFetches(2, 1, 3).error()).isEqualTo(Errors.UNKNOWN_LEADER_EPOCH);
        assertThat(produceResults.isWaiting()).isTrue();
    }
}
