package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokerLogsTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({"all shards share the descriptors, 20000, 1000000000, 4, 1249",
        "a small heap limits them, 1000000, 12940000, 1, 1000", "some are always open, 40, 0, 2, 16"})
    void openSegmentsFitIntoTheDescriptorsAndTheHeap(String claim, long files, long budgetBytes, int shards,
            int expected) {
        assertThat(BrokerLogs.maxOpenSegments(OptionalLong.of(files), budgetBytes, shards))
                .isEqualTo(expected);
    }
}
