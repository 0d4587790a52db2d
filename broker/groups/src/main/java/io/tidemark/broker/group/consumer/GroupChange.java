package io.tidemark.broker.group.consumer;

import io.tidemark.broker.group.state.ConsumerGroupRecord;
import io.tidemark.broker.group.state.ConsumerGroupRecord.AssignmentChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.ExpressionChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.MemberChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetChanged;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.PreparedChange;
import io.tidemark.broker.group.state.StoredConsumerGroup;
import io.tidemark.broker.group.state.StoredGroup;
import java.util.List;

/** A change of one consumer group. */
final class GroupChange extends PreparedChange<StoredConsumerGroup, ConsumerGroupRecord> {
    GroupChange(String groupId, StoredConsumerGroup group) {
        super(groupId, group, StoredConsumerGroup::with);
    }

    /** Turns the group into a classic one. */
    void become(StoredGroup classic) {
        List.copyOf(group().members().keySet()).forEach(this::remove);
        group().tombstones(groupId()).forEach(each -> add((ConsumerGroupRecord) each));
        records().add(new GroupRecord.GroupStored(groupId(), classic));
    }

    /** Removes a member, and sets its partitions free. */
    void remove(String memberId) {
        add(new AssignmentChanged(groupId(), memberId, null));
        add(new TargetChanged(groupId(), memberId, null));
        add(new MemberChanged(groupId(), memberId, null));
    }

    /** Deletes the results for regular expressions that no member uses any more; returns these expressions. */
    List<String> dropUnusedExpressions() {
        List<String> unused = group().expressions().keySet().stream().filter(each -> !group().isUsed(each))
                .toList();
        unused.forEach(each -> add(new ExpressionChanged(groupId(), each, null)));
        return unused;
    }
}
