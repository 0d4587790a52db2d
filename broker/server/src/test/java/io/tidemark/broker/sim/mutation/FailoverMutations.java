package io.tidemark.broker.sim.mutation;

import io.tidemark.broker.sim.failover.ClientScenarios;
import io.tidemark.broker.sim.failover.FailoverScenario;
import io.tidemark.broker.sim.failover.StallScenarios;
import io.tidemark.sim.mutation.Mutation;
import java.util.List;
import java.util.Map;

/** Bugs that the simulation of failovers must detect: each removes one mechanism of the lease or of replacement. */
final class FailoverMutations {
    private static final String PARTITION = "io.tidemark.replication.partition.";
    private static final String ISR = "io.tidemark.replication.isr.";
    private static final String LIFECYCLE = "io.tidemark.controller.lifecycle.";
    private static final String REPLICA = "io.tidemark.broker.replica.";
    private static final String NET = "io.tidemark.broker.net.";
    private static final String API = "io.tidemark.broker.api.";
    private static final String NODE = "io.tidemark.broker.node.";

    static final List<Mutation> ALL = List.of(
            new Mutation("a leader acknowledges acks=1 without a lease",
                    FailoverScenario.CutOff.class, 0, PARTITION + "LeaderAppends",
                    "!produces.isEmpty() && isCertainToLead()", "!produces.isEmpty()"),
            new Mutation("the controllers' lease lasts longer than the session",
                    FailoverScenario.Paused.class, 0, REPLICA + "ControllerContact",
                    "msSince(known.sentNanos) - delayMs",
                    "msSince(known.sentNanos) - delayMs - 5 * known.terms.leaseMs()"),
            new Mutation("the lease follows the session in the broker's own file",
                    FailoverScenario.SessionOnControllers.class, 0, REPLICA + "ControllerContact",
                    "new Confirmation(sentNanos, terms)",
                    "new Confirmation(sentNanos, new LeaseTerms(terms.doubtMs(), 9_000, terms.failoverDelayMs(),"
                            + "terms.metadataOffset()))"),
            new Mutation("a heartbeat gives a lease to a broker with old metadata",
                    FailoverScenario.Paused.class, 10, LIFECYCLE + "BrokerLifecycle",
                    "sweeps.leaseOffset(request.brokerId())", "0"),
            new Mutation("followers give no lease",
                    FailoverScenario.ControllersAway.class, 0, ISR + "LeaderLease",
                    "!isUnderMinIsr && haveAllConfirmed(isr)", "false"),
            new Mutation("fetches that have waited during a pause give a lease",
                    FailoverScenario.Paused.class, 0, ISR + "ReplicaProgress",
                    "confirmedMs = nowMs - speed.outstandingMs(nowMs);", "confirmedMs = nowMs;"),
            new Mutation("a leader without a lease reports errors of sequences",
                    FailoverScenario.OutdatedProducers.class, 0, PARTITION + "LeaderAppends",
                    "OF_PRODUCER_STATE.contains(error)", "false"),
            new Mutation("a stale leader keeps its writers",
                    FailoverScenario.CutOff.class, 0, ISR + "LeaderLease",
                    "setStale(true);", "setStale(false);"),
            new Mutation("a stale leader fails a batch that a follower has copied",
                    FailoverScenario.SlowElection.class, 0, PARTITION + "Leader", "isr.isFollowed()",
                    "false"),
            new Mutation("a leader that nobody follows keeps writers without idempotence",
                    FailoverScenario.CutOff.class, 0, PARTITION + "Leader", "isr.isFollowed()", "true"),
            new Mutation("a leader sends its writers away before the delay is over",
                    FailoverScenario.ShorterThanDelay.class, 0, REPLICA + "MetadataCache",
                    ".ofTopic(topic)", ".ofTopic(topic) * 0"),
            new Mutation("late heartbeats give no allowance",
                    FailoverScenario.LateHeartbeats.class, 0, LIFECYCLE + "SessionTimes",
                    ": allowance.ms();", ": 0;"),
            new Mutation("queues on the links give no allowance",
                    FailoverScenario.CongestedLinks.class, 0, "io.tidemark.common.peer.Congestion",
                    "if (queuedMs > DELAYED_ACK_MS)", "if (false)"),
            new Mutation("writers wait for a silent follower until the lag time is over",
                    FailoverScenario.SilentFollower.class, 0, ISR + "IsrPolicy",
                    "if (silent == null)", "if (true)"),
            new Mutation("a follower that lags stays in the ISR",
                    FailoverScenario.LaggingFollower.class, 0, ISR + "IsrPolicy",
                    "if (!isLagging(follower, isrCaughtUpMs, nowMs))", "if (true)"),
            new Mutation("the port of a broker that has disconnected is not probed",
                    FailoverScenario.Killed.class, 0, LIFECYCLE + "Fencing",
                    "probe(state, broker, 1);", "return;"),
            new Mutation("a silent broker has no delay",
                    FailoverScenario.CutOff.class, 0, LIFECYCLE + "Fencing",
                    "if (!deferFencing(each))", "if (true)"),
            new Mutation("a stalled broker has no delay",
                    StallScenarios.StalledDisk.class, 0, LIFECYCLE + "StalledBrokers",
                    "stalledMs >= LASTING_MS, expiredDelayMs", "stalledMs >= LASTING_MS, Integer.MAX_VALUE"),
            new Mutation("a stuck shard is not reported",
                    StallScenarios.StalledDisk.class, 1, NODE + "StallMonitor",
                    ".setStuckMs(shards.check())", ".setStuckMs(0)"),
            new Mutation("only the worst directory is reported",
                    StallScenarios.TwoDirectories.class, 0, NODE + "StallMonitor",
                    ".addAllOtherDirectories(stalls)", ""),
            new Mutation("each directory counts as stalled for as long as the worst",
                    StallScenarios.TwoDirectories.class, 0, LIFECYCLE + "StalledBrokers",
                    "each.getStalledMs()", "stalled.report().getDiskStalledMs()"),
            new Mutation("an idle follower is a successor without a probe",
                    StallScenarios.AllDisksSlow.class, 1, LIFECYCLE + "ReportedCondition",
                    Map.of("report.hasProbeAgeMs()", "true", "atMs - report.getProbeAgeMs()", "atMs")),
            new Mutation("a broker that has just been as slow is a successor",
                    StallScenarios.AllDisksSlow.class, 0, LIFECYCLE + "ReportedCondition",
                    "report.getRecentDelayMs() < stalledMs / BETTER_FACTOR", "true"),
            new Mutation("a directory whose commits hang is not reported as stalled",
                    StallScenarios.HealthyDirectory.class, 0,
                    "io.tidemark.replication.journal.DirectoryWriter",
                    "(isSynced ? syncedCommits : otherCommits).run(() -> tryRun(write));", "tryRun(write);"),
            new Mutation("new connections go to a stuck shard",
                    ClientScenarios.StuckBroker.class, 0, NODE + "StallMonitor",
                    "onAnyShardStuck.accept(shards.check() > 0);", ""),
            new Mutation("a stuck broker keeps its clients",
                    ClientScenarios.StuckBroker.class, 0, NET + "ClientEviction", "if (isStuck.test(host))",
                    "if (false)"),
            new Mutation("the standby passes writes for another leader to a stuck shard",
                    ClientScenarios.StuckBroker.class, 0, REPLICA + "MetadataCache",
                    "if (!isReplacedWhileStuck)", "if (true)"),
            new Mutation("a stale leader names itself",
                    ClientScenarios.CutOffReferral.class, 0, API + "cluster.MetadataApi",
                    "images.isProbablyReplaced(topic, index)", "false"),
            new Mutation("a stale leader lists itself among the brokers",
                    ClientScenarios.CutOffReferral.class, 0, API + "cluster.MetadataApi",
                    "others.isEmpty() ? reachable : others", "reachable"),
            new Mutation("librdkafka loses the broker of its coordinator",
                    ClientScenarios.CutOffReferral.class, 0, API + "cluster.MetadataApi",
                    "LibrdkafkaMetadataWorkaround.isNeededBy(request)", "false"),
            new Mutation("a leader names itself right after a pause",
                    ClientScenarios.PausedReferral.class, 10, API + "cluster.MetadataApi",
                    "images.isFindingOut()", "false"),
            new Mutation("the end of a connection is noticed only behind its requests",
                    ClientScenarios.RepeatedWrites.class, 0, NET + "ClientConnection",
                    "drain.checkPeer(nowNanos);", ";"),
            new Mutation("the socket of a writer that has left is read at once",
                    ClientScenarios.UnreadWrites.class, 0, NET + "SocketDrain",
                    "!isDraining && hasWriterClosed()", "false"));

    private FailoverMutations() {}
}
