package io.tidemark.broker.group.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.state.ConsumerGroupRecord.MemberChanged;
import io.tidemark.sim.SeededRandomness;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class GroupsStateTest {
    private static final StoredGroup EMPTY_GROUP = new StoredGroup("consumer", 1, null, null, 0, List.of());

    private static CommittedOffset offset(long offset) {
        return new CommittedOffset(offset, -1, "", 0, -1, Uuid.ZERO_UUID, CommittedOffset.NOT_ON_COPY);
    }

    @Test
    void aGroupExistsWhileItHasMembersOrOffsets() {
        TopicPartition partition = new TopicPartition("t", 0);
        GroupsState both = GroupsState.EMPTY.with(new GroupRecord.GroupStored("g", EMPTY_GROUP))
                .with(new GroupRecord.OffsetCommitted("g", partition, offset(1)));
        GroupsState offsets = both.with(new GroupRecord.GroupDeleted("g"));
        GroupsState members = both.with(new GroupRecord.OffsetDeleted("g", partition));

        assertThat(offsets.groupIds()).containsExactly("g");
        assertThat(offsets.group("g")).isNull();
        assertThat(members.groupIds()).containsExactly("g");
        assertThat(members.offsets("g")).isEmpty();
        assertThat(offsets.with(new GroupRecord.OffsetDeleted("g", partition)).groupIds()).isEmpty();
        assertThat(members.with(new GroupRecord.GroupDeleted("g")).groupIds()).isEmpty();
        assertThat(both.offsets("g")).as("as it was").containsOnlyKeys(partition);
    }

    @Test
    void aStaticMemberIsFoundWhileAndAfterItIsReplaced() {
        ConsumerMember member = new ConsumerMember("i", null, "", "", List.of(), "t.*", 1, null, null);
        StoredConsumerGroup both = StoredConsumerGroup.NOTHING.with(new MemberChanged("g", "a", member))
                .with(new MemberChanged("g", "b", member));
        StoredConsumerGroup replaced = both.with(new MemberChanged("g", "a", null));
        StoredConsumerGroup empty = replaced.with(new MemberChanged("g", "b", null));

        assertThat(both.memberOf("i")).isEqualTo("a");
        assertThat(both.memberOf("h")).isNull();
        assertThat(both.with(new MemberChanged("g", "b", null)).memberOf("i")).isEqualTo("a");
        assertThat(replaced.memberOf("i")).isEqualTo("b");
        assertThat(replaced.isUsed("t.*")).isTrue();
        assertThat(empty.memberOf("i")).isNull();
        assertThat(empty.isUsed("t.*")).isFalse();
    }

    @Test
    void randomRecordsGiveTheSameStateAsMaps() {
        for (long seed = 0; seed < 100; seed++) {
            SeededRandomness random = new SeededRandomness(seed);
            Map<String, Map<TopicPartition, CommittedOffset>> offsets = new TreeMap<>();
            GroupsState state = GroupsState.EMPTY;
            for (int i = 0; i < 300; i++) {
                String group = random.oneIn(9) ? "" : "g" + random.nextInt(5);
                TopicPartition partition = new TopicPartition("t" + random.nextInt(3), random.nextInt(3));
                Map<TopicPartition, CommittedOffset> ofGroup = offsets.computeIfAbsent(group,
                        _ -> new HashMap<>());
                if (random.oneIn(2)) {
                    ofGroup.put(partition, offset(i));
                    state = state.with(new GroupRecord.OffsetCommitted(group, partition, offset(i)));
                } else {
                    ofGroup.remove(partition);
                    state = state.with(new GroupRecord.OffsetDeleted(group, partition));
                }
                if (ofGroup.isEmpty())
                    offsets.remove(group);
                assertThat(state.offsets(group)).as("seed %d", seed).isEqualTo(ofGroup);
            }
            assertThat(state.groupIds()).as("seed %d", seed).containsExactlyElementsOf(offsets.keySet());
            GroupsState last = state;
            offsets.forEach((group, all) -> assertThat(last.offsets(group)).isEqualTo(all));
        }
    }
}
