package io.tidemark.cli.audit;

import io.tidemark.cli.Converters;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.audit.AuditAnswer;
import io.tidemark.common.admin.audit.AuditQuestion;
import io.tidemark.common.admin.audit.AuditTrail;
import io.tidemark.common.admin.audit.EventCategory;
import io.tidemark.common.admin.audit.StoredEvent;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.audit.AuditEntry;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the events of the audit trail that answer a question, and on stderr what the answer may lack. */
@Command(name = "audit", description = {
    "Shows who changed or read something, from the audit trail, the newest event first.",
    "An event must meet all conditions. The exit code is 1 if the answer is cut, or may lack events."}, footer = {
        "", "Examples:", "  tidemark audit --topic orders --user ann --since 30d",
        "  tidemark audit --topic orders --events reads",
        "  tidemark audit --about-user billing --events acls --csv"})
public final class AuditCommand extends ConnectingCommand {
    private static final int MAX_EVENTS = 10_000;
    private static final int MAX_CHARS = 16 << 20;
    private static final DateTimeFormatter TIME = DateTimeFormatter
            .ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT).withZone(ZoneOffset.UTC);

    @Option(names = "--events", split = ",", paramLabel = "KIND", description = "changes, acls, quotas, reads, writes, logins or refusals (default: all).")
    private Set<EventCategory> categories = Set.of();

    @Option(names = {"-t",
        "--topic"}, paramLabel = "NAME", description = "Events about this topic, and the ACLs that cover it.")
    private @Nullable String topic;

    @Option(names = "--group", paramLabel = "ID", description = "Events about this group, and the ACLs that cover it.")
    private @Nullable String group;

    @Option(names = "--subject", paramLabel = "NAME", description = "Events about this subject of the schema registry.")
    private @Nullable String subject;

    @Option(names = "--user", paramLabel = "NAME", description = "What this user has done.")
    private @Nullable String user;

    @Option(names = "--about-user", paramLabel = "NAME", description = "Events about this user's password, ACLs and quotas.")
    private @Nullable String aboutUser;

    @Option(names = "--text", paramLabel = "TEXT", description = "A part of the resource, the action, the address or a value, such as retention.ms.")
    private @Nullable String text;

    @Option(names = "--since", paramLabel = "TIME", converter = Converters.ToPosition.class, description = "How long ago (30d), or a time (2026-01-31, 2026-01-31T12:00; in UTC unless it ends with a zone).")
    private @Nullable Position since;

    @Option(names = "--until", paramLabel = "TIME", converter = Converters.ToPosition.class, description = "The latest time, which is included.")
    private @Nullable Position until;

    @Option(names = "--max", paramLabel = "N", defaultValue = "100", description = "Show at most N events, up to 10000 (default: 100).")
    private int max;

    @Option(names = "--timeout", paramLabel = "TIME", defaultValue = "5m", converter = Converters.ToDuration.class, description = "End the search after this long, with what it has found (default: 5m).")
    private Duration timeout;

    @Option(names = "--json", description = "One CloudEvent per line, as the trail has it.")
    private boolean json;

    @Option(names = "--csv", description = "CSV for a spreadsheet.")
    private boolean csv;

    @Override
    public Integer call() throws CommandException {
        AuditQuestion question = question();
        if (max < 1 || max > MAX_EVENTS)
            throw usageError("--max must be from 1 to " + MAX_EVENTS);
        if (json && csv)
            throw usageError("Give either --json or --csv");
        AuditAnswer answer;
        try (ClusterClient cluster = options.connect()) {
            answer = AuditTrail.open(cluster).orElseThrow(() -> new CommandException(AuditTrail.OFF)).ask(
                    question,
                    new AuditTrail.Bounds(max, MAX_CHARS, timeout),
                    each -> TIME.format(Instant.ofEpochMilli(each)));
        }
        if (json)
            answer.writeJson(out());
        else if (csv)
            answer.writeCsv(out());
        else
            printTable(answer);
        out().flush();
        report(answer);
        return answer.isComplete() ? 0 : 1;
    }

    private AuditQuestion question() {
        try {
            return new AuditQuestion(categories, condition("--topic", topic), condition("--group", group),
                    condition("--subject", subject), condition("--user", user),
                    condition("--about-user", aboutUser),
                    condition("--text", text), AuditQuestion.Period.of(since, until));
        } catch (CommandException e) {
            throw usageError(String.valueOf(e.getMessage()));
        }
    }

    /** A variable that a script has not set must not turn into a question for everything. */
    private String condition(String option, @Nullable String value) {
        if (value != null && value.isEmpty())
            throw usageError(option + " is empty");
        return value == null ? "" : value;
    }

    private void printTable(AuditAnswer answer) {
        Table table = new Table("TIME", "USER", "ADDRESS", "TYPE", "ACTION", "RESOURCE", "OUTCOME", "COUNT",
                "DETAILS");
        for (StoredEvent each : answer.events()) {
            AuditEntry entry = each.entry();
            table.row(TIME.format(each.event().time()), entry.actor().user(), entry.actor().address(),
                    each.kind(),
                    entry.action(), entry.resource(), each.outcome(),
                    entry.count() > 1 ? entry.count() : null,
                    String.join("; ", each.phrases()));
        }
        table.print(out(), "");
    }

    private void report(AuditAnswer answer) {
        err().println(answer.summary() + answer.cutAt()
                .map(each -> " For older ones, raise --max or add --until " + TIME.format(each)).orElse(""));
        Stream.concat(answer.gaps().stream().map(each -> "Warning: " + each), answer.notes().stream())
                .forEach(each -> err().println(ConsoleText.sanitize(each)));
        err().flush();
    }
}
