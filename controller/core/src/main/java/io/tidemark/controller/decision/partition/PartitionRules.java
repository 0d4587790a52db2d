package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.ReplicaFitness;

/**
 * Computes the next state of a partition: the rules in the table of this package. Applying them to their own
 * result changes nothing more. Immutable.
 *
 * @param eligibility the brokers that may lead and be in sync
 * @param config the topic's replication configuration
 * @param longestLog the election for the partition if no replica is known to have all records
 */
record PartitionRules(ReplicaEligibility eligibility, TopicReplicationConfig config,
        LongestLogElection longestLog) {
    private static final int NO_LEADER = PartitionImage.NO_LEADER;

    /** Returns the next state. */
    PartitionState apply(PartitionImage was, RequestedChange requested) {
        Assignment planned = requested.assignment();
        BrokerIds inSync = inSync(was, Assignment.among(planned.replicas(), requested.isr()));
        Assignment assignment = isComplete(was, planned, inSync) ? planned.completed() : planned;
        BrokerIds isr = Assignment.among(assignment.replicas(), inSync);
        int leader = leaderInSync(was, requested, assignment, isr);
        return leader == NO_LEADER ? withoutLeaderInSync(was, requested, assignment, isr)
                : new PartitionState(assignment, isr, eligible(was, requested, assignment, isr), leader,
                        NO_LEADER);
    }

    /**
     * No member of the ISR may lead: an eligible leader replica is elected, or the last known leader or a replica that continues its log, or any replica if
     * that is allowed.
     */
    private PartitionState withoutLeaderInSync(PartitionImage was, RequestedChange requested,
            Assignment assignment, BrokerIds isr) {
        BrokerIds elr = eligible(was, requested, assignment, isr);
        int last = lastKnownLeader(was, requested, assignment);
        boolean mayWait = !requested.electUnclean() && !config.allowUncleanElection();
        PartitionState leaderless = new PartitionState(assignment, isr, elr, NO_LEADER, last);
        if (firstThatMayLead(was, elr) != NO_LEADER) {
            int chosen = leaderByEligible(was, assignment.replicas(), elr, mayWait);
            if (chosen == NO_LEADER)
                return leaderless;
            BrokerIds alone = BrokerIds.of(chosen);
            return new PartitionState(assignment, alone, eligible(was, requested, assignment, alone), chosen,
                    NO_LEADER);
        }
        int leader = NO_LEADER;
        if (was.isLastLeaderUnknown())
            leader = longestLog.afterRecovery(was, assignment.replicas(), requested.electUnclean());
        else if (isr.isEmpty() && elr.isEmpty() && last != NO_LEADER && eligibility.mayLead(was, last))
            leader = longestLog.leader(was, assignment.replicas(), last, mayWait);
        else if (requested.electUnclean() || (isr.isEmpty() && config.allowUncleanElection()))
            leader = leaderAtAnyPrice(was, requested, assignment.replicas());
        if (leader == NO_LEADER)
            return leaderless;
        // The operator has given the old replica up. If it never returns, no later change would end the move.
        BrokerIds alone = BrokerIds.of(leader);
        boolean endsMove = requested.electUnclean() && isComplete(was, assignment, alone);
        return new PartitionState(endsMove ? assignment.completed() : assignment, alone, BrokerIds.NONE,
                leader,
                NO_LEADER);
    }

    /**
     * An eligible replica leads at once, unless it has lost power: then the logs of all replicas are compared first.
     */
    private int leaderByEligible(PartitionImage was, BrokerIds replicas, BrokerIds elr, boolean mayWait) {
        int trusted = firstThatMayLead(was, longestLog.trusted(elr));
        return trusted != NO_LEADER ? trusted
                : longestLog.afterPowerFailure(was, replicas, elr, firstThatMayLead(was, elr), mayWait);
    }

    /** Removes fenced and leaving members; removes those that are shutting down if another member may lead. */
    private BrokerIds inSync(PartitionImage was, BrokerIds wanted) {
        BrokerIds left = wanted;
        BrokerIds able = wanted;
        for (int i = 0; i < wanted.size(); i++) {
            int id = wanted.get(i);
            if (!eligibility.mayBeInSync(was, id))
                left = left.minus(id);
            if (!eligibility.mayLead(was, id))
                able = able.minus(id);
        }
        return able.isEmpty() ? left : able;
    }

    /**
     * Returns whether a reassignment can end: all added replicas are in sync, and of the remaining replicas at least
     * min.insync.replicas are in sync, one of which may lead. Damaged replicas do not remain alone, since they are
     * repaired from the others.
     */
    private boolean isComplete(PartitionImage was, Assignment planned, BrokerIds isr) {
        BrokerIds target = planned.target();
        if (!planned.isUnderWay() || target.isEmpty())
            return false;
        BrokerIds staying = Assignment.among(target, isr);
        return staying.containsAll(planned.adding())
                && staying.size() >= config.minInsyncReplicas(target.size())
                && (staying.contains(was.leader()) || firstThatMayLead(was, staying) != NO_LEADER)
                && (hasIntact(was, staying) || !hasIntact(was, isr));
    }

    private static boolean hasIntact(PartitionImage was, BrokerIds ids) {
        return was.directories().isUnknown() || ids.stream().anyMatch(id -> !was.isDamaged(id));
    }

    private int leaderInSync(PartitionImage was, RequestedChange requested, Assignment assignment,
            BrokerIds isr) {
        int preferred = assignment.replicas().get(0);
        if (requested.electPreferred() && mayLeadAmong(was, isr, preferred))
            return preferred;
        if (mayLeadAmong(was, isr, was.leader()))
            return was.leader();
        int other = firstThatMayLead(was, isr);
        return other == NO_LEADER && isr.contains(was.leader()) ? was.leader() : other;
    }

    /** Returns whether a member of the ISR may lead: an unfit one only if no fitter one may. */
    private boolean mayLeadAmong(PartitionImage was, BrokerIds isr, int id) {
        return isr.contains(id) && eligibility.mayLead(was, id) && (was.fitness(id) == ReplicaFitness.FIT
                || was.fitness(id).compareTo(was.fitness(firstThatMayLead(was, isr))) <= 0);
    }

    /** Returns the first replica that may lead, or a longer one; one that lost its log only if there is no other. */
    private int leaderAtAnyPrice(PartitionImage was, RequestedChange requested, BrokerIds replicas) {
        BrokerIds left = requested.lostLog() ? replicas.minus(requested.uncleanReplica()) : replicas;
        for (int i = 0; i < replicas.size(); i++) {
            if (was.isLost(replicas.get(i)))
                left = left.minus(replicas.get(i));
        }
        int leader = firstThatMayLead(was, left);
        return leader == NO_LEADER ? firstThatMayLead(was, replicas)
                : longestLog.candidateOrLonger(was, left, leader);
    }

    /** Returns the first of the fittest replicas that may lead. */
    private int firstThatMayLead(PartitionImage was, BrokerIds ids) {
        int found = NO_LEADER;
        for (int i = 0; i < ids.size(); i++) {
            int id = ids.get(i);
            if (!eligibility.mayLead(was, id))
                continue;
            if (was.fitness(id) == ReplicaFitness.FIT)
                return id;
            if (found == NO_LEADER || was.fitness(id).compareTo(was.fitness(found)) < 0)
                found = id;
        }
        return found;
    }

    /**
     * Returns the eligible leader replicas (KIP-966) for that ISR: while it is too small for the high watermark to
     * rise, former members and eligible replicas still have all records below the high watermark.
     */
    private BrokerIds eligible(PartitionImage was, RequestedChange requested, Assignment assignment,
            BrokerIds isr) {
        if (isr.size() >= config.minInsyncReplicas(assignment.originalReplicas().size()))
            return BrokerIds.NONE;
        BrokerIds found = assignment.replicas();
        for (int i = 0; i < assignment.replicas().size(); i++) {
            int id = assignment.replicas().get(i);
            boolean had = was.isr().contains(id) || was.eligibleLeaderReplicas().contains(id);
            if (!had || isr.contains(id) || id == requested.uncleanReplica())
                found = found.minus(id);
        }
        return found;
    }

    /**
     * Returns the last leader, unless it lost its log; else the replica that loses its eligibility now, since no other
     * is known to have more records. Otherwise none would be left, though its log may be complete.
     */
    private static int lastKnownLeader(PartitionImage was, RequestedChange requested, Assignment assignment) {
        if (was.isLastLeaderUnknown())
            return PartitionImage.UNKNOWN_LEADER;
        int last = was.hasLeader() ? was.leader() : was.lastKnownLeader();
        boolean isLost = requested.lostLog() && last == requested.uncleanReplica();
        if (!isLost && assignment.replicas().contains(last))
            return last;
        boolean hadAll = !requested.lostLog()
                && was.eligibleLeaderReplicas().contains(requested.uncleanReplica());
        return hadAll && assignment.replicas().contains(requested.uncleanReplica())
                ? requested.uncleanReplica()
                : NO_LEADER;
    }
}
