package io.tidemark.broker.group.state;

import static io.tidemark.broker.coordinator.KafkaCoordinatorClasses.GROUP;
import static io.tidemark.broker.coordinator.KafkaCoordinatorClasses.bytes;
import static io.tidemark.broker.coordinator.KafkaCoordinatorClasses.call;
import static io.tidemark.broker.coordinator.KafkaCoordinatorClasses.instance;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetEpoch;
import io.tidemark.broker.group.state.MemberAssignment.Phase;
import io.tidemark.broker.group.state.StreamsGroupRecord.MemberTasksChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.StreamsEpoch;
import io.tidemark.broker.group.state.StreamsGroupRecord.StreamsEpochChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.StreamsMemberChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.TargetTasksChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.TargetTasksCompleted;
import io.tidemark.broker.group.state.StreamsGroupRecord.TopologyChanged;
import io.tidemark.broker.group.topology.InternalTopic;
import io.tidemark.broker.group.topology.StreamsTopology;
import io.tidemark.broker.group.topology.Subtopology;
import io.tidemark.broker.group.topology.TaskId;
import io.tidemark.broker.group.topology.TaskRole;
import io.tidemark.broker.group.topology.Tasks;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Compares the records of streams groups with those of Apache Kafka's own coordinator, byte for byte. */
class KafkaPeerStreamsGroupsTest {
    private static final TaskId ACTIVE = new TaskId("0", 2);
    private static final TaskId STANDBY = new TaskId("1", 0);

    private final GroupLogFormat format = new GroupLogFormat();

    private static Object record(String name) {
        return instance(GROUP + "generated.StreamsGroup" + name);
    }

    private static Object key(String name) {
        return call(record(name), "setGroupId", "g");
    }

    private static Object memberKey(String name) {
        return call(key(name), "setMemberId", "m");
    }

    private void assertSame(GroupRecord ours, Object key, int type, Object value) {
        ByteBuffer kafkasKey = bytes(key, type);
        ByteBuffer kafkasValue = bytes(value, 0);
        assertThat(hex(format.key(ours))).isEqualTo(hex(kafkasKey));
        assertThat(hex(Objects.requireNonNull(format.value(ours)))).isEqualTo(hex(kafkasValue));
        assertThat(format.read(kafkasKey, kafkasValue)).isEqualTo(ours);
    }

