package io.tidemark.common.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.health.ObservedGroup.OpenTransaction;
import io.tidemark.common.admin.health.ObservedGroup.Progress;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class GroupDiagnosisTest {
    private static List<HealthFinding> diagnose(int members, boolean isRebalancing, Progress... partitions) {
        return GroupDiagnosis
                .of(new ObservedGroup("billing", "Stable", isRebalancing, members, List.of(partitions),
                        6_000));
    }

    private static Progress progress(long committed, long start, long end, boolean hasMoved,
            @Nullable OpenTransaction transaction) {
        return new Progress("orders", 3, committed, start, end, "consumer-1 at 10.0.0.1", hasMoved,
                transaction);
    }

    @Test
    void aGroupThatMovesOrHasReadEverythingIsWell() {
        assertThat(diagnose(1, false, progress(5, 0, 10, true, null))).isEmpty();
        assertThat(diagnose(1, false, progress(10, 0, 10, false, null))).isEmpty();
    }

    @Test
    void aLagThatIsKnownOnlyInPartIsNotStatedAsTheWhole() {
        assertThat(diagnose(0, false, new Progress("orders", 3, 4L, null, null, null, false, null)))
                .singleElement()
                .extracting(HealthFinding::text).asString().contains("lag in 1 partition is unknown")
                .doesNotContain("read everything");
    }

    @Test
    void aGroupWithoutMembersIsDegradedOnlyIfRecordsWait() {
        assertThat(diagnose(0, false, progress(4, 0, 10, false, null))).singleElement()
                .matches(each -> each.severity() == Severity.DEGRADED)
                .matches(each -> each.text()
                        .contains("has no active members. 6 records wait."));
        assertThat(diagnose(0, false, progress(10, 0, 10, false, null))).singleElement()
                .matches(each -> each.severity() == Severity.NOTICE);
    }

    @Test
    void aGroupThatHasNeverCommittedHasNotReadEverything() {
        assertThat(diagnose(1, false, new Progress("orders", 3, null, 2L, 9L, "m", false, null)))
                .singleElement()
                .extracting(HealthFinding::text).asString().contains("though up to 7 records wait");
        assertThat(diagnose(0, false)).singleElement().extracting(HealthFinding::text).asString()
                .contains("its lag is unknown").doesNotContain("read everything");
    }

    @Test
    void aLongRebalanceIsNamed() {
        assertThat(diagnose(2, true, progress(4, 0, 10, false, null))).singleElement()
                .matches(each -> each.text()
                        .startsWith("Group billing has been rebalancing for at least 6 s."));
    }

    @Test
    void aMemberWithoutProgressIsNamedWithItsPartitions() {
        assertThat(diagnose(1, false, progress(4, 0, 10, false, null))).singleElement()
                .matches(
                        each -> each.text().startsWith("Member consumer-1 at 10.0.0.1 holds orders-3 and has "
                                + "committed nothing for at least 6 s, though 6 records wait."));
    }

    @Test
    void anOpenTransactionExplainsWhyReadersWait() {
        OpenTransaction open = new OpenTransaction(4, 77, "pay", 300_000L);
        assertThat(diagnose(1, false, progress(4, 0, 10, false, open))).singleElement().matches(each -> each
                .text()
                .startsWith(
                        "Readers with isolation.level=read_committed wait at offset 4 of orders-3. Producer 77 "
                                + "(transactional id 'pay') has an open transaction there, since 5 min ago."));
        OpenTransaction young = new OpenTransaction(4, 77, "pay", 300L);
        assertThat(diagnose(1, false, progress(4, 0, 10, false, young))).isEmpty();
    }

    @Test
    void aGroupThatHasNotBegunIsHeldUpByATransactionAtTheStart() {
        Progress unread = new Progress("orders", 3, null, 0L, 10L, "consumer-1", false,
                new OpenTransaction(0, 77, "pay", 300_000L));
        assertThat(diagnose(1, false, unread)).extracting(HealthFinding::code)
                .containsExactly("openTransaction");
    }

    @Test
    void offsetsThatRetentionDeletedAreCounted() {
        assertThat(diagnose(1, false, progress(4, 7, 10, true, null))).singleElement()
                .matches(each -> each.text().contains("removed 3 records before the group read them"));
    }
}
