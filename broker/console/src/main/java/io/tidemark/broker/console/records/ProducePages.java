package io.tidemark.broker.console.records;

import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.console.records.TopicFormats.FormatGuess;
import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.PageResult.SeeOther;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ResourceSettings;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.records.KeyPlacement;
import io.tidemark.common.admin.records.KeyPlacement.Compaction;
import io.tidemark.common.admin.records.MalformedLine;
import io.tidemark.common.admin.records.PlacementReport;
import io.tidemark.common.admin.records.RecordPart;
import io.tidemark.common.admin.records.TypedHeader;
import io.tidemark.common.admin.registry.PayloadEncoder;
import io.tidemark.common.admin.registry.VersionName;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.audit.AuditEntry.Result;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.id.RegistryTopic;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.text.JsonKeys;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** The form for a new record, and the sending of records. */
public final class ProducePages {
    private static final Duration KEY_SEARCH_TIME = Duration.ofSeconds(10);
    private static final int MAX_HEADERS = 1_000;
    /** An idempotent producer would be refused its id first, which hides the right that the user lacks. */
    private static final Map<String, Object> ONE_ATTEMPT = Map.of(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG,
            false, ProducerConfig.RETRIES_CONFIG, 0, ProducerConfig.MAX_REQUEST_SIZE_CONFIG,
            RecordExport.MAX_CHARS);

    /** {@code failure} says why the preselected formats may be wrong. */
    public record ProduceForm(String topic, FormatGuess key, FormatGuess value,
            String failure) implements View {}

    /** A record was written, but has not reached its key, or may not have. */
    public record ProduceWarning(String topic, String written, List<String> warnings,
            boolean isWorthRepeating) implements View {}

    private ProducePages() {}

    public static void addTo(Routes routes) {
        routes.page("produce", ProducePages::form);
        routes.action("produce", ProducePages::produce);
    }

    private static PageResult form(Visit visit) throws CommandException {
        String topic = visit.cluster().topic(visit.require("topic"), AclOperation.WRITE).name();
        TopicFormats formats = new TopicFormats(visit, topic);
        return new FullPage(MenuItem.TOPICS, "Produce", new ProduceForm(topic, formats.guess(RecordPart.KEY),
                formats.guess(RecordPart.VALUE), formats.failure()));
    }

    private static PageResult produce(Visit visit) throws CommandException {
        String topic = visit.cluster().topic(visit.require("topic"), AclOperation.WRITE).name();
        PageResult result = send(visit, new ProducerRecord<>(topic, targetPartition(visit),
                input(visit, RecordPart.KEY), input(visit, RecordPart.VALUE), headers(visit)));
        FieldFormat ofKeys = format(visit, RecordPart.KEY).shownAs();
        FieldFormat ofValues = format(visit, RecordPart.VALUE).shownAs();
        // The automatic format would show an integer in hex.
        if (!(result instanceof SeeOther list) || (!ofKeys.isInteger() && !ofValues.isInteger()))
            return result;
        return new SeeOther(list.target().with("key-format", ofKeys.isInteger() ? ofKeys.parameter() : "")
                .with("format", ofValues.isInteger() ? ofValues.parameter() : ""), list.notice());
    }

    static @Nullable Integer targetPartition(Visit visit) throws CommandException {
        return visit.number("to-partition", 0, Integer.MAX_VALUE).map(Long::intValue).orElse(null);
    }

    private static InputFormat format(Visit visit, RecordPart part) throws CommandException {
        return visit.choice(part.label() + "-format", EnumSet.allOf(InputFormat.class));
    }

    private static byte @Nullable [] input(Visit visit, RecordPart part) throws CommandException {
        // A form sends each line break as CRLF.
        String text = visit.text(part.label()).replace("\r\n", "\n");
        InputFormat format = format(visit, part);
        String subject = visit.text(part == RecordPart.KEY ? "key-subject" : "subject").strip();
        String message = visit.text(part.label() + "-message").strip();
        if (!text.isEmpty() && (format == InputFormat.NULL || format == InputFormat.EMPTY))
            throw new CommandException("Clear the " + part.label() + ", or choose another format for it");
        if (text.isEmpty() && part == RecordPart.KEY && format != InputFormat.EMPTY)
            return null;
        if (!(subject + message).isEmpty() && format != InputFormat.SCHEMA && format != InputFormat.NULL)
            throw new CommandException(
                    "Nothing was sent: the format '%s' would not encode the %s by '%s'. Choose '%s', or clear the %s"
                            .formatted(format.label(), part.label(), subject.isEmpty() ? message : subject,
                                    InputFormat.SCHEMA.label(), subject.isEmpty() ? "message" : "subject"));
        return switch (format) {
            case TEXT, HEX, INT32, INT64, EMPTY -> format.shownAs().parse(text);
            case JSON -> json(part, text.getBytes(StandardCharsets.UTF_8));
            case SCHEMA -> encode(visit, part,
                    subject.isEmpty() ? visit.text("topic") + "-" + part.label() : subject,
                    message.isEmpty() ? null : message, text);
            case NULL -> null;
        };
    }

