package io.tidemark.cli.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.plan.BalancePreview;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.balance.BalanceBroker;
import io.tidemark.common.balance.BalanceInput;
import io.tidemark.common.balance.BalancePartition;
import io.tidemark.common.balance.BalancePlan;
import io.tidemark.common.balance.BalancePlanner;
import io.tidemark.common.balance.BrokerRole;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BalanceViewTest {
    private static final long MEGABYTE = 1_000_000;

    /** Broker 1 has 10 partitions of 100 MB and is drained; broker 2 is empty. */
    private final BalancePlan plan = BalancePlanner.plan(new BalanceInput(
            List.of(new BalanceBroker(1, null, BrokerRole.DRAINED, Long.MAX_VALUE),
                    new BalanceBroker(2, null, BrokerRole.ACTIVE, Long.MAX_VALUE)),
            IntStream.range(0, 10).mapToObj(
                    i -> new BalancePartition("orders", i, List.of(1), 100 * MEGABYTE, MEGABYTE, true))
                    .toList()));
    private final BalanceView view = new BalanceView(new BalancePreview(plan, Set.of()), 10 * MEGABYTE);
    private final StringWriter text = new StringWriter();

    @Test
    void theEstimateIsTheTimeOfTheBusiestBroker() {
        assertThat(view.estimate()).isEqualTo(Duration.ofSeconds(100));
        assertThat(view.summary())
                .isEqualTo("10 partitions, 1.00 GB to copy, which takes 1 min at 10.0 MB/s for each broker");
    }

    @Test
    void theTablesShowEachMoveWithItsReasonAndTheBrokers() {
        PrintWriter out = new PrintWriter(text);
        view.print(out);
        out.flush();
        assertThat(text.toString().lines().map(each -> each.replaceAll(" +", " "))).contains(
                "orders-9 100 MB 1 2 broker 1 is drained",
                " 1 10 0 10 0 1.00 GB 0 B 10.0 MB/s 0 B/s",
                " 2 0 10 0 10 0 B 1.00 GB 0 B/s 10.0 MB/s");
    }

    @Test
    void jsonHasALineForEachPartitionEachBrokerAndTheWhole() {
        view.printJson(new JsonLines(text));
        assertThat(text.toString().lines()).hasSize(13).endsWith(
                "{\"broker\":2,\"replicas\":0,\"newReplicas\":10,\"leaders\":0,\"newLeaders\":10,\"bytes\":0,"
                        + "\"newBytes\":1000000000,\"load\":0,\"newLoad\":10000000}",
                "{\"bytesToCopy\":1000000000,\"estimatedMs\":100000}");
        assertThat(text.toString()).contains("\"goal\":\"drain\",\"reason\":\"broker 1 is drained\"");
    }
}
