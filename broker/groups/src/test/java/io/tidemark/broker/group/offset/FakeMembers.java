package io.tidemark.broker.group.offset;

import com.google.protobuf.ByteString;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.state.GroupMembers;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredGroup;
import io.tidemark.broker.group.state.StoredMember;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;

/** Groups with at most one member each, {@link #MEMBER}, which subscribes to the topics that the test sets. */
final class FakeMembers implements GroupMembers {
    static final String MEMBER = "member";

    private final Map<String, Set<String>> topics = new HashMap<>();
    final List<String> forgotten = new ArrayList<>();

    /** Makes a group count as in use although no member is stored yet. */
    void announce(String groupId) {
        topics.put(groupId, Set.of());
    }

    void join(String groupId, CoordinatorStep<GroupsState, GroupRecord> step, String... read) {
        topics.put(groupId, Set.of(read));
        store(groupId, step,
                List.of(new StoredMember(MEMBER, null, "client", "/host", 1, 1, ByteString.EMPTY,
                        ByteString.EMPTY)));
    }

    void leave(String groupId, CoordinatorStep<GroupsState, GroupRecord> step) {
        topics.remove(groupId);
        store(groupId, step, List.of());
    }

    private static void store(String groupId, CoordinatorStep<GroupsState, GroupRecord> step,
            List<StoredMember> members) {
        step.append(List.of(new GroupRecord.GroupStored(groupId,
                new StoredGroup("consumer", 1, null, null, step.wallMs(), members))),
                (_, _) -> {});
    }

    @Override
    public Errors mayCommit(String groupId, Committer committer,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        return topics.containsKey(groupId) == committer.memberId().equals(MEMBER) ? Errors.NONE
                : Errors.UNKNOWN_MEMBER_ID;
    }

    @Override
    public boolean hasMembers(String groupId) {
        return topics.containsKey(groupId);
    }

    @Override
    public boolean isSubscribed(String groupId, String topic) {
        return topics.getOrDefault(groupId, Set.of()).contains(topic);
    }

    @Override
    public OptionalLong emptySinceMs(String groupId, GroupsState state) {
        StoredGroup group = state.group(groupId);
        return group == null || !group.members().isEmpty() ? OptionalLong.empty()
                : OptionalLong.of(group.stateTimestampMs());
    }

    @Override
    public void removeGroup(String groupId) {
        forgotten.add(groupId);
    }
}
