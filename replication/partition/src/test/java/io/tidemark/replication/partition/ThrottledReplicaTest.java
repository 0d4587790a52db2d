package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.fetch.ShardFetchSession;
import io.tidemark.replication.fetch.ShardFetchSession.FetchParams;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.LeaderResponse;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.throttle.Throttled;
import java.nio.ByteBuffer;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Replicas with a replication throttle (KIP-73). */
class ThrottledReplicaTest {
    private static final Throttled AS_LEADER = new Throttled(true, false);
    private static final Throttled AS_FOLLOWER = new Throttled(false, true);
    private static final FetchParams WAITING = new FetchParams(1, 1 << 20, 500);
    private static final long RATE = 1_000;

    private final OneReplica it = new OneReplica();
    private final TestFetchSessions sessions = new TestFetchSessions(it);

    private void throttle(Throttled throttled) {
        it.run(() -> it.partition.throttle(throttled));
    }

    /** Makes the replica a leader with records that has exceeded its throttle, with broker 2 out of the ISR. */
    private void exhaustedLeader() {
        it.lead(1, 1, 3);
        it.produce(1);
        it.throttles.leader().setLimit(RATE);
        throttle(AS_LEADER);
        it.throttles.leader().record(2 * RATE);
    }

    // ---- as a leader

    @Test
    void followerOutsideTheIsrGetsNoRecordsWhileTheThrottleIsExceeded() {
        exhaustedLeader();
        FetchedPartition answer = it.followerFetches(2, 0, 1);
        assertThat(answer.error()).isEqualTo(Errors.NONE);
        assertThat(answer.bytes()).isZero();
        assertThat(answer.isThrottled()).isTrue();
        assertThat(it.call(it.partition::followers).getFirst().logEndOffset())
                .as("it is heard all the same").isZero();
        it.passMs(2_000);
        assertThat(it.followerFetches(2, 0, 1).bytes()).isPositive();
    }

    @Test
    void isrMemberIsNotThrottled() {
        exhaustedLeader();
        assertThat(it.followerFetches(3, 0, 1).bytes()).isPositive();
    }

    @Test
    void replicaThatIsNotListedIsNotThrottled() {
        exhaustedLeader();
        throttle(Throttled.NONE);
        assertThat(it.followerFetches(2, 0, 1).bytes()).isPositive();
        throttle(AS_FOLLOWER);
        assertThat(it.followerFetches(2, 0, 1).bytes()).isPositive();
    }

    @Test
    void consumersAreNeitherThrottledNorCounted() {
        exhaustedLeader();
        it.followerFetches(3, 1, 1);
        assertThat(it.consumerFetches(0, false).bytes()).isPositive();
        it.run(() -> it.partition.sent(new FetchReader.Consumer(false, false), 1 << 30));
        it.passMs(2_000);
        assertThat(it.throttles.leader().isExceeded()).isFalse();
    }

    @Test
    void sentRecordsCountForFollowersInTheIsrToo() {
        it.lead(1, 1, 3);
        it.produce(1, Batches.of(1, new byte[5_000]));
        it.throttles.leader().setLimit(RATE);
        throttle(AS_LEADER);
        sessions.open(follower(3, 30, 0), WAITING);
        assertThat(sessions.results).singleElement().satisfies(each -> assertThat(each.bytes()).isPositive());
        assertThat(it.throttles.leader().isExceeded()).isTrue();
    }

    @Test
    void throttledFetchWaitsAndIsServedOnceTheThrottleAllows() {
        exhaustedLeader();
        ShardFetchSession session = sessions.open(follower(2, 20, 0), WAITING);
        int fetches = 1;
        long beganMs = it.scheduler.clock().wallMs();
        while (sessions.results.stream().noneMatch(each -> each.bytes() > 0)) {
            it.passMs(500);
            sessions.fetch(session, WAITING);
            fetches++;
        }
        assertThat(it.scheduler.clock().wallMs() - beganMs).isLessThanOrEqualTo(2_500);
        assertThat(fetches).isLessThanOrEqualTo(6);
        assertThat(it.scheduler.steps()).as("nobody turned in circles").isLessThan(1_000);
    }

    @Test
    void throttledFetchIsServedWhenTheThrottleIsRemoved() {
        exhaustedLeader();
        sessions.open(follower(2, 20, 0), WAITING);
        assertThat(sessions.results).isEmpty();
        throttle(Throttled.NONE);
        assertThat(sessions.results).singleElement().satisfies(each -> assertThat(each.bytes()).isPositive());
    }

    // ---- as a follower

