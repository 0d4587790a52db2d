package io.tidemark.cli.consume;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.records.RecordJson;
import io.tidemark.common.admin.records.RecordJson.HeaderJson;
import io.tidemark.common.admin.records.RecordPart;
import io.tidemark.common.admin.registry.PayloadDecoder;
import io.tidemark.common.admin.registry.PayloadDecoder.DecodedPayload;
import io.tidemark.common.admin.registry.TaggedPayload;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.OmitNull;
import io.tidemark.common.schema.InvalidPayloadException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Creates printers that show keys and values with a schema as JSON, and others as {@link RecordPrinter} does. */
public final class DecodingPrinters {

    /** As {@link RecordJson}, but a part with the id of a schema is JSON instead of bytes. */
    private record DecodedRecordJson(int partition, long offset, @Nullable Long timestamp,
            @Nullable Object key,
            @Nullable Object value, List<HeaderJson> headers, @OmitNull @Nullable Integer keySchemaId,
            @OmitNull @Nullable Integer valueSchemaId) {}

    private final Map<RecordPart, PayloadDecoder> decoders;
    private final boolean keepsUndecodable;
    private final PrintWriter err;

    DecodingPrinters(Map<RecordPart, PayloadDecoder> decoders, boolean keepsUndecodable, PrintWriter err) {
        this.decoders = decoders;
        this.keepsUndecodable = keepsUndecodable;
        this.err = err;
    }

    public RecordPrinter text(PrintWriter out, boolean withKeys, boolean withHeaders) {
        return record -> out.print((withHeaders ? RecordPrinter.headers(record) : "")
                + (withKeys ? textOf(record, RecordPart.KEY) + '\t' : "")
                + textOf(record, RecordPart.VALUE) + '\n');
    }

    public RecordPrinter json(PrintWriter out) {
        return json(new JsonLines(out)::write);
    }

    /** Passes on what {@link JsonLines} would write of each record. */
    public RecordPrinter json(Consumer<Record> lines) {
        return record -> {
            RecordJson plain = RecordJson.of(record);
            DecodedPayload key = decode(record, RecordPart.KEY);
            DecodedPayload value = decode(record, RecordPart.VALUE);
            lines.accept(new DecodedRecordJson(plain.partition(), plain.offset(), plain.timestamp(),
                    key == null ? plain.key() : key.json(), value == null ? plain.value() : value.json(),
                    plain.headers(), key == null ? null : key.schemaId(),
                    value == null ? null : value.schemaId()));
        };
    }

    private String textOf(ConsumerRecord<byte[], byte[]> record, RecordPart part) throws CommandException {
        DecodedPayload decoded = decode(record, part);
        return decoded == null ? RecordPrinter.text(part.of(record)) : decoded.json().escaped();
    }

    /** Returns null for a part that is printed as it is. */
    private @Nullable DecodedPayload decode(ConsumerRecord<byte[], byte[]> record, RecordPart part)
            throws CommandException {
        PayloadDecoder decoder = decoders.get(part);
        Optional<TaggedPayload> tagged = TaggedPayload.of(record, part);
        try {
            return decoder == null || tagged.isEmpty() ? null : decoder.decode(tagged.get());
        } catch (InvalidPayloadException e) {
            String problem = "Failed to decode the %s at offset %d of partition %d with %s".formatted(
                    part.label(),
                    record.offset(), record.partition(), e.getMessage());
            if (!keepsUndecodable)
                throw new CommandException(problem + "; --keep-undecodable prints it as it is"
                        + (part == RecordPart.KEY ? ", and '--decode-only value' all keys" : ""), e);
            err.println(ConsoleText.sanitize(problem));
            return null;
        }
    }
}
