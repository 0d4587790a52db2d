package io.tidemark.broker.group.state;

import static io.tidemark.broker.coordinator.KafkaCoordinatorClasses.GROUP;
import static io.tidemark.broker.coordinator.KafkaCoordinatorClasses.call;
import static io.tidemark.broker.coordinator.KafkaCoordinatorClasses.callStatic;
import static io.tidemark.broker.coordinator.KafkaCoordinatorClasses.instance;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.broker.coordinator.KafkaCoordinatorClasses;
import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.sim.SeededRandomness;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares random groups and offsets with Apache Kafka's own coordinator: the same bytes, and they decode the same. */
class KafkaPeerGroupsTest {
    private static final int SEEDS = 300;
    private static final String HELPERS = GROUP + "GroupCoordinatorRecordHelpers";
    private static final List<String> STRINGS = List.of("", "g", "a.group-1", "Gruppe äöü 漢字 \uD83C\uDF0A",
            "x".repeat(300));

    private final GroupLogFormat format = new GroupLogFormat();

    private record Written(ByteBuffer key, @Nullable ByteBuffer value) {}

    private static String string(SeededRandomness random) {
        return STRINGS.get(random.nextInt(STRINGS.size()));
    }

    @Test
    void offsetsAreByteForByteKafkas() {
        for (long seed = 0; seed < SEEDS; seed++) {
            SeededRandomness random = new SeededRandomness(seed);
            boolean expires = random.oneIn(3);
            // The format with an expire timestamp lacks these two fields.
            int epoch = expires ? -1 : random.nextInt(4) - 1;
            Uuid topicId = expires || random.oneIn(2) ? Uuid.ZERO_UUID
                    : new Uuid(random.nextLong(), random.nextLong());
            CommittedOffset offset = new CommittedOffset(random.nextLong(), epoch, string(random),
                    random.nextLong() >>> 1, expires ? random.nextLong() >>> 1 : -1, topicId,
                    CommittedOffset.NOT_ON_COPY);
            String group = string(random);
            TopicPartition partition = new TopicPartition(string(random), random.nextInt(1_000));
            Object kafkas = callStatic(HELPERS, "newOffsetCommitRecord", group, partition.topic(),
                    partition.partition(), kafkaOffset(offset));

            assertSame(seed, new GroupRecord.OffsetCommitted(group, partition, offset), kafkas);
            assertSame(seed, new GroupRecord.OffsetDeleted(group, partition), callStatic(HELPERS,
                    "newOffsetCommitTombstoneRecord", group, partition.topic(), partition.partition()));
        }
    }

    private static Object kafkaOffset(CommittedOffset offset) {
        return instance(GROUP + "OffsetAndMetadata", offset.offset(),
                offset.leaderEpoch() < 0 ? OptionalInt.empty() : OptionalInt.of(offset.leaderEpoch()),
                offset.metadata(), offset.commitTimestampMs(),
                offset.expireTimestampMs() < 0 ? OptionalLong.empty()
                        : OptionalLong.of(offset.expireTimestampMs()),
                instance("common.Uuid", offset.topicId().getMostSignificantBits(),
                        offset.topicId().getLeastSignificantBits()));
    }

    @Test
    void groupsAreByteForByteKafkas() {
        for (long seed = 0; seed < SEEDS; seed++) {
            SeededRandomness random = new SeededRandomness(seed);
            String id = string(random);
            StoredGroup group = group(random);
            assertSame(seed, new GroupRecord.GroupStored(id, group), callStatic(HELPERS,
                    "newGroupMetadataRecord", kafkaGroup(id, group), assignments(group)));
            assertSame(seed, new GroupRecord.GroupDeleted(id),
                    callStatic(HELPERS, "newGroupMetadataTombstoneRecord", id));
        }
    }

    private static StoredGroup group(SeededRandomness random) {
        int members = random.nextInt(4);
        // Kafka writes the members in the iteration order of a HashMap.
        Map<String, StoredMember> all = new HashMap<>();
        for (int i = 0; i < members; i++)
            all.put("member-" + i,
                    new StoredMember("member-" + i, random.oneIn(2) ? null : "instance " + i, string(random),
                            string(random), random.nextInt(100_000), random.nextInt(100_000), bytes(random),
                            bytes(random)));
        return new StoredGroup(random.oneIn(2) ? "consumer" : "connect", random.nextInt(1_000),
                members == 0 ? null : "range", members == 0 ? null : "member-0", random.nextLong() >>> 1,
                List.copyOf(all.values()));
    }

