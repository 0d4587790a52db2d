package io.tidemark.common.admin.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

class DeletionReportTest {
    private static final List<Deletion> DELETIONS = List.of(new Deletion(0, 0, 1_000), new Deletion(1, 5, 25),
            new Deletion(2, 7, 7));
    private static final Map<Integer, Throwable> TIMEOUTS = Map.of(0, new TimeoutException(), 1,
            new TimeoutException());

    @Test
    void recordsThatTheLeadersHaveDeletedCountAsDeletedDespiteATimeout() {
        assertThat(DeletionReport.of(DELETIONS, TIMEOUTS, Map.of(0, 1_000L, 1, 25L)).text("clicks", ""))
                .startsWith("Deleted 1,020 records of 'clicks' permanently, in 2 of 2 partitions."
                        + " In partitions 0 and 1, not every replica has confirmed");
    }

    @Test
    void withoutEvidenceATimeoutLeavesTheOutcomeOpen() {
        assertThat(DeletionReport.of(DELETIONS, TIMEOUTS, Map.of(0, 0L)).text("clicks", ""))
                .isEqualTo(
                        "In partitions 0 and 1, the request has timed out: 1,020 records may have been deleted,"
                                + " or may still be");
    }

    @Test
    void aRefusalDoesNotHideWhatOtherPartitionsHaveDeleted() {
        assertThat(DeletionReport.of(DELETIONS, Map.of(1, new PolicyViolationException("")), Map.of(1, 5L))
                .text("clicks", "it is protected"))
                .isEqualTo("Deleted 1,000 records of 'clicks' permanently, in 1 of 2 partitions."
                        + " In partition 1, nothing was deleted: it is protected");
    }
}
