package io.tidemark.cli.kafka.consumer;

import io.tidemark.common.admin.CommandException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/**
 * Formats keys, values or headers: byte for byte, or as the text of what a deserializer makes of them if the properties
 * name one.
 */
final class ContentFormat {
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
        this.nullLiteral = properties.getOrDefault("null.literal", "null").getBytes(StandardCharsets.UTF_8);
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
