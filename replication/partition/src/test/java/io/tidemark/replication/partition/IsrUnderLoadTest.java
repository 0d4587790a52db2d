package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.disk.DirectoryWrites;
import io.tidemark.common.peer.Allowance;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.ProduceRequest;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the ISR keeps followers that are busy, and loses those that are slow. */
class IsrUnderLoadTest {
    private static final int MIB = 1 << 20;

    private final OneReplica it = new OneReplica(LogConfig.DEFAULT, 2, 1_000);

    private void sweep() {
        it.run(() -> it.partition.checkLag(false));
    }

    private void produce(int records) {
        for (int i = 0; i < records; i++)
            it.produce(1);
    }

    @Test
    void followerThatIsAlwaysAFewFetchesBehindStays() {
        it.lead(1, 1, 2, 3);
        produce(5);
        for (int offset = 0; offset < 300; offset++) {
            produce(1);
            it.followerFetches(2, offset, 1);
            it.followerFetches(3, offset, 1);
            it.passMs(100);
            sweep();
        }
        assertThat(it.proposed).isEmpty();
    }

    @Test
    void followerThatHasJustJoinedIsNotRemovedForItsPast() {
        it.lead(1, 1, 2);
        produce(3);
        it.passMs(60_000);
        it.followerFetches(2, 1, 1);
        it.followerFetches(3, 1, 1);
        it.accept();
        it.followerFetches(2, 3, 1);
        sweep();
        assertThat(it.isr().size()).isEqualTo(3);
        assertThat(it.proposed).isEmpty();
    }

    @Test
    void laggingFollowerThatCopiesStaysIfMinInsyncReplicasNeedsIt() {
        it.lead(1, 1, 2, 3);
        produce(100);
        for (int second = 1; second <= 12; second++) {
            it.passMs(1_000);
            it.followerFetches(2, second, 1);
            it.followerFetches(3, 2L * second, 1);
        }
        sweep();
        assertThat(it.proposed.element().brokers()).containsExactly(1, 3);
    }

    @Test
    void followersStayIfTheWritersAreTooFastForAllOfThem() {
        lagWhileBroker3CopiesEachSecond(2);
        assertThat(it.proposed).isEmpty();
    }

    @Test
    void suchFollowersLeaveTogetherIfTheLeaderMayRemainAlone() {
        it.lead(1, 1, 2, 3);
        it.run(() -> it.partition.assign(Objects.requireNonNull(it.partition.registration()), 1));
        lagWhileBroker3CopiesEachSecond(2);
        assertThat(it.proposed.element().brokers()).containsExactly(1);
    }

    @Test
    void laggingFollowerLeavesIfTheOtherHasMostOfWhatItLacks() {
        lagWhileBroker3CopiesEachSecond(6);
        assertThat(it.proposed.element().brokers()).containsExactly(1, 3);
    }

    private void lagWhileBroker3CopiesEachSecond(int records) {
        it.lead(1, 1, 2, 3);
        produce(100);
        for (int second = 0; second < 12; second++) {
            long offset = second;
            it.followerFetches(2, offset, 1);
            it.followerFetches(3, records * offset, 1);
            it.run(() -> it.partition.sentToFollower(2, offset, MIB, MIB, MIB));
            it.run(() -> it.partition.sentToFollower(3, records * offset, MIB, MIB, MIB));
            it.passMs(1_000);
        }
        sweep();
    }

    @Test
    void followerHasTimeToReceiveALargeResponse() {
        it.lead(1, 1, 2, 3);
        new TestWrite(it.partition, ProduceRequest.ALL, 10).admit(it);
        it.followerFetches(2, 1, 1);
        it.run(() -> it.partition.sentToFollower(3, 0, MIB, MIB, MIB));
        it.passMs(2_400);
        assertThat(it.proposed).isEmpty();
        it.passMs(200);
        assertThat(it.proposed.element().brokers()).containsExactly(1, 2);
    }

    @Test
    void followerWhoseResponsesAreFilledByOtherPartitionsIsNotSilent() {
        it.lead(1, 1, 2, 3);
        it.followerFetches(3, 0, 1);
        new TestWrite(it.partition, ProduceRequest.ALL, 10).admit(it);
        it.followerFetches(2, 1, 1);
        PartitionFetch withoutRoom = new PartitionFetch(
                new FetchReader.Follower(3, 30, 0, FetchReader.Follower.ALL_VERIFIED), 0, 1,
                PartitionFetch.NO_EPOCH, 0);
        for (int i = 0; i < 20; i++) {
            it.passMs(100);
            it.run(() -> it.partition.fetchAgain(withoutRoom, false));
        }
        assertThat(it.proposed).isEmpty();
    }

    @Test
    void followerHasTimeToCreateTheLogOfANewPartition() {
        it.lead(0, 1, 2, 3);
        new TestWrite(it.partition, ProduceRequest.ALL, 10).admit(it);
        it.followerFetches(2, 1, 0);
        assertBroker3LeavesAfter(2_500);
    }

    @ParameterizedTest
    @CsvSource({"0, 500", "4000, 4500", "7500, 8000"})
    void silentFollowerHasTheQuickLagAndTheAllowanceOfTheNode(int allowanceMs, int leavesAfterMs) {
        it.allowanceMs = allowanceMs;
        it.lead(1, 1, 2, 3);
        new TestWrite(it.partition, ProduceRequest.ALL, 10).admit(it);
        it.followerFetches(2, 1, 1);
        assertBroker3LeavesAfter(leavesAfterMs);
    }

    @Test
    void followerHasThatTimeUntilItReportsTheFirstRecord() {
        it.lead(0, 1, 2, 3);
        it.followerFetches(3, 0, 0);
        new TestWrite(it.partition, ProduceRequest.ALL, 10).admit(it);
        it.followerFetches(2, 1, 0);
        assertBroker3LeavesAfter(2_500);
    }

