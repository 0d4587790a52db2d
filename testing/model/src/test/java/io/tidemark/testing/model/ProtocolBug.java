package io.tidemark.testing.model;

import static io.tidemark.testing.model.cluster.Disturbance.BLACKOUT;
import static io.tidemark.testing.model.cluster.Disturbance.FENCING;
import static io.tidemark.testing.model.cluster.Disturbance.FLUSH_CHANGE;
import static io.tidemark.testing.model.cluster.Disturbance.LAG;
import static io.tidemark.testing.model.cluster.Disturbance.LATE_PROPOSAL;
import static io.tidemark.testing.model.cluster.Disturbance.MIN_INSYNC_CHANGE;
import static io.tidemark.testing.model.cluster.Disturbance.POWER_FAILURE;
import static io.tidemark.testing.model.cluster.Disturbance.REASSIGNMENT;
import static io.tidemark.testing.model.cluster.SearchScope.optedOut;
import static io.tidemark.testing.model.cluster.SearchScope.synced;

import io.tidemark.broker.sim.mutation.ClusterMutations;
import io.tidemark.sim.mutation.SourceChange;
import io.tidemark.testing.model.cluster.SearchScope;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Bugs that are inserted into the product, each with a small scope in which the search must find it. */
enum ProtocolBug {
    // Those of the simulations that touch a rule of the model.

    HIGH_WATERMARK_TOO_FAR(optedOut(2), "the high watermark goes one too far"),
    ACKNOWLEDGED_AT_APPEND(optedOut(1), "acks=all is answered at the leader's append"),
    PARTITION_EPOCH_UNCHECKED(optedOut(1).then(LAG).then(FENCING),
            "an ISR change is accepted without a check of the partition epoch"),
    FENCED_LEADER_SERVES(optedOut(1).then(FENCING), "a fenced leader goes on to serve writes"),
    FENCED_LEADER_TAKES_EPOCH(optedOut(2).then(FENCING), "a fenced leader takes the next epoch for its own"),
    LEADS_BY_OLD_REGISTRATION(optedOut(1).then(POWER_FAILURE),
            "a restarted broker leads by the metadata of its previous registration"),
    JOINS_BEFORE_EPOCH_START(optedOut(1).then(LAG).then(FENCING),
            "a follower joins the ISR without all records from before the leader's epoch"),
    SENT_COUNTS_AS_REPLICATED(optedOut(2).withResponsesInFlight(2),
            "pipelined records count as replicated when they are sent"),
    IDLE_FOLLOWER_NEVER_JOINS(optedOut(0).then(FENCING),
            "a follower that has nothing to fetch never joins the ISR"),
    LONGER_LOG_IGNORED(optedOut(1).then(BLACKOUT),
            "the last known leader leads although another replica has a longer log"),
    MIN_ACKS_IGNORED(optedOut(1).withAcks(1).withMinAcks("all"), "min.acks has no effect"),
    SUCCESSOR_NOT_ASKED(optedOut(1).then(FENCING),
            "a replaced leader does not ask its successor about writes in doubt"),

    // Kafka's corrections of the protocol, undone.

    KIP_101_TRUNCATES_TO_HIGH_WATERMARK(optedOut(2).then(FENCING),
            "a follower truncates by its high watermark and not by epochs"),
    KIP_279_UNKNOWN_EPOCH_ACCEPTED(optedOut(2).then(FENCING).then(FENCING),
            "replication.partition.PartitionReads",
            Map.of("end.leaderEpoch() >= fetch.lastFetchedEpoch() && ", "")),
    KIP_841_FENCED_BROKER_JOINS(optedOut(0).then(LAG).then(FENCING), "controller.decision.DecisionContext",
            Map.of(" && broker.canLead()", "", " && !broker.isFenced()", "")),
    KIP_903_BROKER_EPOCH_UNCHECKED(optedOut(1).then(LAG).then(POWER_FAILURE),
            "controller.decision.partition.AlterPartition",
            Map.of("member.brokerEpoch() == ANY_EPOCH", "true")),
    KIP_966_COMMITS_BELOW_MINIMUM(optedOut(1).then(LAG),
            "the high watermark moves while too few replicas are in sync"),
    KIP_966_UNCLEAN_BROKER_ELIGIBLE(optedOut(1).withMinInsync(3).then(POWER_FAILURE),
            "controller.decision.partition.PartitionRules",
            Map.of(" || id == requested.uncleanReplica()", "")),

    // Further rules of this product.