    /** A key gets the spelling that it has from HTTP, and a value stays as it was typed. */
    static byte[] json(RecordPart part, byte[] typed) throws CommandException {
        byte[] asKey = JsonKeys.spell(ByteBuffer.wrap(typed)).orElseThrow(() -> new CommandException(
                "The " + part.label() + " is not JSON. Put a string in quotes, or choose the format 'Text'"));
        return part == RecordPart.KEY ? asKey : typed;
    }

    private static byte[] encode(Visit visit, RecordPart part, String subject, @Nullable String message,
            String json) throws CommandException {
        try {
            return new PayloadEncoder(visit.registryForParsing(),
                    new VersionName(subject, VersionName.LATEST), message).encode(part,
                            json.getBytes(StandardCharsets.UTF_8), SchemaLimits.MAX_VALUE_CHARS_IN_NODE);
        } catch (MalformedLine e) {
            throw new CommandException("The record " + e.getMessage(), e);
        }
    }

    private static List<Header> headers(Visit visit) throws CommandException {
        if (visit.text("headers").lines().count() > MAX_HEADERS)
            throw new CommandException("The form takes at most " + MAX_HEADERS + " headers");
        List<Header> headers = new ArrayList<>();
        for (String line : visit.text("headers").lines().filter(each -> !each.isBlank()).toList())
            headers.add(TypedHeader.parse(line).toHeader());
        return headers;
    }

    /** Sends a record; in a compacted topic, to the partitions that have its key. */
    static PageResult send(Visit visit, ProducerRecord<byte[], byte[]> record)
            throws CommandException {
        if (record.topic().equals(RegistryTopic.NAME))
            throw new CommandException(
                    "Nothing was sent: this topic is the registry's; use 'tidemark schemas'");
        // A producer would create a mistyped topic.
        TopicPartitions.read(visit.cluster(), record.topic(), Stream.ofNullable(record.partition()).toList(),
                AclOperation.WRITE);
        Compaction compaction = Compaction
                .of(ResourceSettings.ofTopicIfPermitted(visit.cluster(), record.topic()));
        KeyPlacement placement = KeyPlacement.of(visit.cluster(),
                visit.cluster().topic(record.topic(), AclOperation.WRITE), compaction, visit.clock(),
                KEY_SEARCH_TIME);
        String written = writeAll(visit, placement.place(List.of(record)).getFirst());
        PlacementReport report = placement.report();
        if (!report.warnings().isEmpty())
            return new FullPage(MenuItem.TOPICS, "Produce",
                    new ProduceWarning(record.topic(), written, report.warnings(),
                            report.isWorthRepeating()));
        return new SeeOther(Href.to("records").with("topic", record.topic()),
                Stream.concat(Stream.of(written), report.notes().stream()).collect(Collectors.joining(". ")));
    }

    /** Returns a sentence with the offsets. */
    private static String writeAll(Visit visit, List<ProducerRecord<byte[], byte[]>> records)
            throws CommandException {
        List<String> places = new ArrayList<>();
        try (Producer<byte[], byte[]> producer = visit.cluster().producer(ONE_ATTEMPT, Map.of())) {
            for (ProducerRecord<byte[], byte[]> each : records)
                places.add(write(visit, producer, each));
        } catch (CommandException e) {
            if (places.isEmpty())
                throw e;
            throw new CommandException("Wrote %s, but not to all %d partitions that may have the key. %s"
                    .formatted(Wording.list(places), records.size(), e.getMessage()), e);
        }
        return "Wrote " + Wording.list(places);
    }

    private static String write(Visit visit, Producer<byte[], byte[]> producer,
            ProducerRecord<byte[], byte[]> record) throws CommandException {
        try {
            RecordMetadata written = producer.send(record).get();
            String place = "offset " + written.offset() + " of " + written.topic() + "-"
                    + written.partition();
            visit.audit(AuditDraft.change(AuditResource.topic(record.topic()), "produces " + place));
            return place;
        } catch (ExecutionException e) {
            visit.audit(
                    AuditDraft.change(AuditResource.topic(record.topic()), "produces to " + record.topic())
                            .withOutcome(Result.UNKNOWN, "The record was not acknowledged."));
            if (e.getCause() instanceof RetriableException cause)
                throw new CommandException(
                        "The record was not acknowledged, but may have been written: " + cause.getMessage(),
                        cause);
            throw visit.cluster().failure(Objects.requireNonNullElse(e.getCause(), e));
        } catch (InterruptedException e) {
            throw CommandException.interrupted(e);
        }
    }
}
