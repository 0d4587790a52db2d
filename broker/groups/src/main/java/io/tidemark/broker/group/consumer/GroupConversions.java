package io.tidemark.broker.group.consumer;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.classic.ClassicGroups;
import io.tidemark.broker.group.classic.ConvertedGroup;
import io.tidemark.broker.group.classic.JoinReply;
import io.tidemark.broker.group.member.GroupRefusal;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.replica.MetadataCache;
import java.util.function.Consumer;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Converts groups with members between the classic and the consumer protocol, if policy and size limits permit. */
final class GroupConversions {
    private final MetadataCache metadata;
    private final ClassicGroups classic;
    private final ConsumerSessions sessions;
    private final GroupAdmission admission;

    GroupConversions(MetadataCache metadata, ClassicGroups classic, ConsumerSessions sessions,
            GroupAdmission admission) {
        this.metadata = metadata;
        this.classic = classic;
        this.sessions = sessions;
        this.admission = admission;
    }

    /**
     * Turns a classic group into a consumer group for a member that joins. A member that would be refused leaves the
     * group as it is.
     *
     * @param resume handles the heartbeat once the conversion is committed
     */
    void upgrade(ConsumerHeartbeat heartbeat, CoordinatorStep<GroupsState, GroupRecord> step,
            Consumer<CoordinatorStep<GroupsState, GroupRecord>> resume) {
        String groupId = heartbeat.body().groupId();
        ConvertedGroup before = classic.snapshot(groupId, step.wallMs());
        GroupRefusal refusal = admission.refusalToUpgrade(heartbeat, before);
        if (refusal != null) {
            heartbeat.refuse(refusal);
            return;
        }
        GroupChange change = ProtocolConversion.toConsumers(groupId, before, step.newest(), metadata.get());
        classic.release(groupId, step);
        change.group().members()
                .forEach((memberId, member) -> sessions.renew(groupId, memberId, member, step));
        step.appendInParts(change.records(), (error, later) -> {
            if (error == Errors.NONE) {
                resume.accept(later);
                return;
            }
            if (later.newest().consumerGroup(groupId) == null && !classic.hasMembers(groupId)) {
                change.group().members().keySet().forEach(each -> sessions.end(groupId, each, later));
                classic.adopt(groupId, before.rebalancing(), later);
            }
            heartbeat.refuse(GroupRefusal.notStored(error));
        });
    }

    /** Downgrades a group that members have just left, if it may be; returns whether it was. */
    boolean downgradeAfterDeparture(GroupChange change, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (!admission.mayDowngrade(change.group()))
            return false;
        downgrade(change, toClassic(change, change.group().members().firstKey(), step).rebalancing(), step);
        return true;
    }

    /**
     * Downgrades a group in which a static member has returned with the classic protocol, if it may be. A stable group
     * does not rebalance.
     *
     * @return the response to the member; null if the group stays a consumer group
     */
    @Nullable
    JoinGroupResponseData downgradeAfterReplacement(GroupChange change, String memberId, JoinReply reply,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        if (!admission.mayDowngrade(change.group()))
            return null;
        // Only a leader watches for new partitions, and only this member gets a response that can appoint one.
        downgrade(change, toClassic(change, memberId, step), step);
        return classic.keptAssignment(change.groupId(), memberId, reply);
    }

    private ConvertedGroup toClassic(GroupChange change, String leader,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        return ProtocolConversion.toClassic(change.group(), leader, metadata.get().topics(), step.wallMs());
    }

    private void downgrade(GroupChange change, ConvertedGroup converted,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        change.group().members().keySet().forEach(each -> sessions.end(change.groupId(), each, step));
        change.become(converted.stored());
        classic.adopt(change.groupId(), converted, step);
    }
}
