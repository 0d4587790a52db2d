package io.tidemark.cli.records;

import com.google.protobuf.ByteString;
import io.tidemark.cli.Converters;
import io.tidemark.cli.GracefulShutdown;
import io.tidemark.cli.Progress;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.cluster.TopicSynonym;
import io.tidemark.cli.consume.DecodingOptions;
import io.tidemark.cli.consume.DecodingPrinters;
import io.tidemark.cli.consume.RecordPrinter;
import io.tidemark.cli.mirror.NamePattern;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.records.IntegerFormat;
import io.tidemark.common.admin.records.MatchingTopics;
import io.tidemark.common.admin.records.SearchBounds;
import io.tidemark.common.admin.records.SearchCursor;
import io.tidemark.common.admin.records.SearchFilters;
import io.tidemark.common.admin.records.TopicSearch;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.port.Clock;
import io.tidemark.common.status.ScanFilter;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.text.ClientPattern;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the records that match a filter, and which offsets were searched. */
@Command(name = "search", description = "Finds the records that meet all conditions. The brokers search, and send only the matches. "
        + "The exit code is 1 if a part of the range was not searched.", footer = {"", "Examples:",
            "  tidemark search orders --key order-17",
            "  tidemark search orders --field customer.id=42 --from 2h --json",
            "  tidemark search --topics 'shop\\..*' --text ann@example.com"})
public final class SearchCommand extends ConnectingCommand {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(12);
    private static final int RECORDS_AT_ONCE = 5_000;

    private record MatchJson(String topic, @Inline Record record) {}

    @Mixin
    TopicSynonym topicSynonym;

    @Mixin
    DecodingOptions decoding;

    @Parameters(paramLabel = "TOPIC", arity = "0..1")
    private @Nullable String onlyTopic;

    @Option(names = "--topics", paramLabel = "PATTERN", converter = NamePattern.class, description = "Instead of TOPIC: all topics whose whole names match this regular expression, one after the other. Each match begins with its topic.")
    private @Nullable String pattern;

    @Option(names = "--key", paramLabel = "KEY", description = "The whole key, or the JSON that its schema decodes. Blanks and escapes in JSON do not matter.")
    private @Nullable String key;

    @Option(names = "--hex", description = "The key is given in hex.")
    private boolean isKeyHex;

    @Option(names = "--key-format", paramLabel = "FORMAT", description = "int32 or int64: the keys are binary integers, which --key takes as a number.")
    private @Nullable IntegerFormat keyFormat;

    @Option(names = "--value-format", paramLabel = "FORMAT", description = "int32 or int64: the values are binary integers, which --text takes as a number.")
    private @Nullable IntegerFormat valueFormat;

    @Option(names = "--text", paramLabel = "TEXT", description = "A part of the key, the value or a header's value, also as a schema decodes it.")
    private @Nullable String text;

    @Option(names = "--header", paramLabel = "NAME[=VALUE]", description = "A header.")
    private @Nullable String header;

    @Option(names = "--field", paramLabel = "PATH=VALUE", description = "A field of a value that is JSON, or has a schema in this cluster's registry.")
    private @Nullable String field;

    @Option(names = {"-i",
        "--ignore-case"}, description = "Upper and lower case count as the same in all conditions, in any script.")
    private boolean ignoresCase;

    @Option(names = "--from", paramLabel = "POSITION", defaultValue = "earliest", converter = Converters.ToPosition.class, description = "Where the range begins: "
            + Position.FORMS + " (default: earliest).")
    private Position from;

    @Option(names = "--until", paramLabel = "POSITION", defaultValue = "latest", converter = Converters.ToPosition.class, description = "Before which position it ends (default: latest).")
    private Position until;

    @Option(names = "--partition", split = ",", paramLabel = "N", description = "Search only these partitions.")
    private List<Integer> partitions = List.of();

    @Option(names = "--newest-first", description = "Search from the end, and print the newest matches of all partitions first.")
    private boolean isNewestFirst;

    @Option(names = "--max", paramLabel = "N", description = "Stop after N matches.")
    private long max = Long.MAX_VALUE;

