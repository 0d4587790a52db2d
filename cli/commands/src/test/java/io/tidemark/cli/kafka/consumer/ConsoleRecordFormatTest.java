package io.tidemark.cli.kafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.junit.jupiter.api.Test;

class ConsoleRecordFormatTest {
    private static final byte[] FORTY_TWO = new LongSerializer().serialize("orders", 42L);

    private static ConsumerRecord<byte[], byte[]> record(byte[] value) {
        RecordHeaders headers = new RecordHeaders();
        headers.add("a", "1".getBytes(StandardCharsets.UTF_8));
        headers.add("b", null);
        return new ConsumerRecord<>("orders", 3, 7, 1_000, TimestampType.CREATE_TIME, 0, 0, null, value,
                headers,
                Optional.of(5));
    }

    private static String format(Map<String, String> properties, byte[] value) throws CommandException {
        return new String(new ConsoleRecordFormat(properties).format(record(value)), StandardCharsets.UTF_8);
    }

    @Test
    void withoutPropertiesItIsTheValueAlone() throws CommandException {
        assertThat(format(Map.of(), "a b".getBytes(StandardCharsets.UTF_8))).isEqualTo("a b\n");
        assertThat(new ConsoleRecordFormat(Map.of()).format(record(FORTY_TWO))).startsWith(FORTY_TWO)
                .hasSize(FORTY_TWO.length + 1);
    }

    @Test
    void thePartsComeInKafkasOrder() throws CommandException {
        assertThat(format(Map.of("print.key", "true", "print.partition", "true", "print.offset", "true",
                "print.timestamp", "true", "print.headers", "true", "print.epoch", "true", "null.literal",
                "-"),
                "v".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo("CreateTime:1000\tPartition:3\tOffset:7\tEpoch:5\ta:1,b:-\t-\tv\n");
        assertThat(
                format(Map.of("print.value", "false", "print.key", "true", "line.separator", ";"), FORTY_TWO))
                .isEqualTo("null;");
        assertThat(format(Map.of("print.value", "false"), FORTY_TWO)).isEmpty();
    }

    @Test
    void aDeserializerMakesTextOfBytes() throws CommandException {
        Map<String, String> longs = Map.of("value.deserializer", LongDeserializer.class.getName());
        assertThat(format(longs, FORTY_TWO)).isEqualTo("42\n");
        assertThatThrownBy(() -> format(longs, new byte[1])).isInstanceOf(SerializationException.class)
                .hasMessage("The record at offset 7 of orders-3 has a value that LongDeserializer rejects");
        for (String name : new String[] {"nonsense", "java.lang.String"})
            assertThatThrownBy(() -> format(Map.of("key.deserializer", name), FORTY_TWO))
                    .isInstanceOf(CommandException.class).hasMessageContaining("is not a deserializer");
    }
}
