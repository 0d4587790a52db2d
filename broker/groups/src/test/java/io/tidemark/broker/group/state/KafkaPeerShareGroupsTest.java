package io.tidemark.broker.group.state;

import static io.tidemark.broker.coordinator.KafkaCoordinatorClasses.call;
import static io.tidemark.broker.group.state.KafkaPeerRecords.FORMAT;
import static io.tidemark.broker.group.state.KafkaPeerRecords.TOPIC;
import static io.tidemark.broker.group.state.KafkaPeerRecords.assertSame;
import static io.tidemark.broker.group.state.KafkaPeerRecords.key;
import static io.tidemark.broker.group.state.KafkaPeerRecords.record;
import static io.tidemark.broker.group.state.KafkaPeerRecords.topicId;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.state.ConsumerGroupRecord.GroupEpoch;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetEpoch;
import io.tidemark.broker.group.state.ShareGroupRecord.AssignmentChanged;
import io.tidemark.broker.group.state.ShareGroupRecord.EpochChanged;
import io.tidemark.broker.group.state.ShareGroupRecord.MemberChanged;
import io.tidemark.broker.group.state.ShareGroupRecord.StatesChanged;
import io.tidemark.broker.group.state.ShareGroupRecord.TargetChanged;
import io.tidemark.broker.group.state.ShareGroupRecord.TargetCompleted;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Compares the records of share groups with those of Apache Kafka's own coordinator, byte for byte. */
class KafkaPeerShareGroupsTest {
    private static final PartitionSet PARTITIONS = PartitionSet.of(Map.of(TOPIC, List.of(0, 2)));

    private static Object memberKey(String name) {
        return call(key(name), "setMemberId", "m");
    }

    /** Sets the topic's id, and the partitions that all records here have. */
    private static Object withPartitions(Object topic) {
        call(topic, "setTopicId", topicId());
        return call(topic, "setPartitions", List.of(0, 2));
    }

    @Test
    void epochs() {
        Object group = record("ShareGroupMetadataValue");
        call(group, "setEpoch", 7);
        call(group, "setMetadataHash", 9L);
        assertSame(new EpochChanged("g", new GroupEpoch(7, 9)), key("ShareGroupMetadataKey"), 11, group);

        Object target = record("ShareGroupTargetAssignmentMetadataValue");
        call(target, "setAssignmentEpoch", 6);
        assertSame(new TargetCompleted("g", new TargetEpoch(6, 0)),
                key("ShareGroupTargetAssignmentMetadataKey"), 12, target);
    }

    @Test
    void members() {
        Object value = record("ShareGroupMemberMetadataValue");
        call(value, "setRackId", (Object) null);
        call(value, "setClientId", "c");
        call(value, "setClientHost", "/h");
        call(value, "setSubscribedTopicNames", List.of("a", "b"));
        assertSame(new MemberChanged("g", "m", new ShareMember(null, "c", "/h", List.of("a", "b"))),
                memberKey("ShareGroupMemberMetadataKey"), 10, value);
    }

    @Test
    void assignments() {
        Object target = record("ShareGroupTargetAssignmentMemberValue");
        call(target, "setTopicPartitions",
                List.of(withPartitions(record("ShareGroupTargetAssignmentMemberValue$TopicPartition"))));
        assertSame(new TargetChanged("g", "m", PARTITIONS), memberKey("ShareGroupTargetAssignmentMemberKey"),
                13, target);

        Object value = record("ShareGroupCurrentMemberAssignmentValue");
        call(value, "setMemberEpoch", 5);
        call(value, "setPreviousMemberEpoch", 4);
        call(value, "setState", (byte) 0);
        call(value, "setAssignedPartitions",
                List.of(withPartitions(record("ShareGroupCurrentMemberAssignmentValue$TopicPartitions"))));
        assertSame(new AssignmentChanged("g", "m", new ShareMemberAssignment(5, 4, PARTITIONS)),
                memberKey("ShareGroupCurrentMemberAssignmentKey"), 14, value);
    }

    @Test
    void states() {
        Object value = record("ShareGroupStatePartitionMetadataValue");
        Object topic = withPartitions(record("ShareGroupStatePartitionMetadataValue$TopicPartitionsInfo"));
        call(topic, "setTopicName", "a");
        Object deleted = record("ShareGroupStatePartitionMetadataValue$TopicInfo");
        call(deleted, "setTopicId", topicId());
        call(deleted, "setTopicName", "a");
        call(value, "setInitializingTopics", List.of(topic));
        call(value, "setInitializedTopics", List.of(topic));
        call(value, "setDeletingTopics", List.of(deleted));
        assertSame(new StatesChanged("g",
                new StoredStates(PARTITIONS, PARTITIONS, Set.of(TOPIC), Map.of(TOPIC, "a"))),
                key("ShareGroupStatePartitionMetadataKey"), 15, value);
    }

    @Test
    void tombstones() {
        StoredShareGroup group = StoredShareGroup.NOTHING
                .with(new EpochChanged("g", new GroupEpoch(7, 9)))
                .with(new StatesChanged("g",
                        new StoredStates(PARTITIONS, PartitionSet.EMPTY, Set.of(), Map.of(TOPIC, "a"))));
        for (GroupRecord each : group.tombstones("g")) {
            assertThat(FORMAT.value(each)).isNull();
            assertThat(FORMAT.read(FORMAT.key(each), null)).isEqualTo(each);
            group = group.with((ShareGroupRecord) each);
        }
        assertThat(group.isNothing()).isTrue();
    }
}