    @Option(names = "--timeout", paramLabel = "TIME", defaultValue = "30s", converter = Converters.ToDuration.class, description = "Give up after this long without progress (default: 30s).")
    private Duration timeout;

    @Option(names = "--isolation", paramLabel = "LEVEL", defaultValue = "READ_COMMITTED", description = "read_uncommitted includes open and aborted transactions (default: read_committed).")
    private IsolationLevel isolation;

    @Option(names = "--headers", description = "Print the headers before the key.")
    private boolean headers;

    @Option(names = "--json", description = "One JSON object per line, as of consume. Otherwise partition, offset, key and value, with tabs between them.")
    private boolean json;

    private volatile boolean isStopped;
    private long matches;

    @Override
    public Integer call() throws CommandException {
        ScanFilter filter = filter();
        if (filter.equals(ScanFilter.getDefaultInstance()))
            throw usageError(
                    "Name what to find with --key, --text, --header or --field; 'tidemark consume' prints all records");
        if (max < 1)
            throw usageError("--max must be at least 1");
        if ((onlyTopic == null) == (pattern == null))
            throw usageError("Give either a TOPIC or --topics PATTERN");
        if (pattern != null && !partitions.isEmpty())
            throw usageError("--partition applies only to a single TOPIC");
        from.requireNotAfter(until);
        ScanRequest query = ScanRequest.newBuilder().setFilter(filter.toBuilder().setIgnoreCase(ignoresCase))
                .setReadCommitted(isolation == IsolationLevel.READ_COMMITTED).build();
        try (ClusterClient cluster = options.connect();
                RegistryClient registry = decoding.open(options);
                GracefulShutdown _ = new GracefulShutdown(() -> isStopped = true, STOP_TIMEOUT)) {
            boolean isSufficient = pattern == null
                    ? searchOne(cluster, registry, query, Objects.requireNonNull(onlyTopic))
                    : searchAll(cluster, registry, query, pattern);
            return isSufficient ? 0 : 1;
        }
    }

    private boolean searchOne(ClusterClient cluster, @Nullable RegistryClient registry, ScanRequest query,
            String topic) throws CommandException {
        List<String> notes = new ArrayList<>();
        TopicSearch search = new TopicSearch(cluster, query.toBuilder().setTopic(topic).build(),
                start(cluster, topic, notes), notes::add);
        run(search, printer(registry, topic));
        notes.addAll(search.obstacles());
        report(search.cursor(), notes);
        return isSufficient(search.cursor());
    }

    private boolean searchAll(ClusterClient cluster, @Nullable RegistryClient registry, ScanRequest query,
            String pattern) throws CommandException {
        MatchingTopics topics = MatchingTopics.read(cluster, ClientPattern.compile(pattern)::matches);
        if (topics.names().isEmpty() && topics.unreachable().isEmpty())
            throw new CommandException(
                    "Searched nothing: no topic of an application has a whole name that matches '"
                            + pattern + "'. A regular expression has .* for any text");
        TopicsCoverage coverage = new TopicsCoverage(topics);
        for (String topic : topics.names()) {
            if (wantsMore())
                searchNext(cluster, registry, query.toBuilder().setTopic(topic).build(), coverage);
        }
        coverage.print(matches, err());
        return coverage.isSufficient(matches == max);
    }

    /** Searches one of several topics. Its failure does not end the search of the others. */
    private void searchNext(ClusterClient cluster, @Nullable RegistryClient registry, ScanRequest query,
            TopicsCoverage coverage) {
        String topic = query.getTopic();
        long before = matches;
        List<String> notes = new ArrayList<>();
        try {
            SearchCursor start = start(cluster, topic, notes);
            // The cursor does not show that an open transaction has shortened the range.
            boolean isShortened = until == Position.End.LATEST && !notes.isEmpty();
            TopicSearch search = new TopicSearch(cluster, query, start, notes::add);
            run(search, printer(registry, topic));
            notes.addAll(search.obstacles());
            notes.add(search.cursor().summary());
            coverage.add(topic, matches - before,
                    search.cursor().isComplete() && !isShortened ? List.of() : notes,
                    isShortened || !isSufficient(search.cursor()));
        } catch (CommandException e) {
            coverage.add(topic, matches - before, List.of(String.valueOf(e.getMessage())), true);
        }
    }

