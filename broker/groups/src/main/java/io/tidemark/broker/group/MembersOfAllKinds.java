package io.tidemark.broker.group;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.classic.ClassicGroups;
import io.tidemark.broker.group.consumer.ConsumerGroups;
import io.tidemark.broker.group.state.GroupMembers;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.streams.StreamsGroups;
import java.util.OptionalLong;
import org.apache.kafka.common.protocol.Errors;

/** Passes what offsets need to know to the protocol that the group uses. */
final class MembersOfAllKinds implements GroupMembers {
    private final ClassicGroups classic;
    private final ConsumerGroups consumers;
    private final StreamsGroups streams;

    MembersOfAllKinds(ClassicGroups classic, ConsumerGroups consumers, StreamsGroups streams) {
        this.classic = classic;
        this.consumers = consumers;
        this.streams = streams;
    }

    private GroupMembers of(String groupId, GroupsState state) {
        return switch (state.kind(groupId)) {
            case null -> classic;
            // Share groups commit no offsets.
            case CLASSIC, SHARE -> classic;
            case CONSUMER -> consumers;
            case STREAMS -> streams;
        };
    }

    @Override
    public Errors mayCommit(String groupId, Committer committer,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        return of(groupId, step.newest()).mayCommit(groupId, committer, step);
    }

    @Override
    public Errors mayFetch(String groupId, Committer reader, CoordinatorStep<GroupsState, GroupRecord> step) {
        return of(groupId, step.newest()).mayFetch(groupId, reader, step);
    }

    @Override
    public boolean hasMembers(String groupId) {
        return classic.hasMembers(groupId) || consumers.hasMembers(groupId) || streams.hasMembers(groupId);
    }

    @Override
    public boolean isInUse(String groupId) {
        return classic.isInUse(groupId) || hasMembers(groupId);
    }

    @Override
    public boolean isSubscribed(String groupId, String topic) {
        return classic.isSubscribed(groupId, topic) || consumers.isSubscribed(groupId, topic)
                || streams.isSubscribed(groupId, topic);
    }

    @Override
    public OptionalLong emptySinceMs(String groupId, GroupsState state) {
        return of(groupId, state).emptySinceMs(groupId, state);
    }

    @Override
    public void removeGroup(String groupId) {
        classic.removeGroup(groupId);
    }
}
