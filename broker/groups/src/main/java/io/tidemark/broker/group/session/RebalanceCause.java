package io.tidemark.broker.group.session;

import io.tidemark.broker.group.classic.RebalanceReason;
import io.tidemark.broker.group.state.AssignedGroup;
import io.tidemark.broker.group.state.ConsumerGroupRecord;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.PreparedChange;
import io.tidemark.broker.group.state.ShareGroupRecord;
import io.tidemark.broker.group.state.StreamsGroupRecord;
import java.util.Map;

/** Tells from the records of a change why it gives its group a new epoch. */
final class RebalanceCause {
    private RebalanceCause() {}

    static RebalanceReason of(Map<String, ?> membersBefore, PreparedChange<? extends AssignedGroup, ?> change,
            String departure) {
        String member = change.records().stream().map(RebalanceCause::changedMember)
                .filter(each -> !each.isEmpty()).findFirst().orElse("");
        if (member.isEmpty())
            return new RebalanceReason("its topics or its settings changed");
        if (!change.group().members().containsKey(member))
            return new RebalanceReason(departure, member, null);
        return new RebalanceReason(
                membersBefore.containsKey(member) ? "a member changed its subscription" : "a member joined",
                member, null);
    }

    private static String changedMember(GroupRecord record) {
        return switch (record) {
            case ConsumerGroupRecord.MemberChanged changed -> changed.memberId();
            case ShareGroupRecord.MemberChanged changed -> changed.memberId();
            case StreamsGroupRecord.StreamsMemberChanged changed -> changed.memberId();
            default -> "";
        };
    }
}
