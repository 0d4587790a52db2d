package io.tidemark.broker.group.streams;

import io.tidemark.broker.coordinator.AppendCallback;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.member.SessionDeadlines;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredStreamsGroup;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;

/** The sessions of members, and what is known of groups that have some. */
final class StreamsSessions {
    private final StreamsConfigs configs;
    private final SessionDeadlines deadlines = new SessionDeadlines(StreamsTimer.Session::new);
    private final Map<String, LiveApplication> groups = new HashMap<>();

    StreamsSessions(StreamsConfigs configs) {
        this.configs = configs;
    }

    /** What is known of a group. It is forgotten when the group has no sessions. */
    LiveApplication group(String groupId) {
        return groups.computeIfAbsent(groupId, _ -> new LiveApplication());
    }

    /** The number of a group's members. */
    int count(String groupId) {
        return deadlines.count(groupId);
    }

    void renew(String groupId, String memberId, CoordinatorStep<GroupsState, GroupRecord> step) {
        deadlines.renew(groupId, memberId, configs.common().sessionTimeoutMs(groupId), step);
    }

    void end(String groupId, String memberId, CoordinatorStep<GroupsState, GroupRecord> step) {
        deadlines.end(groupId, memberId, step);
        if (deadlines.count(groupId) == 0)
            groups.remove(groupId);
        else
            group(groupId).remove(memberId);
    }

    boolean hasExpired(StreamsTimer.Session session, CoordinatorStep<GroupsState, GroupRecord> step) {
        return deadlines.hasExpired(session.groupId(), session.memberId(), step);
    }

    /**
     * Appends a change of a group. If that fails, members that were to be removed may still be in the group, and get
     * sessions again.
     *
     * @param then called with the result
     */
    void append(StreamsChange change, CoordinatorStep<GroupsState, GroupRecord> step,
            AppendCallback<GroupsState, GroupRecord> then) {
        String groupId = change.groupId();
        step.appendInParts(change.records(), (error, later) -> {
            StoredStreamsGroup group = later.newest().streamsGroup(groupId);
            if (error != Errors.NONE && group != null)
                group.members().keySet().stream().filter(each -> !deadlines.has(groupId, each))
                        .forEach(each -> renew(groupId, each, later));
            then.onCompletion(error, later);
        });
    }
}
