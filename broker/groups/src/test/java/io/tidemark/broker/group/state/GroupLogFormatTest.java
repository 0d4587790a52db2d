package io.tidemark.broker.group.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.broker.group.committed.CommittedOffset;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class GroupLogFormatTest {
    private static final GroupRecord OFFSET = new GroupRecord.OffsetCommitted("group",
            new TopicPartition("topic", 1),
            new CommittedOffset(5, 2, "note", 6, -1, new Uuid(3, 4), CommittedOffset.NOT_ON_COPY));
    private static final GroupRecord OFFSET_ON_COPY = new GroupRecord.OffsetCommitted("group",
            new TopicPartition("topic", 1), new CommittedOffset(5, 2, "", 6, -1, new Uuid(3, 4), 4));
    private static final GroupRecord GROUP = new GroupRecord.GroupStored("group",
            new StoredGroup("consumer", 3, "range", "m", 7, List.of(new StoredMember("m", null, "client",
                    "/host", 1, 2, ByteString.copyFromUtf8("s"), ByteString.copyFromUtf8("a")))));

    private final GroupLogFormat format = new GroupLogFormat();

    @Test
    void recordsThatAreCutShortAreDamaged() {
        for (GroupRecord record : List.of(OFFSET, OFFSET_ON_COPY, GROUP)) {
            ByteBuffer key = format.key(record);
            ByteBuffer value = Objects.requireNonNull(format.value(record));
            assertThat(format.read(key, value)).isEqualTo(record);
            for (int cut = 0; cut < value.remaining(); cut++) {
                ByteBuffer damaged = value.slice(0, cut);
                assertThatThrownBy(() -> format.read(key, damaged)).as("value cut at %d", cut)
                        .isInstanceOf(RuntimeException.class);
            }
            for (int cut = 0; cut < key.remaining(); cut++) {
                ByteBuffer damaged = key.slice(0, cut);
                assertThatThrownBy(() -> format.read(damaged, value)).as("key cut at %d", cut)
                        .isInstanceOf(RuntimeException.class);
            }
        }
    }

    @Test
    void valuesOfLaterVersionsAreRefused() {
        for (GroupRecord record : List.of(OFFSET, GROUP))
            assertThatThrownBy(
                    () -> format.read(format.key(record), ByteBuffer.allocate(99).putShort(0, (short) 5)))
                    .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("version 5");
    }

    @Test
    void tooLongIdsAreRecognized() {
        assertThat(FieldWriter.fits("x".repeat(Short.MAX_VALUE))).isTrue();
        assertThat(FieldWriter.fits("x".repeat(Short.MAX_VALUE + 1))).isFalse();
        assertThat(FieldWriter.fits("ä".repeat(Short.MAX_VALUE / 2 + 1))).isFalse();
    }

    @Test
    void equalTopicNamesShareOneObject() {
        GroupRecord.OffsetCommitted one = (GroupRecord.OffsetCommitted) decoded(OFFSET);
        GroupRecord.OffsetCommitted other = (GroupRecord.OffsetCommitted) decoded(OFFSET);
        assertThat(other.partition().topic()).isSameAs(one.partition().topic());
        assertThat(other.offset().topicId()).isSameAs(one.offset().topicId());
        assertThat(other.offset().metadata()).isSameAs(one.offset().metadata());
    }

    private GroupRecord decoded(GroupRecord record) {
        return Objects.requireNonNull(format.read(format.key(record), format.value(record)));
    }
}
