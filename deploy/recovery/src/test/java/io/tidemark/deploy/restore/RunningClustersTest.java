package io.tidemark.deploy.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.catalog.CatalogHeartbeat;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunningClustersTest {
    private static final long LONG_AGO_MS = 1_000_000;

    @ParameterizedTest
    @CsvSource({"30000, 89999, true", "30000, 90000, false", "300, 14999, true", "300, 15000, false"})
    void aHeartbeatCountsByItsAgeWhenItWasRead(long intervalMs, long ageMs, boolean isRunning) {
        RunningClusters clusters = new RunningClusters(LONG_AGO_MS + ageMs,
                List.of(new CatalogHeartbeat(1, "other", LONG_AGO_MS, intervalMs, List.of("id"))));

        assertThat(clusters.userOf("id", "orders").isPresent()).isEqualTo(isRunning);
        assertThat(clusters.userOf("another id", "orders")).isEmpty();
    }
}