    @Test
    void leaderWithoutControllersDoesNotFailWritesWhileItsFollowersAreBusy() {
        it.lead(1, 1, 2);
        it.loseControllers();
        TestWrite write = new TestWrite(it.partition, ProduceRequest.ALL, 10).admit(it);
        it.run(() -> it.partition.sentToFollower(2, 0, MIB, MIB, MIB));
        it.passMs(2_400);
        assertThat(write.results.isWaiting()).isTrue();
        it.passMs(200);
        assertThat(it.isLeaderStale).isTrue();
    }

    @Test
    void followerHasTimeForABlockedWriteUnderOverload() {
        it.lead(1, 1, 2, 3);
        for (int i = 0; i < 10; i++)
            new TestWrite(it.partition, ProduceRequest.ALL, 1_000_000).admit(it);
        it.followerFetches(2, it.log.logEndOffset(), 1);
        it.run(() -> it.partition.sentToFollower(3, 0, MIB, MIB, MIB));
        assertBroker3LeavesAfter(8_000);
    }

    private void assertBroker3LeavesAfter(int ms) {
        for (int passed = 0; passed < ms; passed += 100) {
            assertThat(it.proposed).isEmpty();
            it.passMs(100);
        }
        assertThat(it.proposed.element().brokers()).containsExactly(1, 2);
    }

    @Test
    void followerThatHoldsWritersBackAndIsMuchSlowerThanAnotherLeaves() {
        saturateFor15Seconds(10, MIB);
        assertThat(it.proposed.element().brokers()).containsExactly(1, 2);
    }

    @Test
    void slowFollowerThatCatchesUpStaysOutForTheLagTime() {
        removeSlowFollowerAndLetItCatchUp();
        it.passMs(10_001);
        sweep();
        assertThat(it.proposed.element().brokers()).containsExactly(1, 2, 3);
    }

    @Test
    void slowFollowerJoinsAtOnceIfMinInsyncReplicasNeedsIt() {
        removeSlowFollowerAndLetItCatchUp();
        it.alive.remove(2);
        it.lead(1, 1);
        sweep();
        assertThat(it.proposed.element().brokers()).containsExactly(1, 3);
    }

    private void removeSlowFollowerAndLetItCatchUp() {
        saturateFor15Seconds(10, MIB);
        it.accept();
        for (int i = 0; i < 10; i++)
            it.followerFetches(2, it.log.logEndOffset(), 1);
        it.followerFetches(3, it.log.logEndOffset(), 1);
        assertThat(it.proposed).isEmpty();
    }

    /** Its small responses queue behind those of other lanes, and bring it as far as the other's large ones. */
    @Test
    void followerThatSeemsSlowButLagsNoMoreThanAnotherStays() {
        it.lead(1, 1, 2, 3);
        for (int i = 0; i < 100; i++)
            new TestWrite(it.partition, ProduceRequest.ALL, 1_000_000).admit(it);
        for (int offset = 1; offset <= 15_000 / 400; offset++) {
            it.run(() -> it.partition.sentToFollower(2, 0, MIB, MIB, MIB));
            it.run(() -> it.partition.sentToFollower(3, 0, MIB / 8, MIB / 8, MIB));
            it.passMs(400);
            it.followerFetches(2, offset, 1);
            it.followerFetches(3, offset, 1);
            sweep();
        }
        assertThat(it.proposed).isEmpty();
    }

    @Test
    void followerThatIsHalfAsFastAsAnotherStays() {
        saturateFor15Seconds(200, MIB);
        assertThat(it.proposed).isEmpty();
    }

    @Test
    void slowFollowerStaysWhileTheLeadersDiskLimitsTheWritersToo() {
        it.store.directories().getFirst().paceBy(new DirectoryWrites() {
            @Override
            public double bytesPerMs() {
                return 10_000;
            }
        });
        saturateFor15Seconds(10, MIB);
        assertThat(it.proposed).isEmpty();
    }

    @Test
    void slowFollowerStaysWhileOnlyThePageCacheHidesTheLeadersSlowDisk() {
        it.store.directories().getFirst().paceBy(new DirectoryWrites() {
            @Override
            public boolean isBehind() {
                return true;
            }
        });
        saturateFor15Seconds(10, MIB);
        assertThat(it.proposed).isEmpty();
    }

    @Test
    void followerThatIsOnlyFurtherAwayStays() {
        saturateFor15Seconds(10, 10 * MIB);
        assertThat(it.proposed).isEmpty();
    }

    @Test
    void noFollowerIsSlowOnAStarvedMachine() {
        it.allowanceMs = Allowance.MAX_MS;
        saturateFor15Seconds(10, MIB);
        assertThat(it.proposed).isEmpty();
    }

    /** Broker 3 takes 400 ms for each batch. */
    private void saturateFor15Seconds(int msOfBroker2, int fetchBytesOfBroker3) {
        it.lead(1, 1, 2, 3);
        for (int i = 0; i < 100; i++)
            new TestWrite(it.partition, ProduceRequest.ALL, 1_000_000).admit(it);
        for (int offset = 1; offset <= 15_000 / 400; offset++) {
            it.run(() -> it.partition.sentToFollower(2, 0, MIB, MIB, MIB));
            it.run(() -> it.partition.sentToFollower(3, 0, MIB, MIB, fetchBytesOfBroker3));
            it.passMs(msOfBroker2);
            it.followerFetches(2, it.log.logEndOffset(), 1);
            it.passMs(400 - msOfBroker2);
            it.followerFetches(3, offset, 1);
            sweep();
        }
    }
}
