package io.tidemark.cli.kafka.consumer;

import io.tidemark.cli.kafka.ToolProperties;
import io.tidemark.common.admin.CommandException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;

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
}
