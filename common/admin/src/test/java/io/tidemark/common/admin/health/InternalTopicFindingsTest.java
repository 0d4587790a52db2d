package io.tidemark.common.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.status.InternalTopicsPart;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InternalTopicFindingsTest {
    private final ClusterFixture cluster = new ClusterFixture();

    private List<HealthFinding> withOneReplica(int configuredFactor) {
        for (String topic : List.of("__consumer_offsets", "_schemas")) {
            cluster.partition(new ObservedPartition(topic, 0, 1, List.of(1), List.of(1)), 1);
            cluster.part(1, InternalTopicsPart.newBuilder()).addInternalTopicsBuilder().setTopic(topic);
            cluster.part(2, InternalTopicsPart.newBuilder()).addInternalTopicsBuilder().setTopic(topic)
                    .setConfiguredFactor(configuredFactor);
        }
        return InternalTopicFindings.of(cluster.build());
    }

    @ParameterizedTest
    @CsvSource({"3, DEGRADED, 3, Run", "0, NOTICE, 3, The controllers add", "4, NOTICE, 4, Add brokers"})
    void oneCommandMendsAllTopics(int configured, Severity severity, int replicas, String firstStep) {
        assertThat(withOneReplica(configured)).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(severity);
            assertThat(finding.remedy()).startsWith(firstStep)
                    .contains("reassign run --topics __consumer_offsets,_schemas --replicas " + replicas);
        });
    }

    @Test
    void factorOfOneThatIsSetIsNoProblem() {
        assertThat(withOneReplica(1)).isEmpty();
    }
}
