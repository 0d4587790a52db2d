package io.tidemark.replication.isr;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.task.Outcome;
import io.tidemark.common.task.Outcome.Answered;
import io.tidemark.common.task.Outcome.NotDone;
import io.tidemark.common.task.Outcome.Unknown;
import io.tidemark.replication.metadata.CommittedIsr;
import io.tidemark.replication.metadata.IsrMember;
import io.tidemark.replication.metadata.IsrProposal;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.replica.LocalReplica;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A leader's ISR proposals: one at a time, each for the latest known partition epoch. As long as a proposal may still
 * be committed, the replicas that it adds count as members ({@link #mayContain}).
 *
 * <pre>
 *              propose                 Answered, or a later partition epoch by the image
 *   settled ------------> in flight -----------------------------------------------------> settled
 *      ^                   |  ^  |
 *      |   NotDone, and no |  |  | Unknown: again after isrRetryMs
 *      `-- try is Unknown -'  '--'
 * </pre>
 *
 * <p>A try that was not done settles a proposal only if the outcome of every try is known, since an earlier one may
 * still be in flight. If the controllers refuse a later try in that case, the current ISR is proposed unchanged: once
 * that is committed, the partition epoch has increased and the delayed try is refused. A refusal because this leader's
 * epochs are stale settles nothing; the next image does.
 *
 * <p>While no controller can be reached, a proposal that only removes members is repeated and stays unsettled, which
 * shows that the leader may be cut off ({@link #isUnsettledFor}). One that adds members is settled, so that they do not
 * hold the high watermark back, and is made again if they still qualify.
 *
 * <p>Owned by the shard; ends with the leader epoch.
 */
final class IsrNegotiation {
    private static final Logger LOG = LoggerFactory.getLogger(IsrNegotiation.class);

    /** A proposal with all its attempts. */
    private static final class Attempt {
        private final PartitionRegistration base;
        private final BrokerIds proposedIsr;
        private final long sinceMs;
        private List<IsrMember> members;
        private boolean isUncertain;

        Attempt(PartitionRegistration base, BrokerIds proposedIsr, List<IsrMember> members, long sinceMs) {
            this.sinceMs = sinceMs;
            this.base = base;
            this.proposedIsr = proposedIsr;
            this.members = members;
        }

        boolean addsMembers() {
            return !base.isr().containsAll(proposedIsr);
        }
    }

    private final IsrContext context;
    private final LocalReplica local;
    private final Followers followers;
    private final IsrTracker.Listener listener;

    /**
     * The unsettled proposal. Invariants: there is at most one; it does not remove the leader; and each follower that it
     * adds had all records below the high watermark, so that it may be elected.
     */
    private @Nullable Attempt current;

    private long backoffUntilMs = Long.MIN_VALUE;

    IsrNegotiation(IsrContext context, LocalReplica local, Followers followers,
            IsrTracker.Listener listener) {
        this.context = context;
        this.local = local;
        this.followers = followers;
        this.listener = listener;
    }

    /** Returns whether a proposal can be made now. */
    boolean isFree() {
        return current == null && context.nowMs() >= backoffUntilMs;
    }

    /** Returns whether an unsettled proposal may have made this broker a member of the ISR. */
    boolean mayContain(int brokerId) {
        return current != null && current.proposedIsr.contains(brokerId);
    }

    /** Returns whether a proposal has been unsettled for at least this long. */
    boolean isUnsettledFor(long ms) {
        return current != null && context.nowMs() - current.sinceMs >= ms;
    }

    void propose(PartitionRegistration base, BrokerIds newIsr) {
        if (!isFree())
            throw local.fault("proposes ISR " + newIsr + " too early, with " + this);
        if (base.isr().contains(base.leader()) && !newIsr.contains(base.leader()))
            throw local.fault("proposes ISR " + newIsr + " without its leader");
        for (ReplicaProgress follower : followers.all()) {
            boolean joins = newIsr.contains(follower.brokerId()) && !base.isr().contains(follower.brokerId());
            if (joins && follower.logEndOffset() < local.log().highWatermark())
                throw local.fault("proposes to add " + follower + ", which lacks committed records");
        }
        Attempt attempt = new Attempt(base, newIsr, members(base, newIsr), context.nowMs());
        current = attempt;
        send(attempt);
    }

    /** Drops the current proposal, because a later partition epoch is known or the leader epoch has ended. */
    void superseded() {
        current = null;
    }

    private List<IsrMember> members(PartitionRegistration base, BrokerIds isr) {
        List<IsrMember> members = new ArrayList<>(isr.size());
        for (int i = 0; i < isr.size(); i++)
            members.add(new IsrMember(isr.get(i), brokerEpoch(base, isr.get(i))));
        return members;
    }

    private long brokerEpoch(PartitionRegistration base, int brokerId) {
        if (base.isLedBy(brokerId))
            return context.cluster().ownBrokerEpoch();
        ReplicaProgress follower = followers.find(brokerId);
        return follower == null ? IsrMember.ANY_EPOCH : follower.brokerEpoch();
    }

    private void send(Attempt attempt) {
        IsrProposal proposal = new IsrProposal(local.id(), attempt.base.leaderEpoch(),
                attempt.base.partitionEpoch(), attempt.members);
        context.proposer().propose(proposal, outcome -> onOutcome(attempt, outcome));
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean isCurrent(Attempt attempt) {
        return attempt == current;
    }

    private void onOutcome(Attempt attempt, Outcome<CommittedIsr> outcome) {
        if (!isCurrent(attempt))
            return;
        LOG.debug("The outcome for {}, with {}, is {}", local.id(), this, outcome);
        switch (outcome) {
            case Answered<CommittedIsr>(CommittedIsr committed) -> committed(attempt, committed);
            case NotDone<CommittedIsr> notDone -> notDone(attempt, notDone);
            case Unknown<CommittedIsr> _ -> retryUncertain(attempt);
        }
    }

    private void committed(Attempt attempt, CommittedIsr committed) {
        boolean isLater = committed.partitionEpoch() > attempt.base.partitionEpoch();
        boolean isOurs = committed.leaderEpoch() == attempt.base.leaderEpoch();
        if (isLater && isOurs)
            listener.isrCommitted(attempt.base.withIsr(committed.isr(), committed.partitionEpoch()));
        else
            retryUncertain(attempt); // A reassignment has ended with it, so its members are in the ISR.
    }

    private void notDone(Attempt attempt, NotDone<CommittedIsr> notDone) {
        switch (notDone.error()) {
            case FENCED_LEADER_EPOCH, INVALID_UPDATE_VERSION, NEW_LEADER_ELECTED, UNKNOWN_TOPIC_ID,
                    UNKNOWN_TOPIC_OR_PARTITION ->
                {
                }
            default -> {
                if (notDone.isRetriable() && (attempt.isUncertain || !attempt.addsMembers()))
                    retryLater(attempt);
                else
                    settleRefused(attempt);
            }
        }
    }

    private void settleRefused(Attempt attempt) {
        if (attempt.isUncertain) {
            attempt.members = members(attempt.base, attempt.base.isr());
            retryLater(attempt);
            return;
        }
        current = null;
        backoffUntilMs = context.nowMs() + context.limits().isrRetryMs();
        listener.proposalRefused();
    }

    /** Repeats a proposal that may have been committed: no refusal of a later try settles it. */
    private void retryUncertain(Attempt attempt) {
        attempt.isUncertain = true;
        retryLater(attempt);
    }

    private void retryLater(Attempt attempt) {
        context.shard().schedule(context.limits().isrRetryMs(), () -> {
            if (isCurrent(attempt))
                send(attempt);
        });
    }

    @Override
    public String toString() {
        return current == null ? "no proposal"
                : "proposal " + current.proposedIsr
                        + (current.isUncertain ? " that may be committed, sent as " + current.members : "");
    }
}
