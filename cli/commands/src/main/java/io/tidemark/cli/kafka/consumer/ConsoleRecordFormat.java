package io.tidemark.cli.kafka.consumer;

import io.tidemark.cli.kafka.ToolProperties;
import io.tidemark.common.admin.CommandException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/**
 * The format of Kafka's console consumer: the parts of a record that the properties {@code print.*} turn on, with
 * separators between them.
 */
final class ConsoleRecordFormat {
    /** Formats one part of a record. */
    private interface Part {
        byte[] format(ConsumerRecord<byte[], byte[]> record);
    }

    private final Map<String, String> properties;
    private final List<Part> parts = new ArrayList<>();
    private final byte[] partSeparator;
    private final byte[] lineSeparator;
    private final byte[] headersSeparator;

    /** Creates the format from properties, of which unknown ones are ignored. */
    ConsoleRecordFormat(Map<String, String> properties) throws CommandException {
        this.properties = properties;
        partSeparator = separator("key.separator", "\t");
        lineSeparator = separator("line.separator", "\n");
        headersSeparator = separator("headers.separator", ",");
        ContentFormat keys = new ContentFormat("key", properties);
        ContentFormat values = new ContentFormat("value", properties);
        ContentFormat headers = new ContentFormat("headers", properties);
        add("print.timestamp", false, record -> bytes(timestamp(record)));
        add("print.partition", false, record -> bytes("Partition:" + record.partition()));
        add("print.offset", false, record -> bytes("Offset:" + record.offset()));
        add("print.epoch", false, record -> bytes(
                "Epoch:" + record.leaderEpoch().map(Object::toString).orElse("NOT_PRESENT")));
        add("print.headers", false, record -> headers(record, headers));
        add("print.key", false, record -> keys.format(record, record.key()));
        add("print.value", true, record -> values.format(record, record.value()));
    }

    private byte[] separator(String property, String otherwise) {
        return bytes(properties.getOrDefault(property, otherwise));
    }

    private void add(String property, boolean isDefault, Part part) {
        if (ToolProperties.isOn(properties, property, isDefault))
            parts.add(part);
    }

    /** Formats a record with its line separator; empty if no part is turned on. */
    byte[] format(ConsumerRecord<byte[], byte[]> record) {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int number = 1; number <= parts.size(); number++) {
            line.writeBytes(parts.get(number - 1).format(record));
            line.writeBytes(number == parts.size() ? lineSeparator : partSeparator);
        }
        return line.toByteArray();
    }

    private static String timestamp(ConsumerRecord<byte[], byte[]> record) {
        return record.timestampType() == TimestampType.NO_TIMESTAMP_TYPE ? "NO_TIMESTAMP"
                : record.timestampType() + ":" + record.timestamp();
    }

    private byte[] headers(ConsumerRecord<byte[], byte[]> record, ContentFormat format) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (Header header : record.headers()) {
            all.writeBytes(all.size() == 0 ? new byte[0] : headersSeparator);
            all.writeBytes(bytes(header.key() + ":"));
            all.writeBytes(format.format(record, header.value()));
        }
        return all.size() == 0 ? bytes("NO_HEADERS") : all.toByteArray();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Formats keys, values or headers: byte for byte, or as the text of what a deserializer makes of them if the properties
     * name one.
     */
    private static final class ContentFormat {
        private final String what;
        private final byte[] nullLiteral;
        private final @Nullable Deserializer<?> deserializer;

        /**
         * Creates the format.
         *
         * @param what {@code key}, {@code value} or {@code headers}, with which the names of its properties begin
         */
        ContentFormat(String what, Map<String, String> properties) throws CommandException {
            this.what = what;
            this.nullLiteral = properties.getOrDefault("null.literal", "null")
                    .getBytes(StandardCharsets.UTF_8);
            String property = what + ".deserializer";
            String name = properties.get(property);
            this.deserializer = name == null ? null : create(name, property + ".", properties);
        }

        private Deserializer<?> create(String name, String prefix, Map<String, String> properties)
                throws CommandException {
            Map<String, String> settings = new HashMap<>();
            properties.forEach((key, value) -> {
                if (key.startsWith(prefix))
                    settings.put(key.substring(prefix.length()), value);
            });
            try {
                Deserializer<?> created = Class.forName(name).asSubclass(Deserializer.class)
                        .getDeclaredConstructor()
                        .newInstance();
                created.configure(settings, what.equals("key"));
                return created;
            } catch (ReflectiveOperationException | ClassCastException e) {
                throw new CommandException("'" + name + "' is not a deserializer of Kafka's client, such as "
                        + "org.apache.kafka.common.serialization.LongDeserializer", e);
            }
        }

        /** Formats the content of a record; throws {@link SerializationException} if the deserializer rejects it. */
        byte[] format(ConsumerRecord<byte[], byte[]> record, byte @Nullable [] content) {
            if (content == null)
                return nullLiteral;
            if (deserializer == null)
                return content;
            try {
                return String.valueOf(deserializer.deserialize(record.topic(), record.headers(), content))
                        .getBytes(StandardCharsets.UTF_8);
            } catch (RuntimeException e) {
                throw new SerializationException(
                        "The record at offset %d of %s-%d has a %s that %s rejects".formatted(
                                record.offset(), record.topic(), record.partition(), what,
                                deserializer.getClass().getSimpleName()),
                        e);
            }
        }
    }
}
