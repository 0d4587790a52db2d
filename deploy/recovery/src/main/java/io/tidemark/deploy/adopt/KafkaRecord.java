package io.tidemark.deploy.adopt;

import io.tidemark.broker.coordinator.FieldReader;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.metadata.record.UuidValues;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One of Kafka's metadata records, to be read once: three varints (the frame's version, the type and its version), then
 * the fields in the flexible encoding. Anything unknown causes an {@link IllegalArgumentException}.
 */
final class KafkaRecord {
    private static final int FRAME_VERSION = 1;

    /** The types of Kafka 4.4, each with its number and its highest version. */
    enum Type {
        REGISTER_BROKER(0, 4), UNREGISTER_BROKER(1, 0), TOPIC(2, 0), PARTITION(3, 2), CONFIG(4, 0), //
        PARTITION_CHANGE(5, 2), FENCE_BROKER(7, 0), UNFENCE_BROKER(8, 0), REMOVE_TOPIC(9, 0), //
        TOKEN(10, 0), SCRAM(11, 0), FEATURE_LEVEL(12, 0), QUOTA(14, 0), PRODUCER_IDS(15, 0), //
        BROKER_CHANGE(17, 3), ACL(18, 0), REMOVE_ACL(19, 0), NO_OP(20, 0), ZK_MIGRATION(21, 0), //
        REMOVE_SCRAM(22, 0), BEGIN_TRANSACTION(23, 0), END_TRANSACTION(24, 0), ABORT_TRANSACTION(25, 0), //
        REMOVE_TOKEN(26, 0), REGISTER_CONTROLLER(27, 0), CLEAR_ELR(28, 0), UNREGISTER_CONTROLLER(29, 0);

        private static final Map<Integer, Type> BY_NUMBER = Stream.of(values())
                .collect(Collectors.toUnmodifiableMap(each -> each.number, each -> each));

        private final int number;
        private final int maxVersion;

        Type(int number, int maxVersion) {
            this.number = number;
            this.maxVersion = maxVersion;
        }
    }

    final Type type;
    final int version;
    final FieldReader fields;

    /** Copies the bytes, so that a record of a transaction outlives its batch. */
    KafkaRecord(ByteBuffer value) {
        fields = new FieldReader(ByteBuffer.allocate(value.remaining()).put(value).flip());
        int frame = fields.varint();
        int number = fields.varint();
        version = fields.varint();
        Type known = Type.BY_NUMBER.get(number);
        if (frame != FRAME_VERSION || known == null || version < 0 || version > known.maxVersion)
            throw unknown("version %d of record type %d (frame %d)".formatted(version, number, frame));
        type = known;
    }

    String string() {
        return fields.compactString();
    }

    /** Reads an array of broker ids; a null array is empty. */
    List<Integer> brokers() {
        return Stream.generate(fields::int32).limit(fields.nullableCompactCount()).toList();
    }

    /** Reads an array of directory ids; a null array is empty. */
    List<UuidValue> directories() {
        return Stream.generate(fields::uuid).limit(fields.nullableCompactCount()).map(UuidValues::of)
                .toList();
    }

    /** Reads the tagged fields at the end of the record, with one reader for each known tag from 0. */
    void tags(Runnable... readers) {
        for (int left = fields.varint(); left != 0; left--) {
            int tag = fields.varint();
            if (tag < 0 || tag >= readers.length)
                throw unknown("tag " + tag + " of the record " + type);
            fields.varint(); // its size
            readers[tag].run();
        }
    }

    static IllegalArgumentException unknown(String what) {
        return new IllegalArgumentException(
                what + " is unknown; Kafka 3.9 to 4.4 can be adopted, and later releases mirrored");
    }
}
