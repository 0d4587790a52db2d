package io.tidemark.cli.balance;

import io.tidemark.cli.reassign.PlanExecution.PlanView;
import io.tidemark.common.admin.plan.BalancePreview;
import io.tidemark.common.admin.text.BrokerIdList;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.admin.text.Durations;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.balance.BalanceMove;
import io.tidemark.common.balance.BalancePlan;
import io.tidemark.common.balance.BrokerShare;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Shows each move of a plan with its reason, and the brokers before and after. */
final class BalanceView implements PlanView {
    /** The most partitions in a table; JSON has them all. */
    private static final int MAX_ROWS = 20;

    private final BalancePlan plan;
    private final Set<Integer> stopped;
    private final long bytesPerSecond;

    /** @param bytesPerSecond the rate of each broker that the estimate assumes */
    BalanceView(BalancePreview preview, long bytesPerSecond) {
        plan = preview.plan();
        stopped = preview.stopped();
        this.bytesPerSecond = bytesPerSecond;
    }

    @Override
    public void print(PrintWriter out) {
        Table partitions = new Table("PARTITION", "SIZE", "REPLICAS", "NEW REPLICAS", "REASON");
        plan.moves().stream().limit(MAX_ROWS)
                .forEach(each -> partitions.row(name(each), DataSize.format(each.partition().bytes()),
                        BrokerIdList.text(each.partition().replicas()), BrokerIdList.text(each.replicas()),
                        each.reason().text()));
        partitions.print(out, "");
        if (plan.moves().size() > MAX_ROWS)
            out.println("... and " + ConsoleText.count(plan.moves().size() - MAX_ROWS, "more partition")
                    + " (--json shows all)");
        out.println();
        Table brokers = new Table("BROKER", "REPLICAS", "NEW", "LEADS", "NEW", "SIZE", "NEW", "LOAD", "NEW",
                "STATE");
        for (int i = 0; i < plan.before().size(); i++) {
            BrokerShare before = plan.before().get(i);
            BrokerShare after = plan.after().get(i);
            brokers.row(before.broker(), before.replicas(), after.replicas(), before.leaders(),
                    after.leaders(), DataSize.format(before.bytes()), DataSize.format(after.bytes()),
                    DataSize.format(before.load()) + "/s", DataSize.format(after.load()) + "/s",
                    stopped.contains(before.broker()) ? "not running" : null);
        }
        brokers.print(out, "");
    }

    private static String name(BalanceMove move) {
        return move.partition().topic() + "-" + move.partition().number();
    }

    @Override
    public String summary() {
        return "%s, %s to copy, which takes %s at %s/s for each broker".formatted(
                ConsoleText.count(plan.moves().size(), "partition"), DataSize.format(plan.bytesToCopy()),
                Durations.estimate(estimate()), DataSize.format(bytesPerSecond));
    }

    /** How long the busiest broker sends or receives. */
    Duration estimate() {
        Map<Integer, Long> sent = new HashMap<>();
        Map<Integer, Long> received = new HashMap<>();
        for (BalanceMove each : plan.moves()) {
            sent.merge(each.partition().replicas().getFirst(), each.bytesToCopy(), Long::sum);
            for (int broker : each.replicas()) {
                if (!each.partition().replicas().contains(broker))
                    received.merge(broker, each.partition().bytes(), Long::sum);
            }
        }
        long most = Math.max(sent.values().stream().mapToLong(Long::longValue).max().orElse(0),
                received.values().stream().mapToLong(Long::longValue).max().orElse(0));
        return Duration.ofSeconds(Math.ceilDiv(most, bytesPerSecond));
    }

    /** Writes a line for each partition that moves, one for each broker, and one for the whole. */
    @Override
    public void printJson(JsonLines lines) {
        record Move(String topic, int partition, long bytes, List<Integer> replicas,
                List<Integer> newReplicas, String goal, String reason) {}
        record Broker(int broker, int replicas, int newReplicas, int leaders, int newLeaders, long bytes,
                long newBytes, long load, long newLoad) {}
        record Total(long bytesToCopy, long estimatedMs) {}
        for (BalanceMove each : plan.moves())
            lines.write(new Move(each.partition().topic(), each.partition().number(),
                    each.partition().bytes(), each.partition().replicas(), each.replicas(),
                    each.reason().goal().name().toLowerCase(Locale.ROOT), each.reason().text()));
        for (int i = 0; i < plan.before().size(); i++) {
            BrokerShare before = plan.before().get(i);
            BrokerShare after = plan.after().get(i);
            lines.write(new Broker(before.broker(), before.replicas(), after.replicas(), before.leaders(),
                    after.leaders(), before.bytes(), after.bytes(), before.load(), after.load()));
        }
        lines.write(new Total(plan.bytesToCopy(), estimate().toMillis()));
    }
}
