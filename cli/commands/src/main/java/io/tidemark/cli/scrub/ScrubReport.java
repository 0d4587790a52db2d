package io.tidemark.cli.scrub;

import io.tidemark.cli.scrub.ClusterScrub.NodeScrub;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.status.DamagedReplica;
import io.tidemark.common.status.ScrubStatus;
import java.io.PrintWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows the result of a scrub. */
record ScrubReport(ClusterScrub scrub) {
    private static final int HEALED = 0;
    private static final int DAMAGE_LEFT = 1;
    private static final int INCOMPLETE = 2;

    int exitCode() {
        if (scrub.hasDamage())
            return DAMAGE_LEFT;
        return scrub.isComplete() ? HEALED : INCOMPLETE;
    }

    void print(PrintWriter out) {
        Table table = new Table("BROKER", "LOGS", "READ", "DAMAGED PLACES", "REPAIRED");
        for (NodeScrub each : scrub.nodes()) {
            ScrubStatus status = each.status();
            if (status != null)
                table.row(each.brokerId(), status.getLogsRead(), DataSize.format(status.getBytesRead()),
                        status.getFound(), status.getHealed());
        }
        table.print(out, "  ");
        for (NodeScrub each : scrub.nodes()) {
            if (each.problem() != null)
                out.println(
                        "Broker " + each.brokerId() + " did not read everything: " + each.problem() + ".");
        }
        if (scrub.hasDamage())
            printDamage(out);
        else if (scrub.isComplete())
            out.println(scrub.sum(ScrubStatus::getFound) == 0 ? "Nothing is damaged."
                    : "Nothing is damaged any more.");
    }

    private void printDamage(PrintWriter out) {
        out.println("DAMAGE IS LEFT, and readers of these replicas fail there:");
        for (NodeScrub node : scrub.nodes()) {
            for (DamagedReplica each : node.damaged())
                out.println("  " + ConsoleText.sanitize(each.getTopic()) + "-" + each.getPartition()
                        + " on broker " + node.brokerId());
            int more = node.damagedCount() - node.damaged().size();
            if (more > 0)
                out.println("  and " + ConsoleText.count(more, "other") + " on broker " + node.brokerId());
        }
        out.println(
                "Start the brokers that are down: such a replica is repaired as soon as another one with an intact "
                        + "copy answers. If none has one, the records are lost; the log of the broker names their offsets, and "
                        + "'tidemark records delete' removes everything up to there.");
    }

    Record json() {
        record Scrub(boolean ok, List<Record> brokers) {}
        return new Scrub(exitCode() == HEALED, scrub.nodes().stream().map(ScrubReport::json).toList());
    }

    private static Record json(NodeScrub node) {
        record Damage(String topic, int partition, long sinceMs) {}
        record Broker(int broker, boolean done, @Nullable String problem, long logs, long logsRead,
                long bytesRead, long found, long repaired, int damagedCount, List<Damage> damaged) {}
        ScrubStatus status = node.status() == null ? ScrubStatus.getDefaultInstance() : node.status();
        List<Damage> damaged = node.damaged().stream()
                .map(each -> new Damage(each.getTopic(), each.getPartition(), each.getSinceMs())).toList();
        return new Broker(node.brokerId(), node.isDone(), node.problem(), status.getLogs(),
                status.getLogsRead(), status.getBytesRead(), status.getFound(), status.getHealed(),
                node.damagedCount(), damaged);
    }
}