    private static ByteString bytes(SeededRandomness random) {
        byte[] bytes = new byte[random.nextInt(40)];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    private static Object kafkaGroup(String id, StoredGroup group) {
        String state = group.members().isEmpty() ? "EMPTY" : "STABLE";
        Object kafkas = instance(GROUP + "classic.ClassicGroup",
                instance("common.utils.internals.LogContext"), id,
                callStatic(GROUP + "classic.ClassicGroupState", "valueOf", state),
                callStatic("common.utils.SystemTime", "getSystemTime"), group.generation(),
                Optional.of(group.protocolType()), Optional.ofNullable(group.protocol()),
                Optional.ofNullable(group.leader()), Optional.of(group.stateTimestampMs()));
        for (StoredMember member : group.members()) {
            Object protocols = instance(
                    "common.message.JoinGroupRequestData$JoinGroupRequestProtocolCollection");
            call(protocols, "add", call(call(
                    instance("common.message.JoinGroupRequestData$JoinGroupRequestProtocol"), "setName",
                    "range"), "setMetadata", (Object) member.subscription().toByteArray()));
            call(kafkas, "add", instance(GROUP + "classic.ClassicGroupMember", member.memberId(),
                    Optional.ofNullable(member.instanceId()), member.clientId(), member.clientHost(),
                    member.rebalanceTimeoutMs(), member.sessionTimeoutMs(), group.protocolType(), protocols));
        }
        return kafkas;
    }

    private static Map<String, byte[]> assignments(StoredGroup group) {
        Map<String, byte[]> assignments = new HashMap<>();
        group.members().forEach(
                member -> assignments.put(member.memberId(), member.assignment().toByteArray()));
        return assignments;
    }

    @Test
    void offsetsOfAllVersionsAreRead() {
        for (int version = 0; version <= 4; version++) {
            Object key = call(call(call(instance(GROUP + "generated.OffsetCommitKey"), "setGroup", "g"),
                    "setTopic", "t"), "setPartition", 3);
            Object value = instance(GROUP + "generated.OffsetCommitValue");
            call(value, "setOffset", 7L);
            call(value, "setMetadata", "note");
            call(value, "setCommitTimestamp", 5L);
            call(value, "setExpireTimestamp", version == 1 ? 9L : -1L);
            call(value, "setLeaderEpoch", version >= 3 ? 2 : -1);
            Uuid topicId = version >= 4 ? new Uuid(1, 2) : Uuid.ZERO_UUID;
            call(value, "setTopicId", instance("common.Uuid", topicId.getMostSignificantBits(),
                    topicId.getLeastSignificantBits()));

            assertThat(format.read(KafkaCoordinatorClasses.bytes(key, version % 2),
                    KafkaCoordinatorClasses.bytes(value, version))).as("version %d", version)
                    .isEqualTo(new GroupRecord.OffsetCommitted("g", new TopicPartition("t", 3),
                            new CommittedOffset(7, version >= 3 ? 2 : -1, "note", 5, version == 1 ? 9 : -1,
                                    topicId, CommittedOffset.NOT_ON_COPY)));
        }
    }

    @Test
    void groupsOfAllVersionsAreRead() {
        for (int version = 0; version <= 4; version++) {
            Object member = instance(GROUP + "generated.GroupMetadataValue$MemberMetadata");
            call(member, "setMemberId", "m");
            call(member, "setGroupInstanceId", version >= 3 ? "i" : null);
            call(member, "setClientId", "c");
            call(member, "setClientHost", "/h");
            call(member, "setRebalanceTimeout", version >= 1 ? 20 : -1);
            call(member, "setSessionTimeout", 10);
            call(member, "setSubscription", (Object) new byte[] {1});
            call(member, "setAssignment", (Object) new byte[] {2, 3});
            Object value = instance(GROUP + "generated.GroupMetadataValue");
            call(value, "setProtocolType", "consumer");
            call(value, "setGeneration", 4);
            call(value, "setProtocol", "range");
            call(value, "setLeader", "m");
            call(value, "setCurrentStateTimestamp", version >= 2 ? 8L : -1L);
            call(value, "setMembers", List.of(member, member));

            StoredMember read = new StoredMember("m", version >= 3 ? "i" : null, "c", "/h",
                    version >= 1 ? 20 : 10, 10, ByteString.copyFrom(new byte[] {1}),
                    ByteString.copyFrom(new byte[] {2, 3}));
            assertThat(
                    format.read(GroupMetadataFormat.key("g"), KafkaCoordinatorClasses.bytes(value, version)))
                    .as("version %d", version).isEqualTo(new GroupRecord.GroupStored("g", new StoredGroup(
                            "consumer", 4, "range", "m", version >= 2 ? 8 : -1, List.of(read, read))));
        }
    }

    @Test
    void recordsOfLaterKindsAreSkipped() {
        ByteBuffer key = new FieldWriter().int16(99).string("g").written();
        assertThat(format.read(key, ByteBuffer.allocate(8))).isNull();
    }

    private void assertSame(long seed, GroupRecord ours, Object kafkas) {
        Written written = written(kafkas);
        assertThat(hex(format.key(ours))).as("key, seed %d", seed).isEqualTo(hex(written.key()));
        assertThat(hex(format.value(ours))).as("value, seed %d", seed).isEqualTo(hex(written.value()));
        GroupRecord read = format.read(written.key(), written.value());
        assertThat(read).as("read, seed %d", seed).isEqualTo(ours);
    }

    private static String hex(@Nullable ByteBuffer buffer) {
        if (buffer == null)
            return "null";
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private static Written written(Object kafkas) {
        Object serde = instance(GROUP + "GroupCoordinatorRecordSerde");
        byte[] key = (byte[]) call(serde, "serializeKey", kafkas);
        Object value = call(serde, "serializeValue", kafkas);
        return new Written(ByteBuffer.wrap(key), value == null ? null : ByteBuffer.wrap((byte[]) value));
    }
}
