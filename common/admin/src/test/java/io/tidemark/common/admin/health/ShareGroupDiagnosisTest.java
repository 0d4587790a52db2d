package io.tidemark.common.admin.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import io.tidemark.common.admin.health.ObservedShareGroup.GivenUpRecords;
import io.tidemark.common.admin.health.ObservedShareGroup.SharedPartition;
import io.tidemark.common.status.BlockedKeyStatus;
import io.tidemark.common.status.SharePartitionStatus;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ShareGroupDiagnosisTest {
    private static final GivenUpRecords DROPPED = new GivenUpRecords(true, "", List.of());

    private static GivenUpRecords kept(long letters) {
        return new GivenUpRecords(false, "", List.of(new ObservedLetters("billing", "dlq.billing", letters)));
    }

    private static List<HealthFinding> diagnose(int members, GivenUpRecords letters,
            SharedPartition... partitions) {
        return ShareGroupDiagnosis.of(new ObservedShareGroup("billing", "Stable", members,
                List.of(partitions), 30_000L, 5, letters));
    }

    /** A partition with 12 records to read. */
    private static SharedPartition partition(boolean hasMember, SharePartitionStatus.Builder inFlight) {
        return new SharedPartition("orders", 3, 12L, hasMember, inFlight.build());
    }

    private static SharePartitionStatus.Builder held(long ms) {
        return SharePartitionStatus.newBuilder().setAcquired(2).setOldestAcquisitionMs(ms).addDeliveries(2);
    }

    @Test
    void aGroupWhoseMembersAcknowledgeSoonIsWell() {
        assertThat(diagnose(1, DROPPED, partition(true, held(15_000)))).isEmpty();
    }

    @Test
    void recordsWaitForAMember() {
        assertThat(diagnose(0, DROPPED, partition(false, held(0)))).singleElement()
                .matches(each -> each.severity() == Severity.DEGRADED)
                .matches(each -> each.text().contains("has no active members. 12 records wait."));
        assertThat(diagnose(1, DROPPED, partition(false, held(0)))).singleElement()
                .matches(each -> each.severity() == Severity.NOTICE).matches(each -> each.text()
                        .startsWith("No member of group billing reads orders-3, though 12 records wait."));
    }

    @Test
    void recordsThatAMemberHasHadForLongAreNamed() {
        assertThat(diagnose(1, DROPPED, partition(true, held(20_000)))).singleElement()
                .matches(each -> each.text().startsWith(
                        "A member has had records of orders-3 for 20 s and has not acknowledged them."))
                .matches(each -> each.text().contains("after share.record.lock.duration.ms (30 s)"));
    }

    @Test
    void recordsNearTheLimitOfDeliveriesAreCounted() {
        SharePartitionStatus.Builder failing = SharePartitionStatus.newBuilder()
                .addAllDeliveries(List.of(7L, 0L, 4L, 1L, 2L));
        assertThat(diagnose(1, DROPPED, partition(true, failing))).singleElement()
                .matches(each -> each.text()
                        .startsWith("3 records of orders-3 were delivered 4 times or more."))
                .matches(each -> each.text().contains("it is lost to the group"));
        failing.clearDeliveries().addAllDeliveries(List.of(7L, 0L, 4L));
        assertThat(diagnose(1, DROPPED, partition(true, failing))).isEmpty();
    }

    private static SharePartitionStatus.Builder blocked(BlockedKeyStatus.Builder key) {
        return SharePartitionStatus.newBuilder().setBlocked(key.getWaiting())
                .addBlockedKeys(key.setOffset(71));
    }

    private static BlockedKeyStatus.Builder key(ByteString key) {
        return BlockedKeyStatus.newBuilder().setKey(key).setKeyBytes(key.size()).setWaiting(3)
                .setDeliveries(1);
    }

    @Test
    void aKeyIsNamedOnlyIfItIsStuckOrHot() {
        BlockedKeyStatus.Builder key = key(ByteString.copyFromUtf8("customer-7"));
        assertThat(diagnose(1, DROPPED, partition(true, blocked(key)))).isEmpty();
        for (BlockedKeyStatus.Builder each : List.of(key.clone().setDeliveries(2),
                key.clone().setWaitedMs(20_000),
                key.clone().setBackingOff(true), key.clone().setWaiting(5_000)))
            assertThat(diagnose(1, DROPPED, partition(true, blocked(each)))).singleElement()
                    .matches(finding -> finding.severity() == Severity.NOTICE)
                    .matches(
                            finding -> finding.text().contains("of the key \"customer-7\" behind offset 71"));
    }

    @Test
    void aKeyIsShownAsHarmlessTextOrNotAtAll() {
        assertThat(Stream
                .of(key(ByteString.copyFromUtf8("a\u001b[2J")),
                        key(ByteString.fromHex("ff00")).setKeyBytes(99),
                        key(ByteString.EMPTY).clearKey())
                .map(each -> diagnose(1, DROPPED, partition(true, blocked(each.setDeliveries(2)))).getFirst()
                        .text()))
                .satisfiesExactly(each -> assertThat(each).contains("the key 0x611b5b324a behind"),
                        each -> assertThat(each).contains("the key 0xff00... (99 bytes) behind"),
                        each -> assertThat(each).contains("of one key behind", "needs Read on the topic"));
    }

    @Test
    void aPartitionThatIsFullOfWaitingRecordsIsDegraded() {
        assertThat(diagnose(1, DROPPED,
                partition(true, blocked(key(ByteString.copyFromUtf8("hot"))).setFull(true))))
                .extracting(HealthFinding::code, HealthFinding::severity)
                .containsExactly(tuple("lookAheadFull", Severity.DEGRADED),
                        tuple("keyBlocked", Severity.NOTICE));
        assertThat(diagnose(1, DROPPED,
                partition(true, SharePartitionStatus.newBuilder().setFull(true).setBackingOff(12_000))))
                .singleElement().matches(each -> each.text().contains("share.partition.max.backoff.records"));
    }

    @Test
    void deadLettersAreANoticeUnlessTheyCannotBeWritten() {
        assertThat(diagnose(1, kept(0))).isEmpty();
        assertThat(diagnose(1, kept(7))).singleElement()
                .matches(each -> each.severity() == Severity.NOTICE).matches(each -> each.text()
                        .startsWith("Up to 7 dead letters in dlq.billing have not been sent back."));
        assertThat(diagnose(1,
                new GivenUpRecords(false, "Its dead-letter topic dlq.billing does not exist.", List.of())))
                .singleElement()
                .matches(each -> each.severity() == Severity.DEGRADED)
                .matches(each -> each.text().contains("Its dead-letter topic dlq.billing does not exist."));
    }

    @Test
    void theReasonOfALeaderForHoldingRecordsIsShown() {
        assertThat(diagnose(1, kept(0),
                partition(true, SharePartitionStatus.newBuilder().setDeadLetterObstacle("It is too large."))))
                .singleElement().matches(each -> each.severity() == Severity.DEGRADED)
                .matches(each -> each.text()
                        .startsWith(
                                "Group billing cannot write the dead letters of orders-3. It is too large."));
    }

    @Test
    void aGroupWithDeadLettersIsNotDoneWithAllRecords() {
        assertThat(HealthyFacts
                .group(new ObservedShareGroup("billing", "Stable", 1, List.of(), null, null, kept(7))))
                .contains("7 dead letters").doesNotContain("done with all");
    }

    @Test
    void anUnknownLagIsNotStatedAsNone() {
        SharedPartition unknown = new SharedPartition("orders", 3, null, true, null);

        assertThat(List.of(diagnose(0, DROPPED, unknown).getFirst().text(),
                HealthyFacts.group(
                        new ObservedShareGroup("billing", "Stable", 1, List.of(unknown), null, null,
                                DROPPED))))
                .allSatisfy(each -> assertThat(each).contains("lag in 1 partition is unknown")
                        .doesNotContain("read everything", "done with all"));
    }
}
