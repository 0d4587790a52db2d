package io.tidemark.cli.produce;

import io.tidemark.common.admin.records.MalformedLine;
import io.tidemark.common.admin.records.RecordJsonParser;
import io.tidemark.common.admin.records.RecordPart;
import io.tidemark.common.admin.registry.PayloadEncoder;
import io.tidemark.common.text.LineReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/** Converts lines of the input to records. */
sealed interface LineFormat {
    /** Converts a line; returns null for a blank line, unless the format allows empty records. */
    @Nullable
    ProducerRecord<byte[], byte[]> record(String topic, @Nullable Integer partition, byte[] line)
            throws MalformedLine;

    /** Each line is a value, and all have the same key, or none. */
    record Value(@Nullable String key) implements LineFormat {
        @Override
        public ProducerRecord<byte[], byte[]> record(String topic, @Nullable Integer partition, byte[] line) {
            return new ProducerRecord<>(topic, partition,
                    key == null ? null : key.getBytes(StandardCharsets.UTF_8), line);
        }
    }

    /** Each line is a key, a separator, and a value. */
    record KeyAndValue(String separator) implements LineFormat {
        @Override
        public @Nullable ProducerRecord<byte[], byte[]> record(String topic, @Nullable Integer partition,
                byte[] line)
                throws MalformedLine {
            byte[] separatorBytes = separator.getBytes(StandardCharsets.UTF_8);
            int at = indexOf(line, separatorBytes);
            if (at < 0 && LineReader.isBlank(line))
                return null;
            if (at < 0)
                throw new MalformedLine("has no '" + separator + "' after a key");
            return new ProducerRecord<>(topic, partition, Arrays.copyOf(line, at),
                    Arrays.copyOfRange(line, at + separatorBytes.length, line.length));
        }

        private static int indexOf(byte[] line, byte[] part) {
            for (int at = 0; at + part.length <= line.length; at++) {
                if (line[at] == part[0] && Arrays.equals(line, at, at + part.length, part, 0, part.length))
                    return at;
            }
            return -1;
        }
    }

    /** Encodes the keys or values of another format, which are JSON, with schemas. */
    record WithSchemas(LineFormat plain, Map<RecordPart, PayloadEncoder> encoders) implements LineFormat {
        @Override
        public @Nullable ProducerRecord<byte[], byte[]> record(String topic, @Nullable Integer partition,
                byte[] line) throws MalformedLine {
            ProducerRecord<byte[], byte[]> parsed = LineReader.isBlank(line) ? null
                    : plain.record(topic, partition, line);
            if (parsed == null)
                return null;
            // Readers would prefer the header of a copied record to the new id.
            encoders.keySet().forEach(part -> parsed.headers().remove(part.schemaHeader()));
            return new ProducerRecord<>(topic, parsed.partition(), parsed.timestamp(),
                    encode(RecordPart.KEY, parsed.key()),
                    encode(RecordPart.VALUE, parsed.value()), parsed.headers());
        }

        private byte @Nullable [] encode(RecordPart part, byte @Nullable [] json) throws MalformedLine {
            PayloadEncoder encoder = encoders.get(part);
            return encoder == null || json == null ? json : encoder.encode(part, json);
        }
    }

    /** Each line is a JSON object. The parts that have a schema stay JSON. */
    record Json(Set<RecordPart> withSchema) implements LineFormat {
        Json() {
            this(Set.of());
        }

        @Override
        public @Nullable ProducerRecord<byte[], byte[]> record(String topic, @Nullable Integer partition,
                byte[] line)
                throws MalformedLine {
            if (LineReader.isBlank(line))
                return null;
            ProducerRecord<byte[], byte[]> parsed = RecordJsonParser.parse(topic, line, withSchema);
            return partition == null ? parsed
                    : new ProducerRecord<>(topic, partition, parsed.timestamp(), parsed.key(), parsed.value(),
                            parsed.headers());
        }
    }
}
