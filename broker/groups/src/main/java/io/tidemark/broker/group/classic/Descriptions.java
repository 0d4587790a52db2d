package io.tidemark.broker.group.classic;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredGroup;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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

    List<ListedGroup> list(CoordinatorStep<GroupsState, GroupRecord> step) {
        Set<String> ids = new HashSet<>(step.committed().groupIds());
        ids.addAll(groups.keySet());
        List<ListedGroup> listed = new ArrayList<>(ids.size());
        for (String id : ids) {
            GroupKind kind = step.committed().kind(id);
            if (kind != null && kind != GroupKind.CLASSIC)
                continue;
            ClassicGroup group = groups.get(id);
            listed.add(new ListedGroup().setGroupId(id).setGroupType(GroupKind.CLASSIC.label())
                    .setGroupState(group == null ? EMPTY : group.state().label())
                    .setProtocolType(
                            group == null ? protocolType(step.committed().group(id))
                                    : group.protocolType()));
        }
        return listed;
    }

    private static String protocolType(@Nullable StoredGroup stored) {
        return stored == null ? "" : stored.protocolType();
    }
}