    private static String hex(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private static Object entry(String type) {
        Object entry = record(type);
        call(entry, "setKey", "k");
        return call(entry, "setValue", "v");
    }

    @Test
    void epochs() {
        Object group = record("MetadataValue");
        call(group, "setEpoch", 7);
        call(group, "setMetadataHash", 9L);
        assertSame(new StreamsEpochChanged("g", new StreamsEpoch(7, 9, -1, new TreeMap<>())),
                key("MetadataKey"), 17, group);
        call(group, "setValidatedTopologyEpoch", 3);
        call(group, "setLastAssignmentConfigs", List.of(entry("MetadataValue$LastAssignmentConfig")));
        assertSame(new StreamsEpochChanged("g", new StreamsEpoch(7, 9, 3, new TreeMap<>(Map.of("k", "v")))),
                key("MetadataKey"), 17, group);

        Object target = record("TargetAssignmentMetadataValue");
        call(target, "setAssignmentEpoch", 6);
        assertSame(new TargetTasksCompleted("g", new TargetEpoch(6, 0)), key("TargetAssignmentMetadataKey"),
                20, target);
    }

    @Test
    void members() {
        Object value = record("MemberMetadataValue");
        call(value, "setInstanceId", "i");
        call(value, "setRackId", (Object) null);
        call(value, "setClientId", "c");
        call(value, "setClientHost", "/h");
        call(value, "setRebalanceTimeoutMs", 5);
        call(value, "setTopologyEpoch", 1);
        call(value, "setProcessId", "p");
        call(value, "setClientTags", List.of(entry("MemberMetadataValue$KeyValue")));
        StreamsMember ours = new StreamsMember("i", null, "c", "/h", 5, 1, "p", null,
                new TreeMap<>(Map.of("k", "v")));
        assertSame(new StreamsMemberChanged("g", "m", ours), memberKey("MemberMetadataKey"), 19, value);

        Object endpoint = record("MemberMetadataValue$Endpoint");
        call(endpoint, "setHost", "host");
        call(endpoint, "setPort", 65_000);
        call(value, "setUserEndpoint", endpoint);
        assertSame(new StreamsMemberChanged("g", "m", new StreamsMember("i", null, "c", "/h", 5, 1, "p",
                new StreamsMember.Endpoint("host", 65_000), ours.clientTags())),
                memberKey("MemberMetadataKey"), 19, value);
    }

    private static Object ids(String type, TaskId task) {
        Object ids = record(type + "$TaskIds");
        call(ids, "setSubtopologyId", task.subtopologyId());
        return call(ids, "setPartitions", List.of(task.partition()));
    }

    @Test
    void tasks() {
        Tasks both = new Tasks(new TreeMap<>(Map.of(ACTIVE, TaskRole.ACTIVE, STANDBY, TaskRole.STANDBY)));
        Object target = record("TargetAssignmentMemberValue");
        call(target, "setActiveTasks", List.of(ids("TargetAssignmentMemberValue", ACTIVE)));
        call(target, "setStandbyTasks", List.of(ids("TargetAssignmentMemberValue", STANDBY)));
        assertSame(new TargetTasksChanged("g", "m", both), memberKey("TargetAssignmentMemberKey"), 21,
                target);

        String type = "CurrentMemberAssignmentValue";
        Object value = record(type);
        call(value, "setMemberEpoch", 5);
        call(value, "setPreviousMemberEpoch", 4);
        call(value, "setState", (byte) 2);
        Object active = ids(type, ACTIVE);
        boolean hasEpochs = Arrays.stream(active.getClass().getMethods())
                .anyMatch(each -> each.getName().equals("setAssignmentEpochs"));
        if (hasEpochs)
            call(active, "setAssignmentEpochs", List.of(3));
        call(value, "setActiveTasks", List.of(active));
        call(value, "setStandbyTasksPendingRevocation", List.of(ids(type, STANDBY)));
        MemberTasks ours = new MemberTasks(5, 4, Phase.REVOKING,
                new Tasks(new TreeMap<>(Map.of(ACTIVE, TaskRole.ACTIVE))),
                new Tasks(new TreeMap<>(Map.of(STANDBY, TaskRole.STANDBY))),
                new TreeMap<>(Map.of(ACTIVE, hasEpochs ? 3 : 5)));
        MemberTasksChanged changed = new MemberTasksChanged("g", "m", ours);
        assertThat(format.read(bytes(memberKey("CurrentMemberAssignmentKey"), 22), bytes(value, 0)))
                .isEqualTo(changed);
        assertThat(format.read(format.key(changed), format.value(changed))).isEqualTo(changed);
        if (hasEpochs)
            assertSame(changed, memberKey("CurrentMemberAssignmentKey"), 22, value);
    }

    private static Object topic(String name, int partitions) {
        Object topic = record("TopologyValue$TopicInfo");
        call(topic, "setName", name);
        call(topic, "setPartitions", partitions);
        call(topic, "setReplicationFactor", (short) 3);
        return call(topic, "setTopicConfigs", List.of(entry("TopologyValue$TopicConfig")));
    }

    @Test
    void topologies() {
        Object group = record("TopologyValue$CopartitionGroup");
        call(group, "setSourceTopics", List.of((short) 1));
        call(group, "setRepartitionSourceTopics", List.of((short) 0));
        Object subtopology = record("TopologyValue$Subtopology");
        call(subtopology, "setSubtopologyId", "0");
        call(subtopology, "setSourceTopics", List.of("a", "b"));
        call(subtopology, "setStateChangelogTopics", List.of(topic("c", 0)));
        call(subtopology, "setRepartitionSinkTopics", List.of("s"));
        call(subtopology, "setRepartitionSourceTopics", List.of(topic("r", 4)));
        call(subtopology, "setCopartitionGroups", List.of(group));
        Object value = record("TopologyValue");
        call(value, "setEpoch", 2);
        call(value, "setSubtopologies", List.of(subtopology));

        TreeMap<String, String> configs = new TreeMap<>(Map.of("k", "v"));
        assertSame(new TopologyChanged("g", new StreamsTopology(2,
                List.of(new Subtopology("0", List.of("a", "b"),
                        List.of(new InternalTopic("r", 4, (short) 3, configs)), List.of("s"),
                        List.of(new InternalTopic("c", 0, (short) 3, configs)), List.of(Set.of("b", "r")))))),
                key("TopologyKey"), 23, value);
    }
}
