package io.tidemark.deploy.adopt;

import io.tidemark.broker.coordinator.FieldWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/** Builds a metadata log of Kafka 3.9 with three brokers and the topic {@code orders}, one batch for each record. */
final class KafkaHistory {
    static final Uuid ORDERS = new Uuid(7, 7);

    private final List<ByteBuffer> batches = new ArrayList<>();
    private int epoch = 1;

    KafkaHistory() {
        feature("metadata.version", 21).broker(1).broker(2).broker(3);
        add(2, 0, out -> out.compactString("orders").uuid(ORDERS).varint(0));
        add(3, 0, out -> out.int32(0).uuid(ORDERS).compactInt32s(List.of(1, 2, 3))
                .compactInt32s(List.of(1, 2, 3))
                .compactInt32s(List.of()).compactInt32s(List.of()).int32(1).int32(4).int32(9).varint(0));
        add(15, 0, out -> out.int32(1).int64(101).int64(3000).varint(0));
    }

    KafkaHistory broker(int id) {
        return add(0, 3, out -> out.int32(id).int8(0).uuid(new Uuid(1, id)).int64(100L + id)
                .varint(2).compactString("PLAINTEXT").compactString("localhost").int16(40_000 + id).int16(0)
                .varint(0)
                .varint(1).nullableCompactString(null).int8(1).int8(0).varint(1)
                .tagged(0,
                        new FieldWriter().varint(3).uuid(new Uuid(id, 1)).uuid(new Uuid(id, 2)).written()));
    }

    KafkaHistory feature(String name, int level) {
        return add(12, 0, out -> out.compactString(name).int16(level).varint(0));
    }

    KafkaHistory config(String key, @Nullable String value) {
        return add(4, 0, out -> out.int8(2).compactString("orders").compactString(key)
                .nullableCompactString(value).varint(0));
    }

    KafkaHistory configOfBrokers(String key, @Nullable String value) {
        return add(4, 0, out -> out.int8(4).compactString("").compactString(key)
                .nullableCompactString(value).varint(0));
    }

    KafkaHistory acl(int id, String host) {
        return add(18, 0, out -> out.uuid(new Uuid(3, id)).int8(2).compactString("orders").int8(3)
                .compactString("User:ann").compactString(host).int8(3).int8(3).varint(0));
    }

    KafkaHistory isr(Integer... brokers) {
        return change(0, brokers);
    }

    KafkaHistory eligible(Integer... brokers) {
        return change(6, brokers);
    }

    KafkaHistory change(int tag, Integer... brokers) {
        return add(5, 2, out -> out.int32(0).uuid(ORDERS).varint(1).tagged(tag,
                new FieldWriter().compactInt32s(List.of(brokers)).written()));
    }

    KafkaHistory withoutFields(int type) {
        return add(type, 0, out -> out.varint(0));
    }

    KafkaHistory nextEpoch() {
        epoch++;
        return this;
    }

    KafkaHistory add(int type, int version, UnaryOperator<FieldWriter> fields) {
        ByteBuffer value = fields.apply(new FieldWriter().varint(1).varint(type).varint(version)).written();
        batches.add(MemoryRecords
                .withRecords(batches.size(), Compression.NONE, epoch, new SimpleRecord(value)).buffer());
        return this;
    }

    ByteBuffer bytes() {
        ByteBuffer all = ByteBuffer.allocate(batches.stream().mapToInt(ByteBuffer::remaining).sum());
        batches.forEach(each -> all.put(each.duplicate()));
        return all.flip();
    }
}
