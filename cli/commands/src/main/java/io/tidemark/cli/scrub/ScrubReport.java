package io.tidemark.cli.scrub;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.cli.show.ConsoleText;
import io.tidemark.cli.show.DataSize;
import io.tidemark.cli.show.Table;
import io.tidemark.common.status.DamagedReplica;
import io.tidemark.common.status.ScrubStatus;
import java.io.IOException;
import java.io.PrintWriter;

/** Shows the result of a scrub. */
final class ScrubReport {
    private static final int HEALED = 0;
    private static final int DAMAGE_LEFT = 1;
    private static final int INCOMPLETE = 2;

    private final ClusterScrub scrub;

    ScrubReport(ClusterScrub scrub) {
        this.scrub = scrub;
    }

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

    void write(JsonGenerator json) throws IOException {
        json.writeBooleanField("ok", exitCode() == HEALED);
        json.writeArrayFieldStart("brokers");
        for (NodeScrub each : scrub.nodes())
            write(json, each);
        json.writeEndArray();
    }

    private static void write(JsonGenerator json, NodeScrub node) throws IOException {
        ScrubStatus status = node.status() == null ? ScrubStatus.getDefaultInstance() : node.status();
        json.writeStartObject();
        json.writeNumberField("broker", node.brokerId());
        json.writeBooleanField("done", node.isDone());
        json.writeStringField("problem", node.problem());
        json.writeNumberField("logs", status.getLogs());
        json.writeNumberField("logsRead", status.getLogsRead());
        json.writeNumberField("bytesRead", status.getBytesRead());
        json.writeNumberField("found", status.getFound());
        json.writeNumberField("repaired", status.getHealed());
        json.writeNumberField("damagedCount", node.damagedCount());
        json.writeArrayFieldStart("damaged");
        for (DamagedReplica each : node.damaged()) {
            json.writeStartObject();
            json.writeStringField("topic", each.getTopic());
            json.writeNumberField("partition", each.getPartition());
            json.writeNumberField("sinceMs", each.getSinceMs());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
