package io.tidemark.broker.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.backup.point.ModelledBackup;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.config.TopicDefaults;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.status.RestoreArguments;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Each record has the timestamp 1, and the point the time 1,000. */
class RetentionForecastTest {
    private final ModelledBackup backup = new ModelledBackup(1);
    private final RestorePoint point;

    RetentionForecastTest() throws IOException {
        point = backup.write(0, 2_000).point();
    }

    @Test
    void recordsInTheLastTenthOfTheirRetentionTimeStopARestoreOfANewPoint() throws IOException {
        assertThat(RetentionForecast.refusal(forecast("delete", 1_100).losingMost()))
                .contains("orders are so old");
        assertThat(forecast("delete", 1_100).warning().orElseThrow())
                .contains("orders from 1970-01-01T00:00:01.101Z on");
        assertThat(forecast("delete", 900).warning().orElseThrow()).contains("orders at once");
    }

    @Test
    void recordsThatStayForLongerAreNoReasonForAWarning() throws IOException {
        for (RetentionForecast each : List.of(forecast("delete", 1_200), forecast("delete", -1),
                forecast("delete", Long.MAX_VALUE), forecast("compact", 1))) {
            assertThat(each.losingAny()).isEmpty();
            assertThat(each.warning()).isEmpty();
        }
    }

    @Test
    void byDefaultRestoredRecordsGetAWholeRetentionTime() throws IOException {
        RetentionForecast forecast = forecast("delete", 900, Map.of());
        assertThat(forecast.losingMost()).isEmpty();
        assertThat(forecast.warning()).isEmpty();
        assertThat(forecast.losingAny()).hasSize(1);
    }

    private RetentionForecast forecast(String policy, long retentionMs) throws IOException {
        return forecast(policy, retentionMs, Map.of("log.retention.from.arrival.enable", "false"));
    }

    private RetentionForecast forecast(String policy, long retentionMs, Map<String, String> ofBrokers)
            throws IOException {
        RestoreArguments arguments = RestoreArguments.newBuilder().putConfigs("cleanup.policy", policy)
                .putConfigs("retention.ms", Long.toString(retentionMs)).build();
        return new RetentionForecast(RestorePlan.of(backup.blocks, point, arguments, ClusterImage.EMPTY),
                backup.blocks, new TopicDefaults(NodeConfigs.of(), Map.of(), ofBrokers).forTopic(Map.of()),
                point.getTimeMs());
    }
}
