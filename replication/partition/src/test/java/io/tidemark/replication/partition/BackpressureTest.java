package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.flow.BackpressureView;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BackpressureTest {
    private static final int ALL = ProduceRequest.ALL;
    private static final int MB = 1_000_000;

    /** The batches of 1 MB that fill the smallest shared window. */
    private static final int FIRST_WINDOW = 5;

    private final OneReplica it = new OneReplica();

    @BeforeEach
    void lead() {
        it.lead(1, 1, 2, 3);
    }

    private TestWrite write(int acks) {
        return new TestWrite(it.partition, acks, MB).admit(it);
    }

    private List<TestWrite> flood(int batches) {
        return Stream.generate(() -> write(1)).limit(batches).toList();
    }

    private void followersReach(long offset) {
        it.followerFetches(2, offset, 1);
        it.followerFetches(3, offset, 1);
    }

    private BackpressureView view() {
        return it.call(it.partition::backpressure);
    }

    @Test
    void writesBeyondTheWindowWaitWithoutAnErrorAndKeepTheirOrder() {
        List<TestWrite> writes = flood(12);
        assertThat(it.log.logEndOffset()).isEqualTo(FIRST_WINDOW);
        assertThat(writes.getLast().results.results).isEmpty();

        followersReach(FIRST_WINDOW);
        for (int i = 0; i < writes.size(); i++)
            assertThat(writes.get(i).results.results.getFirst().baseOffset()).isEqualTo(i);
    }

    @Test
    void windowGrowsWithTheRateOfReplicationUpToItsLimit() {
        flood(100);
        followersReach(it.log.logEndOffset());
        assertThat(view().unreplicatedBytes()).isBetween(10L * MB, 20L * MB);
        followersReach(it.log.logEndOffset());
        followersReach(it.log.logEndOffset());
        assertThat(view().unreplicatedBytes()).isBetween(32L << 20, 33L << 20);
    }

    @Test
    void waitInTheConnectionIsReportedAndOverlappingOnesCountOnce() {
        for (long passedMs : List.of(1_000, 100)) {
            it.passMs(passedMs);
            TestWrite write = new TestWrite(it.partition, ALL, MB);
            write.heldMs = 300;
            assertThat(write.admit(it).hasProceeded).isTrue();
        }
        assertThat(view().isActive()).isTrue();
        assertThat(view().heaviestWriter()).isEqualTo("loader");
        assertThat(view().heldMs()).isEqualTo(400);
    }

    @Test
    void roundTripIsThatOfTheFarthestFollower() {
        assertThat(it.call(it.partition::followerRoundTripMs)).isZero();
        new TestWrite(it.partition, ALL, 100).admit(it);
        followersReach(0);
        for (int follower : List.of(2, 3))
            it.run(() -> it.partition.sentToFollower(follower, 0, 100, 100, MB));
        it.passMs(10);
        it.followerFetches(2, 1, 1);
        it.passMs(30);
        it.followerFetches(3, 1, 1);
        assertThat(it.call(it.partition::followerRoundTripMs)).isEqualTo(40);
    }

    @Test
    void partitionsShareOneWindowAndTakeTurns() {
        flood(20);
        List<TestWrite> others = IntStream.rangeClosed(1, 3)
                .mapToObj(each -> new TestWrite(it.openAnother(each), 1, MB).admit(it)).toList();
        assertThat(others).noneMatch(each -> each.hasProceeded);
        followersReach(3);
        assertThat(others).allMatch(each -> each.hasProceeded);
        assertThat(view().heldWrites()).isPositive();
    }

    @Test
    void lightWriterOfTheSamePartitionDoesNotWaitForTheBacklogOfOthers() {
        flood(100);
        TestWrite light = new TestWrite(it.partition, 1, 100);
        light.writer = "shop";
        light.admit(it);
        followersReach(FIRST_WINDOW);
        assertThat(light.results.results).extracting(ProduceResult::baseOffset)
                .containsExactly((long) FIRST_WINDOW);
        assertThat(view().heldWrites()).isEqualTo(101 - it.log.logEndOffset());
    }

    private TestWrite writeOfShop(int bytes) {
        return writeOfShop(ALL, bytes);
    }

    private TestWrite writeOfShop(int acks, int bytes) {
        TestWrite write = new TestWrite(it.partition, acks, bytes);
        write.writer = "shop";
        return write.admit(it);
    }

    /** Leaves a backlog of 600 ms, with a full window and a full reserve. */
    private void floodForLong() {
        flood(20);
        it.passMs(300);
        followersReach(1);
        it.passMs(300);
    }

    @Test
    void lightWriterPassesAFullWindowWithinTheReserveAndInItsOwnOrder() {
        floodForLong();
        assertThat(writeOfShop(100_000).hasProceeded).isTrue();
        assertThat(writeOfShop(100_000).hasProceeded).isFalse();
        assertThat(writeOfShop(100).hasProceeded).isFalse();
    }

    @Test
    void lightWriterThatHadToQueueIsReleasedFromTheReserve() {
        flood(20);
        it.passMs(300);
        followersReach(1);
        List<TestWrite> light = List.of(writeOfShop(50_000), writeOfShop(50_000));
        assertThat(light).noneMatch(each -> each.hasProceeded);
        it.passMs(400);
        assertThat(light).allMatch(each -> each.hasProceeded);
    }

    @Test
    void lightWriterWithAcksOnePassesAFullWindowWithinTheReserve() {
        floodForLong();
        assertThat(writeOfShop(1, 100_000).hasProceeded).isTrue();
        List<TestWrite> queued = List.of(writeOfShop(1, 100_000), writeOfShop(1, 100));
        assertThat(queued).noneMatch(each -> each.hasProceeded);
    }

    @Test
    void lightWriterOfAnotherPartitionDoesNotWait() {
        flood(20);
        assertThat(new TestWrite(it.openAnother(1), ALL, 16_000).admit(it).hasProceeded).isTrue();
    }

    @Test
    void stalledPartitionReturnsTheSharedWindow() {
        it.lead(1, 1, 2);
        flood(FIRST_WINDOW);
        TestWrite own = write(ALL);
        TestWrite other = new TestWrite(it.openAnother(1), ALL, MB).admit(it);
        it.passMs(2_600);
        assertThat(other.hasProceeded).isTrue();
        assertThat(own.hasProceeded).isFalse();
    }

    @Test
    void abandonedWriteIsDroppedWithoutWaitingForItsTurn() {
        flood(FIRST_WINDOW + 1);
        TestWrite write = write(ALL);
        write.isAbandoned = true;
        it.passMs(100);
        assertThat(write.isDropped).isTrue();
        followersReach(FIRST_WINDOW);
        assertThat(write.hasProceeded).isFalse();
    }

    @Test
    void heldWriteIsRefusedBeforeItsAppendWhenTheLeadershipIsLost() {
        TestWrite write = flood(10).getLast();
        it.follow(2, 2);
        assertThat(write.results.error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(view().unreplicatedBytes()).isZero();
    }

    @Test
    void heldWriteIsRefusedBeforeItsAppendWhenTheIsrBecomesTooSmall() {
        flood(FIRST_WINDOW);
        TestWrite write = write(ALL);
        it.lead(1, 1);
        assertThat(write.results.error()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
    }

    @Test
    void isolatedLeaderSendsHeldWritersAway() {
        flood(FIRST_WINDOW);
        TestWrite write = write(ALL);
        it.isSessionExpired = true;
        it.passMs(600);
        assertThat(write.results.error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void silentFollowerIsRemovedForAHeldWriteWithAcksOne() {
        TestWrite write = flood(FIRST_WINDOW + 1).getLast();
        it.followerFetches(2, FIRST_WINDOW, 1);
        it.passMs(500);
        assertThat(it.proposed.element().brokers()).containsExactly(1, 2);
        it.accept();
        assertThat(write.results.error()).isEqualTo(Errors.NONE);
    }

    @Test
    void acksOneDoesNotWaitLongForAStoppedFollowerThatCannotBeRemoved() {
        it.lead(1, 1, 2);
        flood(FIRST_WINDOW);
        TestWrite safe = write(ALL);
        TestWrite quick = write(1);
        it.passMs(2_600);
        assertThat(quick.results.error()).isEqualTo(Errors.NONE);
        assertThat(safe.hasProceeded).isFalse();
    }

    private TestWrite impatientWrite(String writer) {
        return writeDueIn(200, writer);
    }

    private TestWrite writeDueIn(long ms, String writer) {
        TestWrite write = new TestWrite(it.partition, 1, MB);
        write.writer = writer;
        write.deadlineMs = it.scheduler.clock().monotonicMs() + ms;
        return write.admit(it);
    }

    @Test
    void writesPassAFullWindowAtTheirDeadlines() {
        TestWrite patient = flood(FIRST_WINDOW + 1).getLast();
        List<TestWrite> writes = List.of(writeDueIn(240, "job"), writeDueIn(280, "job"),
                writeDueIn(240, "another job"));
        it.passMs(239);
        assertThat(writes).noneMatch(each -> each.hasProceeded);
        it.passMs(1);
        assertThat(writes).extracting(each -> each.hasProceeded).containsExactly(true, false, true);
        it.passMs(40);
        assertThat(writes).allMatch(each -> each.hasProceeded);
        assertThat(patient.hasProceeded).isFalse();
    }

    @Test
    void writeThatIsDueOnArrivalWaitsOnlyForItsOwnConnection() {
        flood(FIRST_WINDOW + 1);
        assertThat(writeDueIn(0, "job").hasProceeded).isTrue();
        List<TestWrite> writes = List.of(writeDueIn(200, "job"), writeDueIn(0, "job"));
        it.passMs(199);
        assertThat(writes).noneMatch(each -> each.hasProceeded);
        it.passMs(20);
        assertThat(writes).extracting(each -> each.results.results.getFirst().baseOffset()).hasSize(2)
                .isSorted();
    }

    @Test
    void backlogOfAnOverrunKeepsNoOtherPartitionWaiting() {
        flood(FIRST_WINDOW);
        TestWrite other = new TestWrite(it.openAnother(1), ALL, MB).admit(it);
        assertThat(other.hasProceeded).isFalse();
        for (int i = 0; i < 20; i++)
            writeDueIn(0, "job");
        assertThat(other.hasProceeded).isTrue();
    }

    @Test
    void overrunPartitionBorrowsAgainOnceItsBacklogIsCopied() {
        for (int i = 0; i < 20; i++)
            writeDueIn(0, "job");
        TestWrite patient = write(1);
        assertThat(patient.hasProceeded).isFalse();
        followersReach(20);
        it.passMs(5_000);
        followersReach(21);
        assertThat(flood(20)).filteredOn(each -> each.hasProceeded).hasSize(FIRST_WINDOW);
    }

    @Test
    void writesThatOverrunLeaveTheReserveToLightWriters() {
        for (int i = 0; i < 20; i++)
            writeDueIn(0, "job");
        followersReach(1);
        for (int i = 0; i < 1_000; i++) {
            TestWrite due = new TestWrite(it.partition, 0, 1_000);
            due.deadlineMs = it.scheduler.clock().monotonicMs();
            due.admit(it);
        }
        assertThat(new TestWrite(it.partition, 1, 1_000).admit(it).hasProceeded).isTrue();
    }

    @Test
    void writeThatWouldTimeOutBehindAnOverrunAndBeStoredTwiceWaitsBeforeItsAppend() {
        for (int i = 0; i < 70; i++)
            writeDueIn(0, "job");
        copySlowly(1, 2);
        TestWrite idempotent = new TestWrite(it.partition, ALL, 100).admit(it);
        assertThat(idempotent.hasProceeded).isTrue();
        TestWrite repeated = new TestWrite(it.partition, ALL, 100);
        repeated.results.isDuplicatedByRetry = true;
        repeated.admit(it);
        copySlowly(3, 17);
        assertThat(repeated.hasProceeded).isFalse();
        copySlowly(18, 22);
        assertThat(repeated.hasProceeded).isTrue();
    }

    /** At this rate, 50 batches take the longest time that a write may wait behind. */
    private void copySlowly(int firstOffset, int lastOffset) {
        for (int offset = firstOffset; offset <= lastOffset; offset++) {
            it.passMs(400);
            followersReach(offset);
        }
    }

    @Test
    void overrunIsReportedUntilTheFollowersHaveEverything() {
        flood(FIRST_WINDOW);
        assertThat(view().hasOverrun()).isFalse();
        writeDueIn(0, "job");
        followersReach(FIRST_WINDOW);
        assertThat(view().hasOverrun()).isTrue();
        followersReach(FIRST_WINDOW + 1);
        assertThat(view().hasOverrun()).isFalse();
    }

    @Test
    void backlogIsReportedWhileItExceedsTheWindow() {
        flood(FIRST_WINDOW);
        it.call(() -> it.partition.checkLag(false));
        assertThat(it.backlogReports).isOne();
        followersReach(FIRST_WINDOW - 1);
        it.call(() -> it.partition.checkLag(false));
        assertThat(it.backlogReports).isOne();
    }

    @Test
    void reassignmentDoesNotReplaceTheLeaderUntilItsBacklogIsCopied() {
        it.lead(1, 1, 2);
        it.isLeaving = true;
        for (int i = 0; i < 20; i++)
            writeDueIn(0, "job");
        for (int offset = 1; offset <= 12; offset++) {
            it.passMs(1_000);
            it.followerFetches(2, offset, 1);
        }
        it.followerFetches(3, 12, 1);
        assertThat(it.proposed).isEmpty();

        followersReach(20);
        assertThat(it.proposed.element().brokers()).containsExactly(1, 2, 3);
    }

    @Test
    void impatientWriteStaysBehindAPatientOneOfItsConnection() {
        flood(FIRST_WINDOW + 1);
        TestWrite write = impatientWrite("loader");
        it.passMs(400);
        assertThat(write.hasProceeded).isFalse();
    }

    @Test
    void impatientWriterAlsoPassesBesideOneWithAcksAll() {
        floodForLong();
        writeOfShop(100);
        TestWrite write = impatientWrite("job");
        it.passMs(300);
        assertThat(write.hasProceeded).isTrue();
    }

    @Test
    void backlogOfAnOutageSlowsWritersDownButDoesNotStopThem() {
        it.lead(1, 1);
        flood(50);
        it.lead(1, 1, 2, 3);
        flood(10);
        assertThat(it.log.logEndOffset()).isEqualTo(50);
        followersReach(9);
        assertThat(it.log.logEndOffset()).isEqualTo(54);
    }

    @Test
    void viewHasTheTimeHeldBackAndTheHeaviestWriter() {
        flood(FIRST_WINDOW + 2);
        TestWrite small = new TestWrite(it.partition, 1, 100);
        small.writer = "shop";
        small.admit(it);
        it.passMs(300);
        assertThat(view().heldWrites()).isEqualTo(3);
        assertThat(view().heaviestWriter()).isEqualTo("loader");

        followersReach(FIRST_WINDOW);
        followersReach(it.log.logEndOffset());
        it.passMs(10_000);
        assertThat(view()).isEqualTo(new BackpressureView(0, 0, 300, false, "", false, false));
    }
}
