package io.tidemark.common.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ClientErrorsTest {
    private static String message(Errors wrapped) {
        return String.valueOf(ClientErrors.toCommandException("host:9092", Map.of(),
                new KafkaException("Failed to close", wrapped.exception())).getMessage());
    }

    @Test
    void errorsThatAFullBudgetCausesPointToIt() {
        assertThat(message(Errors.INVALID_COMMIT_OFFSET_SIZE)).contains("memory budget");
        assertThat(message(Errors.GROUP_MAX_SIZE_REACHED)).contains("memory budget");
        assertThat(message(Errors.INVALID_GROUP_ID)).doesNotContain("memory budget");
    }

    @Test
    void missingCoordinatorPointsToTheStatus() {
        assertThat(ClientErrors.toCommandException("host:9092", Map.of(), Errors.REQUEST_TIMED_OUT
                .exception(
                        "Call(callName=describeConsumerGroups(api=FIND_COORDINATOR), tries=12228) timed out")))
                .hasMessageContainingAll("coordinator", "tidemark cluster status");
    }

    @Test
    void aControllersPortIsNamedAsSuch() {
        assertThat(ClientErrors.toCommandException("host:9093", Map.of(),
                new UnsupportedVersionException("The node does not support METADATA")))
                .hasMessageContaining("host:9093 is a controller's port");
    }
}