    private SearchCursor start(ClusterClient cluster, String topic, List<String> notes)
            throws CommandException {
        return new SearchBounds(from, until, isNewestFirst, isolation).resolve(cluster,
                cluster.topic(topic, AclOperation.READ),
                TopicPartitions.read(cluster, topic, partitions, AclOperation.READ), notes::add);
    }

    private boolean isSufficient(SearchCursor cursor) {
        return cursor.isComplete() || (matches == max && cursor.missed() == 0);
    }

    private boolean wantsMore() {
        return matches < max && !isStopped && !out().checkError();
    }

    private ScanFilter filter() {
        if (isKeyHex && key == null)
            throw usageError("--hex applies only to --key");
        if (isKeyHex && keyFormat != null)
            throw usageError("Give either --hex or --key-format");
        try {
            ScanFilter.Builder filter = SearchFilters.of(key, isKeyHex, text, header, field).toBuilder();
            if (key != null && keyFormat != null)
                filter.setKey(ByteString.copyFrom(keyFormat.parse(key))).setKeyIsBinary(true);
            if (text != null && valueFormat != null)
                filter.setText(ByteString.copyFrom(valueFormat.parse(text))).setTextIsBinary(true);
            return filter.build();
        } catch (CommandException e) {
            throw usageError(String.valueOf(e.getMessage()));
        }
    }

    private void run(TopicSearch search, RecordPrinter printer) throws CommandException {
        Clock clock = SystemClock.INSTANCE;
        long advancedMs = clock.monotonicMs();
        try (Progress progress = new Progress(err(), clock)) {
            for (long left = search.cursor().left(); left > 0 && wantsMore(); left = search.cursor().left()) {
                for (ConsumerRecord<byte[], byte[]> each : search
                        .next((int) Math.min(RECORDS_AT_ONCE, max - matches), isNewestFirst)) {
                    progress.erase();
                    if (!json)
                        out().print((pattern == null ? "" : each.topic() + "\t") + each.partition() + "\t"
                                + each.offset() + "\t");
                    printer.print(json ? each : withDigits(each));
                    matches++;
                }
                out().flush();
                if (search.cursor().left() < left)
                    advancedMs = clock.monotonicMs();
                else if (clock.monotonicMs() - advancedMs > timeout.toMillis())
                    return;
                if (search.cursor().left() > 0)
                    progress.update(search.cursor().summary());
            }
        }
    }

    private ConsumerRecord<byte[], byte[]> withDigits(ConsumerRecord<byte[], byte[]> record) {
        ConsumerRecord<byte[], byte[]> shown = new ConsumerRecord<>(record.topic(), record.partition(),
                record.offset(), keyFormat == null ? record.key() : keyFormat.toDigits(record.key()),
                valueFormat == null ? record.value() : valueFormat.toDigits(record.value()));
        record.headers().forEach(shown.headers()::add);
        return shown;
    }

    private RecordPrinter printer(@Nullable RegistryClient registry, String topic) {
        JsonLines writer = new JsonLines(out());
        Consumer<Record> lines = each -> writer.write(pattern == null ? each : new MatchJson(topic, each));
        if (registry == null)
            return json ? RecordPrinter.json(lines) : RecordPrinter.text(out(), true, headers);
        DecodingPrinters printers = decoding.printers(registry, topic, err());
        return json ? printers.json(lines) : printers.text(out(), true, headers);
    }

    private void report(SearchCursor cursor, List<String> notes) {
        notes.forEach(each -> err().println(ConsoleText.sanitize(each)));
        err().println("Found " + ConsoleText.count(matches, "record") + ". " + cursor.summary());
        if (!cursor.isComplete() || from != Position.End.EARLIEST || until != Position.End.LATEST)
            cursor.spans().forEach(each -> err().println("  " + each.text()));
        err().flush();
    }
}
