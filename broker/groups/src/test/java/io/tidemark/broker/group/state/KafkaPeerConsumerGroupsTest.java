package io.tidemark.broker.group.state;

import static io.tidemark.broker.coordinator.KafkaCoordinatorClasses.bytes;
import static io.tidemark.broker.coordinator.KafkaCoordinatorClasses.call;
import static io.tidemark.broker.group.state.KafkaPeerRecords.FORMAT;
import static io.tidemark.broker.group.state.KafkaPeerRecords.TOPIC;
import static io.tidemark.broker.group.state.KafkaPeerRecords.assertSame;
import static io.tidemark.broker.group.state.KafkaPeerRecords.key;
import static io.tidemark.broker.group.state.KafkaPeerRecords.record;
import static io.tidemark.broker.group.state.KafkaPeerRecords.topicId;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.broker.group.state.ConsumerGroupRecord.AssignmentChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.EpochChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.ExpressionChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.GroupEpoch;
import io.tidemark.broker.group.state.ConsumerGroupRecord.MemberChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetCompleted;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetEpoch;
import io.tidemark.broker.group.state.ConsumerMember.Classic;
import io.tidemark.broker.group.state.ConsumerMember.Protocol;
import io.tidemark.broker.group.state.MemberAssignment.Phase;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Compares the records of consumer groups with those of Apache Kafka's own coordinator, byte for byte. */
class KafkaPeerConsumerGroupsTest {
    @Test
    void epochs() {
        Object group = record("ConsumerGroupMetadataValue");
        call(group, "setEpoch", 7);
        call(group, "setMetadataHash", 9L);
        assertSame(new EpochChanged("g", new GroupEpoch(7, 9)), key("ConsumerGroupMetadataKey"), 3, group);

        Object target = record("ConsumerGroupTargetAssignmentMetadataValue");
        call(target, "setAssignmentEpoch", 6);
        assertSame(new TargetCompleted("g", new TargetEpoch(6, 0)),
                key("ConsumerGroupTargetAssignmentMetadataKey"), 6, target);
    }

    @Test
    void members() {
        Object value = record("ConsumerGroupMemberMetadataValue");
        call(value, "setInstanceId", "i");
        call(value, "setRackId", (Object) null);
        call(value, "setServerAssignor", (Object) null);
        call(value, "setClientId", "c");
        call(value, "setClientHost", "/h");
        call(value, "setSubscribedTopicNames", List.of("a", "b"));
        call(value, "setSubscribedTopicRegex", "x.*");
        call(value, "setRebalanceTimeoutMs", 5);
        Object protocol = record("ConsumerGroupMemberMetadataValue$ClassicProtocol");
        call(protocol, "setName", "range");
        call(protocol, "setMetadata", (Object) new byte[] {1, 2});
        Object classic = record("ConsumerGroupMemberMetadataValue$ClassicMemberMetadata");
        call(classic, "setSessionTimeoutMs", 8);
        call(classic, "setSupportedProtocols", List.of(protocol));
        call(value, "setClassicMemberMetadata", classic);

        Classic ours = new Classic(8, List.of(new Protocol("range", ByteString.copyFrom(new byte[] {1, 2}))));
        assertSame(new MemberChanged("g", "m", new ConsumerMember("i", null, "c", "/h", List.of("a", "b"),
                "x.*", 5, null, ours)), call(key("ConsumerGroupMemberMetadataKey"), "setMemberId", "m"), 5,
                value);
    }

    @Test
    void assignments() {
        Object target = record("ConsumerGroupTargetAssignmentMemberValue$TopicPartition");
        call(target, "setTopicId", topicId());
        call(target, "setPartitions", List.of(0, 2));
        assertSame(new TargetChanged("g", "m", PartitionSet.of(Map.of(TOPIC, List.of(0, 2)))),
                call(key("ConsumerGroupTargetAssignmentMemberKey"), "setMemberId", "m"), 7,
                call(record("ConsumerGroupTargetAssignmentMemberValue"), "setTopicPartitions",
                        List.of(target)));

        Object value = record("ConsumerGroupCurrentMemberAssignmentValue");
        call(value, "setMemberEpoch", 5);
        call(value, "setPreviousMemberEpoch", 4);
        call(value, "setState", (byte) 1);
        Object assigned = record("ConsumerGroupCurrentMemberAssignmentValue$TopicPartitions");
        call(assigned, "setTopicId", topicId());
        call(assigned, "setPartitions", List.of(0, 1));
        if (hasEpochs(assigned))
            call(assigned, "setAssignmentEpochs", List.of(3, 5));
        call(value, "setAssignedPartitions", List.of(assigned));
        AssignedPartitions epochs = AssignedPartitions.since(3, PartitionSet.of(Map.of(TOPIC, List.of(0))))
                .plus(5,
                        PartitionSet.of(Map.of(TOPIC, List.of(1))));
        AssignedPartitions expected = hasEpochs(assigned) ? epochs
                : AssignedPartitions.since(5, PartitionSet.of(Map.of(TOPIC, List.of(0, 1))));
        AssignmentChanged ours = new AssignmentChanged("g", "m",
                new MemberAssignment(5, 4, Phase.REVOKING, expected, AssignedPartitions.NONE));
        Object key = call(key("ConsumerGroupCurrentMemberAssignmentKey"), "setMemberId", "m");
        assertThat(FORMAT.read(bytes(key, 8), bytes(value, 0))).isEqualTo(ours);
        assertThat(FORMAT.read(FORMAT.key(ours), FORMAT.value(ours))).isEqualTo(ours);
        if (hasEpochs(assigned))
            assertSame(ours, key, 8, value);
    }

    /** Kafka has the epoch of each partition since 4.4. */
    private static boolean hasEpochs(Object partitions) {
        return Arrays.stream(partitions.getClass().getMethods())
                .anyMatch(each -> each.getName().equals("setAssignmentEpochs"));
    }

    @Test
    void expressions() {
        Object value = record("ConsumerGroupRegularExpressionValue");
        call(value, "setTopics", List.of("a"));
        call(value, "setVersion", 3L);
        call(value, "setTimestamp", 4L);
        assertSame(new ExpressionChanged("g", "x.*", new ResolvedExpression(List.of("a"), 3, 4)),
                call(key("ConsumerGroupRegularExpressionKey"), "setRegularExpression", "x.*"), 16, value);
    }
}
