package io.tidemark.common.admin.health;

import io.tidemark.common.admin.health.ObservedQuorum.Led;
import io.tidemark.common.admin.health.ObservedQuorum.Lost;
import io.tidemark.common.admin.health.ObservedQuorum.Member;
import io.tidemark.common.admin.health.ObservedQuorum.Unknown;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.status.RecoveryPart;
import java.util.List;

/** Judges the controllers. */
final class QuorumFindings {
    private static final String EMPTY_DISKS = " A controller with an empty disk cannot vote. "
            + QuorumRecovery.ADVICE;

    private QuorumFindings() {}

    static List<HealthFinding> of(ObservedCluster cluster, BrokerStates brokers) {
        return switch (cluster.quorum()) {
            case Lost lost -> List.of(noMajority(lost, brokers));
            case Led led -> silentVoters(cluster, led, brokers);
            case Unknown(String reason, boolean isTrouble) -> isTrouble
                    ? List.of(new HealthFinding("controllersUnknown", Severity.DEGRADED, Subject.CLUSTER,
                            null,
                            "The state of the controllers is unknown: " + reason + ".", "",
                            "Retry in a few seconds; an election may be in progress, or the machines are "
                                    + "overloaded."))
                    : List.of();
        };
    }

    private static HealthFinding noMajority(Lost lost, BrokerStates brokers) {
        Long silentMs = lost.silentMs();
        List<Integer> down = brokers.all().stream().filter(each -> !each.condition().isAvailable())
                .map(BrokerState::id).filter(id -> lost.voters().isEmpty() || lost.voters().contains(id))
                .toList();
        String problem = "No majority of the controllers "
                + (silentMs == null ? "answers" : "has answered for " + Wording.duration(silentMs))
                + ": no leader can be replaced and nothing can be changed, and what is shown here is the state of "
                + (silentMs == null ? "an earlier time" : Wording.duration(silentMs) + " ago") + ".";
        return new HealthFinding("noMajority", Severity.OUTAGE, Subject.CLUSTER, silentMs, problem,
                cause(lost, down), remedy(lost, down, brokers) + EMPTY_DISKS);
    }

    private static String cause(Lost lost, List<Integer> down) {
        String voters = lost.voters().isEmpty() ? ""
                : " (the controllers are " + Wording.list(lost.voters()) + ")";
        if (down.isEmpty())
            return "The brokers answer, but reach no active controller" + voters + ".";
        return Wording.sentence(Wording.named("node", down)) + (down.size() == 1 ? " does" : " do")
                + " not answer"
                + voters + ".";
    }

    private static String remedy(Lost lost, List<Integer> down, BrokerStates brokers) {
        int needed = lost.voters().size() / 2 + 1 - (lost.voters().size() - down.size());
        if (down.isEmpty() || lost.voters().isEmpty() || needed < 1)
            return "Start the controllers that are down, and check the network between them; more than half of them must run.";
        if (down.stream().allMatch(id -> brokers.get(id).mayBeRunning()))
            return BrokerState.remedyForSilent(Wording.named("node", down));
        return down.size() == needed ? "Start " + Wording.named("node", down) + " again."
                : "Start " + needed + " of them again, preferably all.";
    }

    private static List<HealthFinding> silentVoters(ObservedCluster cluster, Led led, BrokerStates brokers) {
        // A finding about the broker on the same node covers a voter that is known to be down.
        List<Member> silent = led.voters().stream().filter(each -> !each.isInContact())
                .filter(each -> !brokers.isDown(each.id())).toList();
        if (silent.isEmpty())
            return List.of();
        List<Integer> ids = silent.stream().map(Member::id).toList();
        Long silentMs = silent.size() == 1 ? silent.getFirst().silentMs() : null;
        return List.of(new HealthFinding("controllerSilent", Severity.DEGRADED, Subject.CLUSTER, silentMs,
                Wording.sentence(Wording.named("controller", ids)) + (ids.size() == 1 ? " has" : " have")
                        + " not answered the active controller" + Wording.lasting(silentMs) + ".",
                "%d of %d controllers are in contact, and %s.".formatted(led.inContact().size(),
                        led.voters().size(), mayFail(spare(cluster, led, brokers))),
                "Start " + Wording.named("controller", ids) + " again, or check its network."));
    }

    /** Reports the brokers that are also controllers, but no voters: the last step of adding one is easy to forget. */
    static List<HealthFinding> withoutVotes(ObservedCluster cluster) {
        if (!(cluster.quorum() instanceof Led led))
            return List.of();
        List<Integer> ids = cluster.nodes().stream()
                .filter(each -> each.part(NodeStatusResponse.class).getHasControllerRole())
                .map(ObservedNode::id)
                .filter(id -> led.voters().stream().noneMatch(voter -> voter.id() == id))
                .toList();
        if (ids.isEmpty())
            return List.of();
        return List.of(new HealthFinding("controllerWithoutVote", Severity.NOTICE, Subject.CLUSTER, null,
                Wording.sentence(Wording.named("controller", ids)) + (ids.size() == 1 ? " has" : " have")
                        + " no vote.",
                "Only " + Wording.named("voter", led.voters().stream().map(Member::id).toList())
                        + " can keep the quorum running.",
                "Run 'tidemark quorum add --config FILE' with each node's file, or remove 'controller' from its "
                        + "process.roles."));
    }

    /** Reports a recovery that no operator has confirmed. Disks fill up meanwhile, so it is more than a notice. */
    static List<HealthFinding> unconfirmedRecovery(ObservedCluster cluster) {
        if (cluster.nodes().stream()
                .noneMatch(each -> each.part(RecoveryPart.class).getRecoveryUnconfirmed()))
            return List.of();
        List<Integer> ids = cluster.nodes().stream()
                .filter(each -> each.part(RecoveryPart.class).getUnassignedLogs() > 0).map(ObservedNode::id)
                .toList();
        String unassigned = ids.isEmpty() ? ""
                : " It lacks logs that are on " + Wording.named("broker", ids)
                        + "; they are kept, but not served.";
        return List.of(new HealthFinding("recoveryUnconfirmed", Severity.DEGRADED, Subject.CLUSTER, null,
                "The quorum was recovered, and retention and compaction are suspended.",
                "The metadata may be out of date." + unassigned,
                "Start all brokers, since a partition waits for all its replicas. Check topics, configs, ACLs and users"
                        + " as quorum-recovery.md describes, and run 'tidemark quorum confirm'."));
    }

    /** How many more voters may fail; negative if too few can commit. */
    static int spare(ObservedCluster cluster, Led led, BrokerStates brokers) {
        return (int) led.inContact().stream().map(Member::id)
                .filter(id -> !brokers.isDown(id) && !cluster.isStalledController(id)).count()
                - led.majority();
    }

    /** How many more controllers may fail, as a clause. */
    static String mayFail(int spare) {
        return spare <= 0 ? "no other may fail"
                : spare + " more may fail";
    }
}