    @Test
    void laggingFollowerIsThrottledByWhatItHasReceived() {
        it.follow(2, 1);
        it.throttles.follower().setLimit(50);
        throttle(AS_FOLLOWER);
        assertThat(heldBackMs()).isZero();
        received(0, 5);
        assertThat(heldBackMs()).isPositive();
        it.passMs(10_000);
        assertThat(heldBackMs()).isZero();
    }

    @Test
    void caughtUpFollowerIsNotThrottled() {
        it.follow(2, 1);
        it.throttles.follower().setLimit(50);
        throttle(AS_FOLLOWER);
        received(0, 1);
        assertThat(it.throttles.follower().isExceeded()).isTrue();
        assertThat(heldBackMs()).isZero();
    }

    @Test
    void inANewEpochOnlyTheIsrIsKnownToBeCaughtUp() {
        it.follow(2, 1);
        it.throttles.follower().setLimit(50);
        throttle(AS_FOLLOWER);
        received(0, 1);
        it.follow(3, 2);
        assertThat(heldBackMs()).isZero();

        it.assign(3, 3, 2, 3);
        assertThat(heldBackMs()).isPositive();
    }

    @Test
    void followerThatIsNotListedIsNeitherThrottledNorCounted() {
        it.follow(2, 1);
        it.throttles.follower().setLimit(50);
        received(0, 5);
        assertThat(it.throttles.follower().isExceeded()).isFalse();
        it.throttles.follower().record(1 << 20);
        assertThat(heldBackMs()).isZero();
    }

    @Test
    void fetcherIsNotifiedWhenTheThrottleIsRemoved() {
        it.follow(2, 1);
        throttle(AS_FOLLOWER);
        int before = it.timesReady;
        throttle(Throttled.NONE);
        assertThat(it.timesReady).isEqualTo(before + 1);
    }

    // ---- copies of the automatic balance

    @Test
    void copyOfTheAutomaticBalanceIsLimitedWithoutAnyConfig() {
        it.follow(2, 1);
        it.throttles.balance().limit(Set.of(it.partition.id()), 50);
        assertThat(heldBackMs()).isZero();
        received(0, 5);
        assertThat(heldBackMs()).isPositive();
        assertThat(it.throttles.balance().copiedBytes()).isPositive();
        it.throttles.balance().limit(Set.of(), 50);
        assertThat(heldBackMs()).isZero();
    }

    @Test
    void otherReplicasAreNeitherLimitedNorCountedByTheAutomaticBalance() {
        it.follow(2, 1);
        TopicIdPartition other = new TopicIdPartition(Uuid.ONE_UUID, 7, "other");
        it.throttles.balance().limit(Set.of(other), 50);
        received(0, 5);
        it.throttles.balance().record(other, 1 << 20);
        assertThat(heldBackMs()).isZero();
        assertThat(it.throttles.balance().copiedBytes()).isEqualTo(1 << 20);
    }

    @Test
    void longerWaitCountsWhereAnOperatorLimitsTheSameReplica() {
        it.follow(2, 1);
        throttle(AS_FOLLOWER);
        it.throttles.follower().setLimit(50);
        it.throttles.balance().limit(Set.of(it.partition.id()), 1 << 20);
        received(0, 5);
        assertThat(heldBackMs()).isPositive();
    }

    @Test
    void appendedBytesAreTakenOnce() {
        it.lead(1, 1, 3);
        it.produce(1, Batches.of(1, new byte[5_000]));
        assertThat(it.call(it.partition::takeAppendedBytes)).isGreaterThan(5_000);
        assertThat(it.call(it.partition::takeAppendedBytes)).isZero();
    }

    // ---- helpers

    private long heldBackMs() {
        return it.call(it.partition.fetching()::throttledMs);
    }

    private void received(long offset, long highWatermark) {
        ByteBuffer batch = Batches.placed(offset, 1, 1, new byte[100]);
        it.run(() -> it.partition.fetching().fetched(
                new FetchPosition(2, 1, offset, -1, 0, FetchReader.Follower.ALL_VERIFIED),
                new LeaderResponse(Errors.NONE, highWatermark, 0, null, batch)));
        assertThat(it.log.logEndOffset()).isEqualTo(offset + 1);
    }

    private static PartitionFetch follower(int brokerId, long brokerEpoch, long offset) {
        return new PartitionFetch(
                new FetchReader.Follower(brokerId, brokerEpoch, 0, FetchReader.Follower.ALL_VERIFIED), offset,
                1, -1, 1 << 20);
    }
}
