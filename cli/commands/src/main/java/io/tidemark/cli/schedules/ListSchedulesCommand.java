package io.tidemark.cli.schedules;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.cluster.TopicSynonym;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.schedules.CancelOutcome;
import io.tidemark.common.admin.schedules.ScheduleClient;
import io.tidemark.common.admin.schedules.ScheduleContents;
import io.tidemark.common.admin.schedules.ScheduleLine;
import io.tidemark.common.admin.schedules.ScheduleOverview;
import io.tidemark.common.admin.schedules.ScheduleTopics;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.common.status.SchedulerStatus;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.text.ReadableText;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists pending schedules. */
@Command(name = "list", aliases = "ls", description = "Lists the pending schedules of a topic, the earliest first. Exits with 1 if a partition does not answer, or --id is not pending.", footer = {
    "", "Examples:", "  tidemark schedules list", "  tidemark schedules list schedules --id reminder-17"})
final class ListSchedulesCommand extends ConnectingCommand {
    private static final int PREVIEW_BYTES = 256;
    private static final int CELL_CHARS = 40;

    private record Listing(ScheduleOverview overview,
            Map<ScheduleLine, ConsumerRecord<byte[], byte[]>> contents) {}

    private record ScheduleCounts(String topic, long pending, long held, boolean paused,
            Collection<Integer> unansweredPartitions) {}

    @Mixin
    TopicSynonym topicSynonym;

    @Mixin
    IdFormatOption idFormat;

    @Parameters(arity = "0..1", paramLabel = "TOPIC", description = "A topic with scheduler.enable (default: the only one).")
    private @Nullable String topic;

    @Option(names = "--id", paramLabel = "ID", description = "Only the schedule with this id, which is its key.")
    private @Nullable String id;

    @Option(names = "--limit", paramLabel = "N", description = "How many to list, up to 1000 (default: 20). With 0, --json prints the counts instead.")
    private int limit = 20;

    @Option(names = "--json", description = "One JSON object per line.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        if (limit < 0 || limit > ScheduleClient.MAX_LISTED)
            throw usageError("--limit must be from 0 to " + ScheduleClient.MAX_LISTED);
        Listing listing = options.query(cluster -> {
            ScheduleClient client = ScheduleClient.open(cluster,
                    topic != null ? topic : ScheduleTopics.only(cluster, "after 'list'"),
                    SystemClock.INSTANCE);
            ScheduleOverview found = id == null ? client.earliest(limit)
                    : client.withId(idFormat.parse(id, client));
            return new Listing(found, json ? Map.of() : ScheduleContents.read(cluster,
                    ScanRequest.newBuilder().setTopic(found.topic()).setPreviewBytes(PREVIEW_BYTES).build(),
                    found.earliest()));
        });
        ScheduleOverview overview = listing.overview();
        if (json)
            printJson(overview);
        else
            print(overview, listing.contents());
        out().flush();
        overview.warnings().forEach(each -> err().println(ConsoleText.sanitize(each)));
        if (!overview.unanswered().isEmpty())
            return 1;
        if (id != null && overview.earliest().isEmpty())
            throw new CommandException(CancelOutcome.NOT_PENDING.sentence(id));
        return 0;
    }

    /** Returns the beginning of a key or a value, as text or else in hex. */
    private static String cell(byte @Nullable [] bytes) {
        if (bytes == null)
            return "null";
        String text = new String(bytes, StandardCharsets.UTF_8);
        boolean isText = ReadableText.matches(text.substring(0, Math.min(text.length(), CELL_CHARS)));
        String shown = isText ? text : HexFormat.ofDelimiter(" ").formatHex(bytes);
        return shown.length() > CELL_CHARS ? shown.substring(0, CELL_CHARS) + "..." : shown;
    }

    private void printJson(ScheduleOverview overview) {
        JsonLines lines = new JsonLines(out());
        overview.earliest().forEach(lines::write);
        if (limit == 0 && id == null)
            lines.write(new ScheduleCounts(overview.topic(), overview.pending(), overview.held(),
                    overview.schedulers().stream().anyMatch(SchedulerStatus::getPaused),
                    overview.unanswered().keySet()));
    }

    private void print(ScheduleOverview overview,
            Map<ScheduleLine, ConsumerRecord<byte[], byte[]>> contents) {
        long nowMs = SystemClock.INSTANCE.wallMs();
        Table table = new Table("DUE", "WHEN", "ID", "TARGET", "SIZE", "KEY", "VALUE", "HELD BECAUSE");
        for (ScheduleLine each : overview.earliest()) {
            ConsumerRecord<byte[], byte[]> content = contents.get(each);
            table.row(Instant.ofEpochMilli(each.dueMs()),
                    each.dueMs() > nowMs ? "in " + Wording.duration(each.dueMs() - nowMs)
                            : Wording.duration(nowMs - each.dueMs()) + " ago",
                    each.idText(), each.targetText(), DataSize.format(each.valueBytes()),
                    content == null ? null : cell(content.key()),
                    content == null ? null : cell(content.value()),
                    each.heldBecause().orElse(null));
        }
        table.print(out(), "");
        if (id == null && !overview.schedulers().isEmpty())
            out().println((overview.unanswered().isEmpty() ? "" : "At least ")
                    + ConsoleText.count(overview.pending(), "pending schedule")
                    + " in " + overview.topic()
                    + (overview.held() == 0 ? ""
                            : ", " + ConsoleText.number(overview.held()) + " of them held")
                    + (overview.pending() > limit && overview.earliest().size() == limit
                            && limit < ScheduleClient.MAX_LISTED
                                    ? "; --limit shows more" : ""));
    }
}
