package io.tidemark.broker.group.state;

import static io.tidemark.broker.coordinator.KafkaCoordinatorClasses.GROUP;
import static io.tidemark.broker.coordinator.KafkaCoordinatorClasses.bytes;
import static io.tidemark.broker.coordinator.KafkaCoordinatorClasses.call;
import static io.tidemark.broker.coordinator.KafkaCoordinatorClasses.instance;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Objects;
import org.apache.kafka.common.Uuid;

/** Creates records of Apache Kafka's own group coordinator, and compares ours with them, byte for byte. */
final class KafkaPeerRecords {
    static final GroupLogFormat FORMAT = new GroupLogFormat();
    static final Uuid TOPIC = new Uuid(3, 4);

    private KafkaPeerRecords() {}

    static Object record(String name) {
        return instance(GROUP + "generated." + name);
    }

    static Object topicId() {
        return instance("common.Uuid", TOPIC.getMostSignificantBits(), TOPIC.getLeastSignificantBits());
    }

    /** Creates the key of a record of the group {@code g}. */
    static Object key(String name) {
        return call(record(name), "setGroupId", "g");
    }

    static void assertSame(GroupRecord ours, Object key, int type, Object value) {
        ByteBuffer kafkasKey = bytes(key, type);
        ByteBuffer kafkasValue = bytes(value, 0);
        assertThat(hex(FORMAT.key(ours))).isEqualTo(hex(kafkasKey));
        assertThat(hex(Objects.requireNonNull(FORMAT.value(ours)))).isEqualTo(hex(kafkasValue));
        assertThat(FORMAT.read(kafkasKey, kafkasValue)).isEqualTo(ours);
    }

    private static String hex(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
