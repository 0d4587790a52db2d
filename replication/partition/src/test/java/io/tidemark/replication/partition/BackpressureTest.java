package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.flow.BackpressureView;
import io.tidemark.replication.flow.WaitCause;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackpressureTest {
    private static final int ALL = ProduceRequest.ALL;
    private static final int MB = 1_000_000;

    /** The batches of 1 MB that fill the smallest shared window. */
    private static final int FIRST_WINDOW = 5;

    private final OneReplica it = new OneReplica(LogConfig.DEFAULT, 2, 1_000);

    @BeforeEach
    void lead() {
        it.lead(1, 1, 2, 3);
    }

    private TestWrite write(int acks) {
        return new TestWrite(it.partition, acks, MB).admit(it);
    }

    private List<TestWrite> flood(int batches) {
        return Stream.generate(() -> write(ALL)).limit(batches).toList();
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
        followersReach(writes.size());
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
        assertThat(view().heldMsByCause()).isEqualTo(Map.of(WaitCause.IN_DOUBT, 400L));
    }

    @Test
    void partitionsShareOneWindowAndTakeTurns() {
        flood(20);
        List<TestWrite> others = IntStream.rangeClosed(1, 3)
                .mapToObj(each -> new TestWrite(it.openAnother(each), ALL, MB).admit(it)).toList();
        assertThat(others).noneMatch(each -> each.hasProceeded);
        followersReach(3);
        assertThat(others).allMatch(each -> each.hasProceeded);
        assertThat(view().heldWrites()).isPositive();
    }

    @Test
    void lightWriterOfTheSamePartitionDoesNotWaitForTheBacklogOfOthers() {
        flood(100);
        TestWrite light = new TestWrite(it.partition, ALL, 100);
        light.writer = "shop";
        light.admit(it);
        followersReach(FIRST_WINDOW);
        followersReach(FIRST_WINDOW + 1);
        assertThat(light.results.results).extracting(ProduceResult::baseOffset)
                .containsExactly((long) FIRST_WINDOW);
        assertThat(view().heldWrites()).isEqualTo(101 - it.log.logEndOffset());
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
        it.loseControllers();
        it.passMs(600);
        assertThat(write.results.error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void silentFollowerIsRemovedForAHeldWrite() {
        outrun(FIRST_WINDOW + 1);
        TestWrite write = write(ALL);
        it.followerFetches(2, FIRST_WINDOW + 1, 1);
        it.passMs(500);
        assertThat(write.hasProceeded).isFalse();
        assertThat(it.proposed.element().brokers()).containsExactly(1, 2);
        it.accept();
        assertThat(write.hasProceeded).isTrue();
    }

    private TestWrite writeOf(String writer, int acks, int bytes, long timeoutMs) {
        TestWrite write = new TestWrite(it.partition, acks, bytes);
        write.writer = writer;
        write.deadlineMs = it.nowMs() + timeoutMs;
        return write.admit(it);
    }

    private void outrun(int batches) {
        for (int i = 0; i < batches; i++)
            writeOf("job", 1, MB, 1_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void writesThatDoNotWaitForReplicationPassAFullWindow(int acks) {
        TestWrite safe = flood(FIRST_WINDOW + 1).getLast();
        for (int i = 0; i < 50; i++)
            assertThat(writeOf("job", acks, MB, 0).results.error()).isEqualTo(Errors.NONE);
        assertThat(safe.hasProceeded).isFalse();
    }

    @Test
    void writeIsDroppedAtItsDeadlineAndNeverAppendedAfterIt() {
        flood(FIRST_WINDOW);
        TestWrite first = writeOf("job", ALL, MB, 200);
        TestWrite second = writeOf("job", ALL, MB, 250);
        it.passMs(199);
        assertThat(first.isDropped).isFalse();
        it.passMs(51);
        assertThat(first.isDropped).isTrue();
        followersReach(FIRST_WINDOW);
        assertThat(second.isDropped).isTrue();
        assertThat(it.log.logEndOffset()).isEqualTo(FIRST_WINDOW);
    }

    @Test
    void backlogOfAnOverrunKeepsNoOtherPartitionWaiting() {
        flood(FIRST_WINDOW);
        TestWrite other = new TestWrite(it.openAnother(1), ALL, MB).admit(it);
        assertThat(other.hasProceeded).isFalse();
        outrun(20);
        assertThat(other.hasProceeded).isTrue();
    }

    @Test
    void overrunPartitionBorrowsAgainOnceItsBacklogIsCopied() {
        outrun(20);
        TestWrite patient = write(ALL);
        assertThat(patient.hasProceeded).isFalse();
        followersReach(20);
        it.passMs(5_000);
        followersReach(21);
        assertThat(flood(20)).filteredOn(each -> each.hasProceeded).hasSize(FIRST_WINDOW);
    }

    @Test
    void writeThatWouldTimeOutBehindABacklogWaitsBeforeItsAppend() {
        outrun(70);
        copySlowly(1, 20);
        assertThat(writeOf("patient", ALL, 100, 60_000).hasProceeded).isTrue();
        TestWrite write = writeOf("shop", ALL, 100, 10_000);
        copySlowly(21, 48);
        assertThat(write.isDropped).isTrue();
    }

    /** Copies 50 batches in 20 s. */
    private void copySlowly(int firstOffset, int lastOffset) {
        for (int offset = firstOffset; offset <= lastOffset; offset++) {
            it.passMs(400);
            followersReach(offset);
        }
    }

    @Test
    void acknowledgedBacklogIsReportedUntilTheFollowersHaveEverything() {
        flood(FIRST_WINDOW);
        assertThat(view().hasUnreplicatedAcks()).isFalse();
        outrun(1);
        followersReach(FIRST_WINDOW);
        assertThat(view().hasUnreplicatedAcks()).isTrue();
        followersReach(FIRST_WINDOW + 1);
        assertThat(view().hasUnreplicatedAcks()).isFalse();
    }

    @Test
    void writeWithAcksOneStaysBehindAHeldOneOfItsConnection() {
        flood(FIRST_WINDOW + 1);
        TestWrite write = write(1);
        it.passMs(400);
        assertThat(write.hasProceeded).isFalse();
        followersReach(FIRST_WINDOW);
        assertThat(write.results.results).extracting(ProduceResult::baseOffset)
                .containsExactly(FIRST_WINDOW + 1L);
    }

    @Test
    void backlogOfAnOutageSlowsWritersDownButDoesNotStopThem() {
        it.lead(1, 1);
        outrun(50);
        it.lead(1, 1, 2, 3);
        flood(10);
        assertThat(it.log.logEndOffset()).isEqualTo(50);
        followersReach(9);
        assertThat(it.log.logEndOffset()).isEqualTo(54);
    }

    @Test
    void viewHasTheTimeHeldBackAndTheHeaviestWriter() {
        flood(FIRST_WINDOW + 2);
        TestWrite small = new TestWrite(it.partition, ALL, 100);
        small.writer = "shop";
        small.admit(it);
        it.passMs(300);
        assertThat(view().heldWrites()).isEqualTo(3);
        assertThat(view().heaviestWriter()).isEqualTo("loader");

        followersReach(FIRST_WINDOW);
        followersReach(it.log.logEndOffset());
        it.passMs(10_000);
        assertThat(view()).isEqualTo(
                new BackpressureView(0, 0, Map.of(WaitCause.REPLICATION, 300L), null, "", false, false));
    }
}