    BOOT_ID_UNCHECKED(optedOut(1).withMinInsync(3).then(POWER_FAILURE),
            "replication.directory.BrokerEpochMarker",
            Map.of(" || !text.endsWith(\" \" + bootId)", "",
                    "if (text.contains(MOUNT) && !isSameMount(text, disk, logDirectory))", "if (false)")),
    PROPOSED_MEMBER_NOT_AWAITED(optedOut(1).then(LAG), "replication.isr.IsrTracker",
            Map.of(" || negotiation.mayContain(follower.brokerId())", "")),
    REFUSAL_SETTLES_LATE_PROPOSAL(optedOut(1).then(LAG).then(LATE_PROPOSAL).then(FENCING),
            "replication.isr.IsrNegotiation",
            Map.of("if (attempt.isUncertain) {", "if (false) {")),
    UNCHANGED_PROPOSAL_KEEPS_EPOCH(optedOut(1).then(LAG).then(LATE_PROPOSAL).then(FENCING),
            "controller.decision.partition.AlterPartition",
            Map.of("records.add(record);", "change.record().ifPresent(records::add);")),
    DOUBT_IGNORES_EPOCH_END(optedOut(2).then(FENCING), "broker.api.records.InDoubtWrites",
            Map.of("&& log.divergingEpoch().endOffset() > success.lastOffset()", "")),
    REASSIGNMENT_ENDS_EARLY(
            optedOut(1).withReplicas(List.of(1, 2), List.of(List.of(1, 3))).then(REASSIGNMENT)
                    .then(POWER_FAILURE),
            "controller.decision.partition.PartitionRules",
            Map.of("staying.containsAll(planned.adding())", "true",
                    "staying.size() >= config.minInsyncReplicas(target.size())", "true")),
    REMOVAL_KEEPS_LEADER_EPOCH(
            optedOut(1).withMinInsync(1).withReplicas(List.of(1, 2), List.of(List.of(1), List.of(2)))
                    .thenTwoOf(REASSIGNMENT),
            "controller.decision.partition.PartitionState",
            Map.of("builder.newLeaderEpoch();", "moved = false;")),
    ELIGIBLE_AFTER_LOWER_MINIMUM(optedOut(1).then(LAG).then(MIN_INSYNC_CHANGE),
            "controller.decision.config.EligibleReplicaCleanup",
            Map.of("if (partition.eligibleLeaderReplicas().isEmpty())", "if (true)")),

    // The rules of synced writes.

    FOLLOWER_REPORTS_LOG_END(synced(1).withTwoReplicas().withResponsesInFlight(1),
            "a follower reports records while it syncs them"),
    LEADER_COUNTS_UNSYNCED(synced(1).withTwoReplicas(), "a leader commits records while it syncs them"),
    SYNC_COVERS_LATER_RECORDS(synced(2).withTwoReplicas(), "replication.log.LogFlushing",
            Map.of("advanceRecoveryPoint(flush.upTo())", "advanceRecoveryPoint(offsets.logEndOffset())")),
    ACKS_ONE_BEFORE_SYNC(synced(1).withTwoReplicas().withAcks(1).withMinAcks("0"),
            "replication.partition.LeaderAppends",
            Map.of("produce.requiredOffset() <= local.replicatedOffset() && ", "")),
    FOLLOWER_REPORTS_STAGED(optedOut(1).withTwoReplicas().withStagedWrites(),
            "replication.partition.Follower",
            Map.of("registration.hasLeader() && staged == null", "registration.hasLeader()",
                    "positionAt(local.log().logEndOffset())", "positionAt(local.log().nextOffset())")),
    SYNCED_REPLICA_NOT_ELIGIBLE(synced(0).withTwoReplicas().then(BLACKOUT),
            "a synced replica is not eligible after a power failure"),
    OPTED_OUT_STAYS_ELIGIBLE(optedOut(1).withTwoReplicas().then(POWER_FAILURE),
            "replication.directory.PreviousRun",
            Map.of("if (LogMarker.SYNCED.isSet(disk, log))", "if (true)")),
    MARKER_REMOVED_LATE(synced(1).withTwoReplicas().then(FLUSH_CHANGE).then(POWER_FAILURE),
            "replication.log.LogFlushing",
            Map.of("isMarked || flushesEveryRecord()", "flushesEveryRecord()")),
    MARKER_REMOVAL_NOT_SYNCED(synced(1).withTwoReplicas().then(FLUSH_CHANGE).then(POWER_FAILURE),
            "replication.log.LogFlush", Map.of("marking != Marking.SET_UNSYNCED", "marking == Marking.SET")),

    // Bugs of release 1.1.0 that the search has found.

    NEW_ISR_WITH_OLD_MINIMUM(optedOut(1).withMinInsync(1).then(LAG).then(MIN_INSYNC_CHANGE),
            "controller.decision.partition.AlterPartition",
            Map.of("if (!change.state().elr().isEmpty())", "if (false)")),
    ACCEPTED_PROPOSAL_DROPPED(
            optedOut(1).withReplicas(List.of(1, 2), List.of(List.of(1, 3))).then(REASSIGNMENT),
            "replication.isr.IsrNegotiation",
            Map.of("retryUncertain(attempt); //", "retryLater(attempt); //")),
    OLD_ISR_WITH_NEW_MINIMUM(optedOut(1).then(LAG).then(FENCING).then(MIN_INSYNC_CHANGE),
            "replication.partition.Partition",
            Map.of("(Integer.MAX_VALUE)));", "(Integer.MAX_VALUE))); applyMinInsync();"));

    @SuppressWarnings("ImmutableEnumChecker")
    private final SearchScope scope;
    /** Not called in a changed product, which would load all simulations again. */
    @SuppressWarnings("ImmutableEnumChecker")
    private final Supplier<SourceChange> change;

    /** @param claim of a bug among the {@link ClusterMutations} */
    ProtocolBug(SearchScope scope, String claim) {
        this.scope = scope;
        change = () -> ClusterMutations.named(claim).change();
    }

    /** @param type the name of a class below {@code io.tidemark} */
    ProtocolBug(SearchScope scope, String type, Map<String, String> replacements) {
        this.scope = scope;
        change = () -> new SourceChange("io.tidemark." + type, replacements);
    }

    SearchScope scope() {
        return scope;
    }

    SourceChange change() {
        return change.get();
    }
}
