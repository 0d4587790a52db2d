package io.tidemark.common.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.status.WritersPart;
import java.util.List;
import org.junit.jupiter.api.Test;

class AcksFindingsTest {
    private final ClusterFixture cluster = new ClusterFixture();

    private void report(String topic, int... nodes) {
        cluster.topic(topic, 2, 1, 1, 2, 3);
        for (int node : nodes)
            cluster.part(node, WritersPart.newBuilder()).addUnprotectedTopicsBuilder().setTopic(topic);
    }

    @Test
    void oneNoticeHasBothRemediesAndLeavesTheClusterHealthy() {
        report("logs", 1, 2);
        report("orders");
        List<HealthFinding> findings = cluster.findings();
        assertThat(HealthFinding.isWell(findings)).isTrue();
        assertThat(findings).extracting(HealthFinding::code).containsExactly("weakAcks");
        assertThat(findings.getFirst().text()).startsWith("Topic logs has")
                .contains("'tidemark configs set --topic logs min.acks=all'",
                        "'tidemark configs set --topic logs leader.failover.delay.ms=7000'")
                .doesNotContain("orders");
    }

    @Test
    void thousandsOfTopicsGiveOneShortNotice() {
        for (int topic = 0; topic < 3_000; topic++)
            report("scratch-" + topic, 1 + topic % 3);
        assertThat(cluster.findings()).singleElement().extracting(HealthFinding::text).asString()
                .startsWith("At least 3,000 topics (scratch-0, ").hasSizeLessThan(600);
    }

    @Test
    void onlyTheTopicsThatWereAskedForAreNamed() {
        report("logs", 1);
        report("orders");
        ObservedCluster all = cluster.build();
        assertThat(ClusterDiagnosis.of(all.with(all.partitions().subList(0, 1))).partitionFindings())
                .hasSize(1);
        assertThat(ClusterDiagnosis.of(all.with(all.partitions().subList(2, 4))).partitionFindings())
                .isEmpty();
    }
}
