package io.tidemark.cli.scrub;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.cluster.NodeStatusResult.Answered;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotAnswered;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotSupported;
import io.tidemark.common.admin.cluster.NodeStatusResult.Reason;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.status.DamagedReplica;
import io.tidemark.common.status.ScrubPart;
import io.tidemark.common.status.ScrubStatus;
import io.tidemark.common.status.StatusParts;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two brokers scrub their logs; the test plays their answers. */
class ClusterScrubTest {
    private static final NodeStatusResult SILENT = new NotAnswered(Reason.REFUSED,
            "it accepts no\u001b[31m connections");

    private final ClusterScrub scrub = new ClusterScrub(List.of(1, 2), 0);
    private final ScrubReport report = new ScrubReport(scrub);

    private static NodeStatusResult answer(ScrubStatus.Builder status, String... damagedTopics) {
        ScrubPart.Builder response = ScrubPart.newBuilder().setScrub(status)
                .setDamagedReplicaCount(damagedTopics.length);
        for (String each : damagedTopics)
            response.addDamagedReplicas(DamagedReplica.newBuilder().setTopic(each).setPartition(3));
        return new Answered(StatusParts.EMPTY.with(response.build()), 0, 0);
    }

    private static ScrubStatus.Builder read(int logs) {
        return ScrubStatus.newBuilder().setLogs(10).setLogsRead(logs).setBytesRead(1_000_000L * logs)
                .setFound(logs).setHealed(logs).setDone(logs == 10);
    }

    private String text() {
        StringWriter text = new StringWriter();
        report.print(new PrintWriter(text, true));
        return text.toString();
    }

    @Test
    void itEndsOnceAllBrokersAreDone() {
        scrub.update(1, answer(read(10)), 100);
        scrub.update(2, answer(read(4)), 100);
        assertThat(scrub.isSettled(100)).isFalse();
        assertThat(scrub.toAsk()).containsExactly(1, 2);
        assertThat(scrub.progress()).startsWith("14 of 20 logs read, ")
                .endsWith("14 damaged places found, 14 repaired");
        scrub.update(2, answer(read(10)), 200);
        assertThat(scrub.isSettled(200)).isTrue();
        assertThat(report.exitCode()).isZero();
        assertThat(text()).endsWith("Nothing is damaged any more.\n");
    }

    @Test
    void damageThatIsLeftIsNamedAfterAnotherWhile() {
        scrub.update(1, answer(read(10)), 100);
        scrub.update(2, answer(read(10), "orders", "evil\u001b[31m"), 100);
        assertThat(scrub.isSettled(101)).as("it may be repaired yet").isFalse();
        scrub.update(2, answer(read(10), "orders", "evil\u001b[31m"), 1_000);
        assertThat(scrub.isSettled(100 + ClusterScrub.SETTLE_MS)).isTrue();
        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(text()).contains("  orders-3 on broker 2\n").contains("Start the brokers that are down")
                .doesNotContain("\u001b");
    }

    @Test
    void aBrokerThatIsRestartedBeginsAgain() {
        scrub.update(1, answer(read(10)), 100);
        scrub.update(2, answer(read(8)), 100);
        scrub.update(2, SILENT, 99 + ClusterScrub.PATIENCE_MS);
        assertThat(scrub.toAsk()).contains(2);
        scrub.update(2, answer(read(1)), 15_000);
        assertThat(scrub.isSettled(15_000)).isFalse();
        scrub.update(2, SILENT, 15_000 + ClusterScrub.PATIENCE_MS);
        assertThat(scrub.isSettled(15_000 + ClusterScrub.PATIENCE_MS)).isTrue();
        assertThat(report.exitCode()).isEqualTo(2);
        assertThat(text()).contains("Broker 2 did not read everything: it accepts no")
                .doesNotContain("\u001b");
    }

    @Test
    void aBrokerThatCannotScrubIsNamedWithOneSentence() {
        scrub.update(1, new NotSupported(), 0);
        scrub.update(2, new NotSupported(), 0);
        assertThat(scrub.isSettled(0)).isTrue();
        assertThat(report.exitCode()).isEqualTo(2);
        assertThat(text()).contains(
                "Broker 1 did not read everything: it cannot scrub its logs: it is Apache Kafka",
                "Broker 2 did not read everything: it cannot scrub its logs: it is Apache Kafka");
    }

    @Test
    void jsonHasEachBroker() {
        scrub.update(1, answer(read(10)), 0);
        scrub.update(2, answer(ScrubStatus.newBuilder().setRefused(true)), 0);
        StringWriter text = new StringWriter();
        new JsonLines(text).write(report.json());
        assertThat(text.toString())
                .startsWith("{\"ok\":false,\"brokers\":[{\"broker\":1,\"done\":true,\"problem\":null,")
                .contains("\"broker\":2,\"done\":false,\"problem\":\"too many scrubs");
    }
}
