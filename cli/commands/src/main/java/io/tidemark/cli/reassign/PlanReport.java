package io.tidemark.cli.reassign;

import io.tidemark.cli.reassign.PlanExecution.PlanView;
import io.tidemark.common.admin.plan.PlannedMove;
import io.tidemark.common.admin.plan.ReassignmentPlan;
import io.tidemark.common.admin.plan.ReassignmentPlan.BrokerChange;
import io.tidemark.common.admin.plan.ReplicaLayout;
import io.tidemark.common.admin.text.BrokerIdList;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.PartitionJson;
import io.tidemark.common.admin.text.Table;
import java.io.PrintWriter;
import java.util.List;

/** Shows a plan: what each broker gains and loses, and the partitions that move. */
record PlanReport(ReplicaLayout layout, ReassignmentPlan plan) implements PlanView {
    /** The most partitions in a table; a file or JSON has them all. */
    private static final int MAX_ROWS = 20;

    @Override
    public void print(PrintWriter out) {
        Table partitions = new Table("PARTITION", "SIZE", "REPLICAS", "NEW REPLICAS");
        plan.moves().stream().limit(MAX_ROWS).forEach(each -> partitions.row(each.partition(),
                DataSize.format(each.bytes()), BrokerIdList.text(each.from()), BrokerIdList.text(each.to())));
        partitions.print(out, "");
        if (plan.moves().size() > MAX_ROWS)
            out.println("... and " + ConsoleText.count(plan.moves().size() - MAX_ROWS, "more partition"));
        out.println();
        Table brokers = new Table("BROKER", "REPLICAS", "GAINS", "LOSES", "NEW REPLICAS", "COPIED TO IT",
                "FREED",
                "LEADS", "NEW LEADS");
        for (BrokerChange each : plan.changes(layout))
            brokers.row(each.broker(), each.replicas(), each.gained(), each.lost(), each.newReplicas(),
                    DataSize.format(each.bytesIn()), DataSize.format(each.bytesOut()), each.leaders(),
                    each.newLeaders());
        brokers.print(out, "");
        long sharing = plan.countSharingARack(layout);
        if (sharing > 0)
            out.printf(
                    "%nBrokers are down, and %s will have replicas that share a rack. Run 'tidemark balance' when they are back.%n",
                    ConsoleText.count(sharing, "partition"));
    }

    @Override
    public String summary() {
        return "%s, %s to copy".formatted(ConsoleText.count(plan.moves().size(), "partition"),
                DataSize.format(plan.bytesToCopy()));
    }

    /** Writes a line for each partition that moves. */
    @Override
    public void printJson(JsonLines lines) {
        record Line(@Inline PartitionJson partition, long bytes, List<Integer> replicas,
                List<Integer> newReplicas) {}
        for (PlannedMove each : plan.moves())
            lines.write(new Line(PartitionJson.of(each.partition()), each.bytes(), each.from(), each.to()));
    }
}
