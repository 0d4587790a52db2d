package io.tidemark.cli.mirror;

import io.tidemark.common.admin.mirror.Discrepancy;
import io.tidemark.common.admin.mirror.MirrorReport;
import io.tidemark.common.admin.mirror.SourceCheck;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.admin.text.Durations;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.admin.text.Wording;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Prints mirrors, checks of their sources and findings for people. */
final class MirrorOutput {
    private static final String UNKNOWN = "unknown";

    private MirrorOutput() {}

    static void printList(List<MirrorReport> mirrors, PrintWriter out) {
        Table table = new Table("MIRROR", "FROM", "STATE", "PARTITIONS", "LAG", "BEHIND", "SEE");
        mirrors.forEach(
                each -> table.row(each.name(), each.definition().from(), each.state(),
                        each.partitions().size(),
                        each.partitions().isEmpty() ? null : number(each.lagRecords()),
                        each.partitions().isEmpty() ? null : seconds(each.lagMs()),
                        each.healthy() ? null : "tidemark mirror status " + each.name()));
        table.print(out, "");
        out.println(ConsoleText.count(mirrors.size(), "mirror"));
    }

    static void print(MirrorReport mirror, PrintWriter out) {
        out.println(ConsoleText.sanitize(mirror.name()) + ": " + mirror.state()
                + (mirror.partitions().isEmpty() ? ""
                        : ", lag %s, behind %s".formatted(number(mirror.lagRecords()),
                                seconds(mirror.lagMs()))));
        out.println(mirror.definition().text());
        Table table = new Table("TOPIC", "PARTITION", "STATE", "END", "LAG", "BEHIND", "PROBLEM");
        mirror.partitions().forEach(each -> table.row(each.topic(), each.partition(), each.state(),
                number(each.highWatermark()), number(each.lagRecords()), seconds(each.lagMs()),
                each.problem()));
        mirror.promotedTopics().forEach(each -> table.row(each, null, "promoted", null, null, null, null));
        mirror.deletedPromotedTopics()
                .forEach(each -> table.row(each, null, "promoted, then deleted", null, null, null, null));
        table.print(out, "  ");
        if (!mirror.partitions().isEmpty())
            out.println("Last complete copy of configs, offsets and access: "
                    + (mirror.synchronizedAgoMs().isPresent()
                            ? Wording.duration(mirror.synchronizedAgoMs().getAsLong()) + " ago" : "unknown"));
        mirror.findings().forEach(each -> print(each, out));
        mirror.unanswered().forEach(each -> out.println(ConsoleText.sanitize(each)));
    }

    static void print(SourceCheck check, PrintWriter out) {
        out.println("From cluster %s: %s, %s, %s, %s".formatted(ConsoleText.sanitize(check.sourceClusterId()),
                ConsoleText.count(check.topics().size(), "topic"),
                ConsoleText.count(check.groups(), "group"), ConsoleText.count(check.acls(), "ACL"),
                ConsoleText.count(check.quotas(), "quota")));
        Table table = new Table("TOPIC", "PARTITIONS", "SIZE");
        check.topics().forEach(each -> table.row(each.topic(), each.partitions(), size(each.bytes())));
        table.print(out, "  ");
        out.println("Size of one replica: " + size(check.bytes()));
        out.println("Time to copy: " + check.estimatedSeconds()
                .map(seconds -> "about %s at %s/s, without new writes".formatted(
                        Durations.estimate(Duration.ofSeconds(seconds)), size(check.bytesPerSecond())))
                .orElse(check.bytes().isPresent()
                        ? "unknown, since too little could be read to measure a rate"
                        : "unknown"));
        check.findings().forEach(each -> print(each, out));
    }

    static void print(Discrepancy finding, PrintWriter out) {
        out.println((finding.pending() ? "pending   " : finding.blocking() ? "blocking  " : "notice    ")
                + ConsoleText.sanitize(finding.text()));
    }

    /** Returns a table's cell. */
    static Object number(Optional<Long> number) {
        return number.isPresent() ? number.get() : UNKNOWN;
    }

    private static String seconds(Optional<Long> ms) {
        return ms.map(each -> String.format(Locale.ROOT, "%.1f s", each / 1e3)).orElse(UNKNOWN);
    }

    private static String size(Optional<Long> bytes) {
        return bytes.map(DataSize::format).orElse(UNKNOWN);
    }
}
