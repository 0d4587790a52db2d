package io.tidemark.broker.group.classic;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredGroup;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Handles DescribeGroups and ListGroups. Groups without members are only in the log. */
final class Descriptions {
    private static final short FIRST_WITH_NOT_FOUND = 6;
    private static final String EMPTY = new ClassicGroupState.Empty().label();

    private final Map<String, ClassicGroup> groups;

    Descriptions(Map<String, ClassicGroup> groups) {
        this.groups = groups;
    }

    DescribedGroup describe(String groupId, short version, CoordinatorStep<GroupsState, GroupRecord> step) {
        ClassicGroup group = groups.get(groupId);
        DescribedGroup described = new DescribedGroup().setGroupId(groupId);
        if (group != null)
            return described.setGroupState(group.state().label()).setProtocolType(group.protocolType())
                    .setProtocolData(isStable(group) ? Objects.requireNonNullElse(group.protocol(), "") : "")
                    .setMembers(
                            group.members().all().stream().map(member -> describe(group, member)).toList());
        GroupKind kind = step.committed().kind(groupId);
        if (kind == GroupKind.CLASSIC)
            return described.setGroupState(EMPTY)
                    .setProtocolType(protocolType(step.committed().group(groupId)));
        described.setGroupState("Dead");
        return version < FIRST_WITH_NOT_FOUND
                ? described
                : described.setErrorCode(Errors.GROUP_ID_NOT_FOUND.code())
                        .setErrorMessage("Group " + groupId
                                + (kind == null ? " not found." : " is not a classic group."));
    }

    private static DescribedGroupMember describe(ClassicGroup group, Member member) {
        DescribedGroupMember described = new DescribedGroupMember().setMemberId(member.id())
                .setGroupInstanceId(member.metadata().instanceId()).setClientId(member.metadata().clientId())
                .setClientHost(member.metadata().clientHost())
                .setMemberAssignment(member.assignment().toByteArray());
        // Before that no protocol is selected.
        return isStable(group) ? described.setMemberMetadata(group.subscription(member).toByteArray())
                : described;
    }

    private static boolean isStable(ClassicGroup group) {
        return group.state() instanceof ClassicGroupState.Stable;
    }

    /** Reads the groups with members now, and the others when the result is called. */
    Supplier<List<ListedGroup>> list(CoordinatorStep<GroupsState, GroupRecord> step) {
        GroupsState committed = step.committed();
        List<ListedGroup> active = groups.values().stream()
                .map(each -> listed(each.id(), each.state().label(), each.protocolType())).toList();
        return () -> {
            Map<String, ListedGroup> all = new LinkedHashMap<>();
            for (String id : committed.groupIds(GroupKind.CLASSIC))
                all.put(id, listed(id, EMPTY, protocolType(committed.group(id))));
            for (ListedGroup each : active) {
                if (all.containsKey(each.groupId()) || !committed.exists(each.groupId()))
                    all.put(each.groupId(), each);
            }
            return List.copyOf(all.values());
        };
    }

    private static ListedGroup listed(String id, String state, String protocolType) {
        return new ListedGroup().setGroupId(id).setGroupType(GroupKind.CLASSIC.label()).setGroupState(state)
                .setProtocolType(protocolType);
    }

    private static String protocolType(@Nullable StoredGroup stored) {
        return stored == null ? "" : stored.protocolType();
    }
}
