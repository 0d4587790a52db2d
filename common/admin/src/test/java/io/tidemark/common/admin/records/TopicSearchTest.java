package io.tidemark.common.admin.records;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.status.ScanFilter;
import io.tidemark.common.status.ScanResponse;
import io.tidemark.common.status.ScannedRange;
import org.junit.jupiter.api.Test;

class TopicSearchTest {
    @Test
    void rangesCountOnlyIfTheirBrokerConfirmsThatItIgnoresCase() {
        ScanFilter filter = ScanFilter.newBuilder().setIgnoreCase(true).build();
        ScanResponse old = ScanResponse.newBuilder().addRanges(ScannedRange.newBuilder().setReached(9))
                .build();

        assertThatThrownBy(() -> TopicSearch.requireSameRules(filter, old, 2))
                .hasMessageContaining("Broker 2 cannot ignore case");
        assertThatCode(() -> {
            TopicSearch.requireSameRules(filter, old.toBuilder().setIgnoresCase(true).build(), 2);
            TopicSearch.requireSameRules(filter, ScanResponse.newBuilder().setDelay("busy").build(), 2);
            TopicSearch.requireSameRules(ScanFilter.getDefaultInstance(), old, 2);
        }).doesNotThrowAnyException();
    }
}
