package io.tidemark.cli.verify.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.verify.check.Anomaly;
import io.tidemark.cli.verify.check.CheckResult;
import io.tidemark.cli.verify.check.HistoryChecker;
import io.tidemark.cli.verify.check.Rule;
import io.tidemark.cli.verify.history.HistoryClient;
import io.tidemark.cli.verify.history.HistoryWriter;
import io.tidemark.cli.verify.history.OperationId;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportPageTest {
    private static final long START = 5_000_000_000L;

    @Test
    void aWriteThatNobodyAcknowledgedIsAnOutageUntilTheNextAcknowledgement() {
        TimelineBuilder builder = new TimelineBuilder(START);
        write(builder, "orders-0", 0, 10, true);
        write(builder, "orders-0", 1_000, 4_000, false);
        write(builder, "orders-0", 2_000, 3_000, true);
        write(builder, "orders-1", 1_000, 1_400, true);

        RunTimeline run = builder.build();

        assertThat(run.outages().get("orders-0")).containsExactly(new PartitionOutages.Outage(1, 3),
                new PartitionOutages.Outage(3.1, 4));
        assertThat(run.outages().get("orders-1")).isEmpty();
        assertThat(run.longestOutage()).isEqualTo(2);
    }

    @Test
    void pointsAreMergedSoThatALongRunFitsTheChart() {
        TimelineBuilder builder = new TimelineBuilder(START);
        for (int second = 0; second < 2 * TimelineBuilder.MAX_POINTS; second++)
            write(builder, "orders-0", second * 1_000L, second * 1_000L + 8, true);

        RunTimeline run = builder.build();

        assertThat(run.points()).hasSize(TimelineBuilder.MAX_POINTS).allSatisfy(each -> {
            assertThat(each.perSecond()).isEqualTo(1);
            assertThat(each.medianMs()).isBetween(7.0, 9.0);
        });
        assertThat(run.pointSeconds()).isEqualTo(2);
    }

    @Test
    void aRowHasTheFaultsOfOneKind() {
        assertThat(new FaultSpan("zero: a zeroed page in a closed segment of node 1", 0, 1).kind())
                .isEqualTo("zero");
        assertThat(new FaultSpan("pause", 0, 1).kind()).isEqualTo("pause");
    }

    @Test
    void textFromAClusterStaysText() throws Exception {
        TimelineBuilder builder = new TimelineBuilder(START);
        write(builder, "<script>alert(1)</script>", 0, 5_000, false);
        builder.fault("kill \"><img src=x onerror=alert(2)>", START, START + 1);
        OperationId id = new OperationId("a.jsonl", 1);
        Anomaly anomaly = new Anomaly(Rule.LOST_WRITE, true, "<i>", "<b>&</b>", List.of(id));
        CheckResult result = new CheckResult(1, 1, 1,
                List.of(new CheckResult.Finding(Rule.LOST_WRITE, 1, 0, List.of(anomaly))), List.of("<u>"),
                List.of());

        String page = ReportPage.page("</title><script>alert(4)</script>",
                List.of(new ReportedRun("s", Map.of(), "", List.of("<s>"),
                        builder.build(), result, Map.of(id, "</pre><script>alert(3)</script>\u202e"))));

        assertThat(page).doesNotContain("<script", "<img", "<s>", "<i>", "<u>", "\u202e").contains(
                "&lt;b&gt;&amp;&lt;/b&gt;",
                "Guarantees were violated 2 times.");
    }

    @Test
    void anomaliesAreShownWithTheOperationsThatProveThem(@TempDir Path directory) throws Exception {
        try (HistoryWriter writer = new HistoryWriter(directory.resolve("a.jsonl"))) {
            writer.client(new HistoryClient("writer", 1, true, -1, false, ""));
            for (long value : new long[] {1L << HistoryClient.VALUE_BITS,
                (1L << HistoryClient.VALUE_BITS) + 1}) {
                long number = writer.begin(1, OperationKind.SEND, "",
                        List.of(new OperationStep.Sent("orders", 0, value, OperationStep.UNKNOWN_OFFSET)));
                writer.end(number, OperationResult.OK, "",
                        List.of(new OperationStep.Sent("orders", 0, value, 4)));
            }
            long fault = writer.begin(1, OperationKind.FAULT, "kill -9 of node 2", List.of());
            writer.end(fault, OperationResult.OK, "", List.of());
        }

        CheckResult result = HistoryChecker.check(directory);
        ReportedRun run = ReportedRun.read(directory, result, "Tidemark", Map.of("Seed", "7"),
                "scripts/faults --seed 7", List.of());

        assertThat(ReportPage.page("Run", List.of(run))).contains("writer send",
                "sent 1099511627776 to orders-0 at offset 4",
                "sent 1099511627777 to orders-0 at offset 4", "kill -9 of node 2", "scripts/faults --seed 7");
    }

    @Test
    void twoRunsHaveTheSameScales() {
        ChartScale scale = ChartScale.of(List.of(random(60, 3), random(120, 3_000)));

        assertThat(scale).isEqualTo(new ChartScale(120, 10_000, 200));
        assertThat(TimelineChart.draw(random(60, 3), scale, 600)).contains("2:00");
    }

    /** Returns a run with 100 writes a second, some of them as slow as stated. */
    static RunTimeline random(int seconds, int slowMs) {
        Random random = new Random(seconds);
        TimelineBuilder builder = new TimelineBuilder(START);
        for (int i = 0; i < seconds * 100; i++) {
            long ms = i * 10L;
            long end = Math.min(seconds * 1_000L, ms + 1 + random.nextInt(3) + (i % 500 < 20 ? slowMs : 0));
            write(builder, "orders-" + i % 6, ms, end, true);
        }
        for (int at = 5; at < seconds; at += 20) {
            builder.fault("kill: kill -9 of node " + at % 3, START + TimeUnit.SECONDS.toNanos(at),
                    START + TimeUnit.SECONDS.toNanos(at + 4));
            builder.fault("cut: cut between 1 and 2", START + TimeUnit.SECONDS.toNanos(at + 8),
                    START + TimeUnit.SECONDS.toNanos(at + 15));
        }
        return builder.build();
    }

    private static void write(TimelineBuilder builder, String partition, long fromMs, long toMs,
            boolean isOk) {
        builder.write(partition, START + TimeUnit.MILLISECONDS.toNanos(fromMs),
                START + TimeUnit.MILLISECONDS.toNanos(toMs), isOk, false);
    }
}
