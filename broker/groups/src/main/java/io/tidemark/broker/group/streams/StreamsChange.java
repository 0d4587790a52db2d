package io.tidemark.broker.group.streams;

import io.tidemark.broker.group.state.PreparedChange;
import io.tidemark.broker.group.state.StoredStreamsGroup;
import io.tidemark.broker.group.state.StreamsGroupRecord;
import io.tidemark.broker.group.state.StreamsGroupRecord.MemberTasksChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.StreamsMemberChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.TargetTasksChanged;

/** A change of one streams group. */
final class StreamsChange extends PreparedChange<StoredStreamsGroup, StreamsGroupRecord> {
    StreamsChange(String groupId, StoredStreamsGroup group) {
        super(groupId, group, StoredStreamsGroup::with);
    }

    /** Removes a member, and sets its tasks free. */
    void remove(String memberId) {
        add(new MemberTasksChanged(groupId(), memberId, null));
        add(new TargetTasksChanged(groupId(), memberId, null));
        add(new StreamsMemberChanged(groupId(), memberId, null));
    }
}
