package io.tidemark.broker.group.share;

import io.tidemark.broker.group.state.PreparedChange;
import io.tidemark.broker.group.state.ShareGroupRecord;
import io.tidemark.broker.group.state.ShareGroupRecord.AssignmentChanged;
import io.tidemark.broker.group.state.ShareGroupRecord.MemberChanged;
import io.tidemark.broker.group.state.ShareGroupRecord.TargetChanged;
import io.tidemark.broker.group.state.StoredShareGroup;

/** A change of one share group. */
final class ShareGroupChange extends PreparedChange<StoredShareGroup, ShareGroupRecord> {
    ShareGroupChange(String groupId, StoredShareGroup group) {
        super(groupId, group, StoredShareGroup::with);
    }

    void remove(String memberId) {
        add(new AssignmentChanged(groupId(), memberId, null));
        add(new TargetChanged(groupId(), memberId, null));
        add(new MemberChanged(groupId(), memberId, null));
    }
}
