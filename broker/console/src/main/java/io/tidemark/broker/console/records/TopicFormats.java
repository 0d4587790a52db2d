package io.tidemark.broker.console.records;

import io.tidemark.broker.console.web.PageRight;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.admin.records.RecordPart;
import io.tidemark.common.admin.records.TopicSearch;
import io.tidemark.common.admin.registry.PayloadDecoder;
import io.tidemark.common.admin.registry.RegisteredVersion;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.TaggedPayload;
import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.common.text.JsonKeys;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.errors.AuthorizationException;

/** Finds out how a topic's keys and values are written: by its subjects, or else by its newest records. */
public final class TopicFormats {
    private static final int SAMPLED_RECORDS = 10;
    private static final int SAMPLED_BYTES = 256;

    /** The subject is empty unless it differs from the topic's own, and the message unless it is Protobuf's. */
    public record FormatGuess(InputFormat format, String subject, String message) {}

    private final String topic;
    private final RegistryClient registry;
    private final List<ConsumerRecord<byte[], byte[]>> sample;
    private String failure = "";

    TopicFormats(Visit visit, String topic) {
        this.topic = topic;
        registry = visit.registryForParsing();
        sample = visit.lacks(PageRight.TOPIC_READ) ? List.of() : newest(visit);
    }

    private List<ConsumerRecord<byte[], byte[]>> newest(Visit visit) {
        try {
            return new TopicSearch(visit.cluster(),
                    ScanRequest.newBuilder().setTopic(topic).setReadCommitted(true)
                            .setPreviewBytes(SAMPLED_BYTES).build(),
                    new RecordQuery(visit).range(Position.End.EARLIEST, Position.End.LATEST, _ -> {}),
                    _ -> {})
                    .next(SAMPLED_RECORDS, true);
        } catch (CommandException e) {
            if (!(e.getCause() instanceof AuthorizationException))
                failure = String.valueOf(e.getMessage());
            return List.of();
        }
    }

    /** Why the guesses may be wrong; empty if nothing has failed. */
    String failure() {
        return failure;
    }

    FormatGuess guess(RecordPart part) {
        Optional<ConsumerRecord<byte[], byte[]>> newest = sample.stream()
                .filter(each -> part.of(each) != null).findFirst();
        PayloadDecoder decoder = new PayloadDecoder(registry, topic, part);
        try {
            if (!registry.versions(topic + "-" + part.label(), false).isEmpty())
                return new FormatGuess(InputFormat.SCHEMA, "", messageOf(newest, part, decoder));
            Optional<RegisteredVersion> version = newest.isEmpty() ? Optional.empty()
                    : schemaOf(newest.get(), part, decoder);
            if (version.isPresent())
                return new FormatGuess(InputFormat.SCHEMA, version.get().subject(),
                        messageOf(newest, part, decoder));
        } catch (CommandException e) {
            failure = String.valueOf(e.getMessage());
        }
        return new FormatGuess(newest.map(each -> withoutSchema(each, part)).orElse(InputFormat.TEXT), "",
                "");
    }

    private static String messageOf(Optional<ConsumerRecord<byte[], byte[]>> record, RecordPart part,
            PayloadDecoder decoder) throws CommandException {
        TaggedPayload tagged = record.flatMap(each -> TaggedPayload.of(each, part)).orElse(null);
        return tagged == null ? "" : decoder.messageName(tagged).orElse("");
    }

    private static Optional<RegisteredVersion> schemaOf(ConsumerRecord<byte[], byte[]> record,
            RecordPart part, PayloadDecoder decoder) throws CommandException {
        TaggedPayload tagged = TaggedPayload.of(record, part).orElse(null);
        if (tagged == null)
            return Optional.empty();
        try {
            // A 64-bit integer may begin like a payload.
            if (size(record, part) == Long.BYTES)
                decoder.decode(tagged, SchemaLimits.MAX_VALUE_CHARS_IN_NODE);
            return decoder.find(tagged);
        } catch (InvalidPayloadException _) {
            return Optional.empty();
        }
    }

    private static int size(ConsumerRecord<byte[], byte[]> record, RecordPart part) {
        return part == RecordPart.KEY ? record.serializedKeySize() : record.serializedValueSize();
    }

    private static InputFormat withoutSchema(ConsumerRecord<byte[], byte[]> record, RecordPart part) {
        int size = size(record, part);
        if (part == RecordPart.KEY && isJsonKey(record.key()))
            return InputFormat.JSON;
        if (FieldText.of(part.of(record), size, FieldFormat.AUTOMATIC, "").format().equals("text"))
            return InputFormat.TEXT;
        return size == Integer.BYTES ? InputFormat.INT32
                : size == Long.BYTES ? InputFormat.INT64 : InputFormat.HEX;
    }

    /** A key in another spelling stays text, so that a tombstone reaches it. So does a number, which has only one. */
    static boolean isJsonKey(byte[] key) {
        return key.length > 0 && "{[\"".indexOf(key[0]) >= 0
                && JsonKeys.spell(ByteBuffer.wrap(key)).filter(each -> Arrays.equals(each, key)).isPresent();
    }
}
