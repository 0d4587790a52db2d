package io.tidemark.broker.console.records;

import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.records.RecordPart;
import io.tidemark.common.admin.registry.PayloadDecoder;
import io.tidemark.common.admin.registry.PayloadDecoder.DecodedPayload;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.TaggedPayload;
import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.SchemaLimits;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Decodes the records of one visit, in the formats of its parameters. */
public final class RecordTexts {
    public record HeaderText(String name, FieldText value) {}

    public record RecordText(String topic, int partition, long offset, long timestamp, FieldText key,
            FieldText value, List<HeaderText> headers) {
        public Href at(String route) {
            return Href.to(route).with("topic", topic).with("partition", partition).with("offset", offset);
        }
    }

    private final FieldFormat keyFormat;
    private final FieldFormat valueFormat;
    private final PayloadDecoder keys;
    private final PayloadDecoder values;
    /** Once the registry has failed, it is not asked again for each record. */
    private String registryFailure = "";

    RecordTexts(Visit visit) {
        this(visit, visit.registryForParsing(), visit.text("topic"));
    }

    /** @param topic the one whose subjects the schemas belong to */
    public RecordTexts(Visit visit, RegistryClient registry, String topic) {
        keyFormat = FieldFormat.of(visit, RecordPart.KEY);
        valueFormat = FieldFormat.of(visit, RecordPart.VALUE);
        keys = new PayloadDecoder(registry, topic, RecordPart.KEY);
        values = new PayloadDecoder(registry, topic, RecordPart.VALUE);
    }

    /** Returns the beginnings of the key and the value. */
    public RecordText forList(ConsumerRecord<byte[], byte[]> record) {
        RecordText whole = of(record);
        return new RecordText(whole.topic(), whole.partition(), whole.offset(), whole.timestamp(),
                whole.key().forList(), whole.value().forList(), List.of());
    }

    RecordText of(ConsumerRecord<byte[], byte[]> record) {
        FieldFormat format = valueFormat.isInteger() ? FieldFormat.AUTOMATIC : valueFormat;
        FieldText value = field(record, RecordPart.VALUE, record.serializedValueSize(), values);
        return new RecordText(record.topic(), record.partition(), record.offset(), record.timestamp(),
                field(record, RecordPart.KEY, record.serializedKeySize(), keys), value,
                Stream.of(
                        record.headers().toArray()).map(
                                each -> new HeaderText(each.key(),
                                        FieldText.of(each.value(),
                                                each.value() == null ? -1 : each.value().length, format, "")))
                        .toList());
    }

    private FieldText field(ConsumerRecord<byte[], byte[]> record, RecordPart part, int size,
            PayloadDecoder decoder) {
        byte[] bytes = part.of(record);
        FieldFormat format = part == RecordPart.KEY ? keyFormat : valueFormat;
        TaggedPayload tagged = TaggedPayload.of(record, part).orElse(null);
        if (tagged == null || bytes == null || format != FieldFormat.AUTOMATIC)
            return FieldText.of(bytes, size, format, "");
        if (bytes.length < size)
            return FieldText.of(bytes, size, format, "it is too large");
        try {
            if (registryFailure.isEmpty()) {
                DecodedPayload decoded = decoder.decode(tagged, SchemaLimits.MAX_VALUE_CHARS_IN_NODE);
                return new FieldText(decoded.json().text(), "schema " + decoded.schemaId(), size, "");
            }
        } catch (InvalidPayloadException e) {
            return FieldText.of(bytes, size, format, String.valueOf(e.getMessage()));
        } catch (CommandException e) {
            registryFailure = String.valueOf(e.getMessage());
        }
        return FieldText.of(bytes, size, format, registryFailure);
    }
}
