package io.tidemark.broker.group.consumer;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.consumer.ConsumerTimer.Search;
import io.tidemark.broker.group.session.MemberSessions.Revoking;
import io.tidemark.broker.group.state.ConsumerGroupRecord.AssignmentChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.ExpressionChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.MemberChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetChanged;
import io.tidemark.broker.group.state.ConsumerMember;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.MemberAssignment;
import io.tidemark.broker.group.state.MemberAssignment.Phase;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.group.state.ResolvedExpression;
import io.tidemark.broker.group.state.StoredConsumerGroup;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.metadata.image.TopicsImage;
import java.util.Objects;

/** Adds to the change of a group what a member's request means for it, whatever protocol the member uses. */
final class MemberUpdates {
    private final MetadataCache metadata;
    private final ConsumerSessions sessions;
    private final GroupRebalance rebalance;
    private final ExpressionSearches searches;

    MemberUpdates(MetadataCache metadata, ConsumerSessions sessions, GroupRebalance rebalance,
            ExpressionSearches searches) {
        this.metadata = metadata;
        this.sessions = sessions;
        this.rebalance = rebalance;
        this.searches = searches;
    }

    /** Adds the records, and renews the member's session. Returns the partitions that the member has after that. */
    MemberAssignment add(GroupChange change, MemberUpdate update,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        String memberId = update.memberId();
        StoredConsumerGroup group = change.group();
        ConsumerMember before = group.members().get(Objects.requireNonNullElse(update.replaced(), memberId));
        ConsumerMember after = update.member();
        // The member's record comes first: if it is too large for the log, nothing else changes.
        if (!after.equals(group.members().get(memberId)))
            change.add(new MemberChanged(change.groupId(), memberId, after));
        if (update.replaced() != null)
            replace(change, update.replaced(), memberId, step);
        boolean hasNewTopics = hasNewTopics(change, update);
        boolean hasChanged = before == null ? !after.topics().isEmpty() || !after.expression().isEmpty()
                : !before.hasSubscriptionOf(after) || !Objects.equals(before.rackId(), after.rackId())
                        || (!Objects.equals(before.assignor(), after.assignor())
                                && !rebalance.assignor(group).equals(rebalance.assignor(change.group())));
        LiveGroup live = sessions.renew(change.groupId(), memberId, after, step);
        if (update.owned() != null)
            live.reports().report(memberId, update.owned());
        rebalance(change, hasChanged, hasNewTopics, live, step.wallMs());
        return reconcile(change, update, live, step);
    }

    /** Gives a static member that has returned with another id what it had. */
    private void replace(GroupChange change, String old, String memberId,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        PartitionSet target = change.group().target(old);
        MemberAssignment had = change.group().assignment(old);
        change.remove(old);
        sessions.end(change.groupId(), old, step);
        change.add(new TargetChanged(change.groupId(), memberId, target));
        change.add(new AssignmentChanged(change.groupId(), memberId,
                new MemberAssignment(0, 0, Phase.STABLE, had.assigned(), had.revoking())));
    }

    /** Adds the topics of the member's expression if they have changed; returns whether they have. */
    private boolean hasNewTopics(GroupChange change, MemberUpdate update) {
        change.dropUnusedExpressions()
                .forEach(each -> searches.forget(new Search(change.groupId(), each)));
        ResolvedExpression found = update.found();
        String expression = update.member().expression();
        ResolvedExpression known = change.group().expressions().get(expression);
        if (found == null || (known != null && known.topics().equals(found.topics())))
            return false;
        change.add(new ExpressionChanged(change.groupId(), expression, found));
        return true;
    }

    /** Most requests change nothing, and must cost little: a group is compared once with each new metadata. */
    private void rebalance(GroupChange change, boolean hasChanged, boolean hasNewTopics, LiveGroup live,
            long wallMs) {
        TopicsImage newest = metadata.get().topics();
        StoredConsumerGroup group = change.group();
        if (!hasChanged && !hasNewTopics && live.isChecked(newest) && group.epoch() > 0
                && !rebalance.isDue(change, wallMs))
            return;
        if (hasChanged || hasNewTopics || live.topics() == null)
            live.subscribe(LiveGroup.subscribed(group));
        rebalance.update(change, hasChanged, Objects.requireNonNull(live.topics()), wallMs);
        live.check(newest);
    }

    private MemberAssignment reconcile(GroupChange change, MemberUpdate update, LiveGroup live,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        String memberId = update.memberId();
        MemberAssignment before = change.group().assignment(memberId);
        MemberAssignment after = Reconciliation.next(change.group(), memberId, update.owned());
        if (!after.equals(before))
            change.add(new AssignmentChanged(change.groupId(), memberId, after));
        if (!after.assigned().all().equals(before.assigned().all()))
            live.reports().expectReport(memberId);
        if (after.phase() == Phase.REVOKING && before.phase() != Phase.REVOKING)
            sessions.awaitRevocation(change.groupId(), memberId,
                    new Revoking(after.epoch(), update.member().rebalanceTimeoutMs()), step);
        return after;
    }
}
