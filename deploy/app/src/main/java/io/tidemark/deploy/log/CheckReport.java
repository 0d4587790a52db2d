package io.tidemark.deploy.log;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.deploy.output.FindingJson;
import io.tidemark.deploy.output.InspectedText;
import io.tidemark.replication.inspect.Finding;
import io.tidemark.replication.inspect.LogTree;
import io.tidemark.replication.inspect.PartitionCheck;
import io.tidemark.replication.inspect.PartitionFiles;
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
     * The totals of all partitions, named as in {@code --json}.
     *
     * @param damaged the number of partitions with damage
     * @param unread the number of partitions that could not be read
     * @param damageCount the number of damage findings, including the log directory's own files
     */
    record Totals(long partitions, long damaged, long unread, long damageCount, long batches, long records,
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
                    totals.damageCount() > 0 ? "DAMAGE FOUND" : totals.unread() > 0 ? "INCOMPLETE" : "OK",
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
        private record Counts(int segments, long batches, long records, long bytes, long damageCount,
                List<FindingJson> damage, List<FindingJson> notes) {}

        /** The counts of one partition, or the reason why it could not be read. */
        private record Checked(String partition, boolean ok, @Nullable String error,
                @Inline @Nullable Counts counts) {}

        private final JsonLines json;
        private final List<Checked> checked = new ArrayList<>();

        AsJson(LogTree tree, JsonLines json) {
            super(tree);
            this.json = json;
        }

        @Override
        void show(PartitionCheck.Result result) {
            checked.add(new Checked(result.partition(), result.damageCount() == 0, null,
                    new Counts(result.segments(), result.batches(), result.records(), result.bytes(),
                            result.damageCount(), FindingJson.of(result.damage()),
                            FindingJson.of(result.notes()))));
        }

        @Override
        void showUnread(PartitionFiles partition, String reason) {
            checked.add(new Checked(partition.name(), false, reason, null));
        }

        @Override
        void end(long nanos) {
            record Timed(@Inline Totals totals, double seconds, double megabytesPerSecond) {}
            record Check(boolean ok, @Nullable Path path, boolean stoppedCleanly, List<FindingJson> damage,
                    List<Checked> partitions, Timed totals) {}
            Totals totals = totals();
            json.write(new Check(totals.damageCount() == 0 && totals.unread() == 0, tree().path(),
                    tree().stoppedCleanly(), FindingJson.of(tree().damage()), checked, new Timed(totals,
                            nanos / 1e9, Math.round(totals.megabytesPerSecond(nanos) * 10) / 10.0)));
        }
    }
}
