package io.tidemark.deploy.log;

import io.tidemark.cli.show.ConsoleText;
import io.tidemark.deploy.output.InspectedText;
import io.tidemark.deploy.output.Json;
import io.tidemark.replication.inspect.Finding;
import io.tidemark.replication.inspect.LogTree;
import io.tidemark.replication.inspect.PartitionCheck;
import io.tidemark.replication.inspect.PartitionFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The output of a check, partition by partition. */
abstract sealed class CheckReport {
    private final LogTree tree;
    private long partitions;
    private long damaged;
    private long unread;
    private long damage;
    private long batches;
    private long records;
    private long bytes;

    private CheckReport(LogTree tree) {
        this.tree = tree;
        this.damage = tree.damage().size();
    }

    /**
     * The totals of all partitions.
     *
     * @param damaged the number of partitions with damage
     * @param unread the number of partitions that could not be read
     * @param damage the number of damage findings, including the log directory's own files
     */
    record Totals(long partitions, long damaged, long unread, long damage, long batches, long records,
            long bytes) {
        double megabytesPerSecond(long nanos) {
            return bytes * 1000.0 / Math.max(1, nanos);
        }
    }

    Totals totals() {
        return new Totals(partitions, damaged, unread, damage, batches, records, bytes);
    }

    LogTree tree() {
        return tree;
    }

    final void partition(PartitionCheck.Result result) {
        partitions++;
        damaged += result.damageCount() > 0 ? 1 : 0;
        damage += result.damageCount();
        batches += result.batches();
        records += result.records();
        bytes += result.bytes();
        show(result);
    }

    final void unread(PartitionFiles partition, String reason) {
        partitions++;
        unread++;
        showUnread(partition, reason);
    }

    abstract void show(PartitionCheck.Result result);

    abstract void showUnread(PartitionFiles partition, String reason);

    abstract void end(long nanos);

    /** Prints a line for each partition and finding, and a summary. */
    static final class AsText extends CheckReport {
        private final PrintWriter out;
        private final Path root;

        AsText(LogTree tree, PrintWriter out) {
            super(tree);
            this.out = out;
            this.root = root(tree);
            for (Finding finding : tree.damage())
                out.println("DAMAGE " + InspectedText.finding(finding, root));
        }

        private static Path root(LogTree tree) {
            Path path = tree.path();
            return path != null ? path
                    : Objects.requireNonNull(tree.partitions().getFirst().directory().getParent());
        }

        @Override
        void show(PartitionCheck.Result result) {
            boolean isDamaged = result.damageCount() > 0;
            out.println("%-7s %s: %s, %s, %s, %s bytes%s".formatted(isDamaged ? "DAMAGED" : "OK",
                    InspectedText.safe(result.partition()), ConsoleText.count(result.segments(), "segment"),
                    ConsoleText.count(result.batches(), "batch"),
                    ConsoleText.count(result.records(), "record"),
                    ConsoleText.number(result.bytes()), isDamaged ? ", " + damageOf(result) : ""));
            for (Finding finding : result.damage())
                out.println("  damage: " + InspectedText.finding(finding, root));
            for (Finding finding : result.notes())
                out.println("  note: " + InspectedText.finding(finding, root));
        }

        private static String damageOf(PartitionCheck.Result result) {
            long hidden = result.damageCount() - result.damage().size();
            return ConsoleText.count(result.damageCount(), "finding")
                    + (hidden == 0 ? "" : ", of which the first " + result.damage().size() + " follow");
        }

        @Override
        void showUnread(PartitionFiles partition, String reason) {
            out.println("%-7s %s: %s".formatted("UNREAD", InspectedText.safe(partition.name()),
                    InspectedText.safe(reason)));
        }

        @Override
        void end(long nanos) {
            Totals totals = totals();
            out.println(String.format(Locale.ROOT,
                    "%s: %s, %s damaged, %s unread; %s, %s, %s bytes in %.3f s (%.0f MB/s)",
                    totals.damage() > 0 ? "DAMAGE FOUND" : totals.unread() > 0 ? "INCOMPLETE" : "OK",
                    ConsoleText.count(totals.partitions(), "partition"),
                    ConsoleText.number(totals.damaged()),
                    ConsoleText.number(totals.unread()), ConsoleText.count(totals.batches(), "batch"),
                    ConsoleText.count(totals.records(), "record"), ConsoleText.number(totals.bytes()),
                    nanos / 1e9,
                    totals.megabytesPerSecond(nanos)));
        }
    }

    /** Prints one JSON document at the end. */
    static final class AsJson extends CheckReport {
        /** The result of one partition, or the reason why it could not be read. */
        private record Checked(String partition, PartitionCheck.@Nullable Result result,
                @Nullable String error) {}

        private final Json json;
        private final List<Checked> checked = new ArrayList<>();

        AsJson(LogTree tree, Json json) {
            super(tree);
            this.json = json;
        }

        @Override
        void show(PartitionCheck.Result result) {
            checked.add(new Checked(result.partition(), result, null));
        }

        @Override
        void showUnread(PartitionFiles partition, String reason) {
            checked.add(new Checked(partition.name(), null, reason));
        }

        @Override
        void end(long nanos) {
            Totals totals = totals();
            Path path = tree().path();
            json.line(() -> {
                json.flag("ok", totals.damage() == 0 && totals.unread() == 0);
                json.text("path", path == null ? null : path.toString());
                json.flag("stoppedCleanly", tree().stoppedCleanly());
                json.findings("damage", tree().damage());
                json.array("partitions", checked, this::write);
                json.object("totals", () -> write(totals, nanos));
            });
        }

        private void write(Checked partition) throws IOException {
            PartitionCheck.Result result = partition.result();
            json.text("partition", partition.partition());
            json.flag("ok", result != null && result.damageCount() == 0);
            json.text("error", partition.error());
            if (result == null)
                return;
            json.number("segments", (long) result.segments());
            json.number("batches", result.batches());
            json.number("records", result.records());
            json.number("bytes", result.bytes());
            json.number("damageCount", result.damageCount());
            json.findings("damage", result.damage());
            json.findings("notes", result.notes());
        }

        private void write(Totals totals, long nanos) throws IOException {
            json.number("partitions", totals.partitions());
            json.number("damaged", totals.damaged());
            json.number("unread", totals.unread());
            json.number("damageCount", totals.damage());
            json.number("batches", totals.batches());
            json.number("records", totals.records());
            json.number("bytes", totals.bytes());
            json.decimal("seconds", nanos / 1e9);
            json.decimal("megabytesPerSecond", Math.round(totals.megabytesPerSecond(nanos) * 10) / 10.0);
        }
    }
}
