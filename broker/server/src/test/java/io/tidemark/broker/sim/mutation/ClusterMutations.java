package io.tidemark.broker.sim.mutation;

import io.tidemark.broker.group.classic.GroupSeedRunner;
import io.tidemark.broker.sim.SeedRunner;
import io.tidemark.broker.sim.ShareStateWriters;
import io.tidemark.broker.sim.load.ContractScenarios;
import io.tidemark.broker.sim.load.OverloadScenario;
import io.tidemark.broker.sim.load.SlowDisks;
import io.tidemark.sim.mutation.Mutation;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Bugs that the simulations of clusters and coordinators must detect. */
public final class ClusterMutations {
    private static final String PARTITION = "io.tidemark.replication.partition.";
    private static final String ISR = "io.tidemark.replication.isr.";
    private static final String REPLICA = "io.tidemark.replication.replica.";
    private static final String FLOW = "io.tidemark.replication.flow.";
    private static final String RECORDS = "io.tidemark.broker.api.records.";
    private static final String TIER = "io.tidemark.replication.tier.";
    private static final String PRODUCER = "io.tidemark.replication.producer.";
    private static final String TRANSACTIONS = "io.tidemark.broker.transaction.coordinator.";
    private static final String COORDINATOR = "io.tidemark.broker.coordinator.";
    private static final String GROUP = "io.tidemark.broker.group.";
    private static final String SHARE = "io.tidemark.broker.share.";

    /** Not a bug: makes producers run out of epochs all the time, which otherwise takes 32,767 transactions. */
    public static final Mutation FEW_EPOCHS = new Mutation(
            "producers run out of epochs after a few transactions",
            SeedRunner.OfTransactions.class, 0, "io.tidemark.broker.transaction.state.StoredProducer",
            "LAST_EPOCH = Short.MAX_VALUE - 1;", "LAST_EPOCH = 3;");

    private static final List<Mutation> OF_REPLICATION = List.of(
            new Mutation("the last known leader leads although another replica has a longer log",
                    SeedRunner.OfPowerFailure.class, 2,
                    "io.tidemark.controller.decision.partition.LongestLogElection",
                    "if (replicas.size() == 1)", "if (replicas.size() >= 1)"),
            new Mutation("a synced replica is not eligible after a power failure",
                    SeedRunner.OfBlackout.class,
                    0, "io.tidemark.controller.decision.partition.RegisterBrokerSweep",
                    "stoppedCleanly || synced.contains(replacedEpoch, topic.name(), partition)",
                    "stoppedCleanly"),
            new Mutation("a replica that was restored from a snapshot leads without a comparison",
                    SeedRunner.OfRestoredSnapshot.class, 2, "io.tidemark.broker.replica.LogEndReporter",
                    "mayBeOutdated = host.mayHaveLostPower();", "mayBeOutdated = false;"),
            new Mutation("a log stays marked as synced after it has opted out",
                    SeedRunner.OfChangingSyncs.class,
                    35, "io.tidemark.replication.log.LogFlush", "LogMarker.SYNCED.clear(disk, directory);",
                    "LogMarker.SYNCED.set(disk, directory);"),
            new Mutation("a follower reports records while it syncs them", SeedRunner.OfBlackout.class, 97,
                    PARTITION + "Follower", "positionAt(local.replicatedOffset())", "logEnd()"),
            new Mutation("a leader commits records while it syncs them", SeedRunner.class, 193,
                    ISR + "IsrTracker", "long replicated = local.replicatedOffset();",
                    "long replicated = local.log().logEndOffset();"),
            new Mutation("the high watermark goes one too far", SeedRunner.class, 0,
                    ISR + "IsrTracker", "local.log().advanceHighWatermark(replicated);",
                    "local.log().advanceHighWatermark(Math.min(replicated + 1, local.log().logEndOffset()));"),
            new Mutation("a follower truncates by its high watermark and not by epochs", SeedRunner.class, 57,
                    PARTITION + "Follower",
                    "EpochEndOffset own = log.endOffsetForEpoch(leader.leaderEpoch());",
                    "if (log.highWatermark() < log.logEndOffset()) return log.highWatermark();"
                            + "EpochEndOffset own = log.endOffsetForEpoch(leader.leaderEpoch());"),
            new Mutation("acks=all is answered at the leader's append", SeedRunner.class, 3,
                    PARTITION + "LeaderAppends",
                    "else if (produce.requiredOffset() <= local.log().highWatermark())",
                    "else if (true)"),
            new Mutation("an ISR change is accepted without a check of the partition epoch", SeedRunner.class,
                    1, "io.tidemark.controller.decision.partition.AlterPartition",
                    "return proposal.partitionEpoch() < was.partitionEpoch()", "return false"),
            new Mutation("a fenced leader goes on to serve writes", SeedRunner.class, 41,
                    PARTITION + "Partition", "boolean leads = next.isLedBy(context.brokerId());",
                    "boolean leads = next.isLedBy(context.brokerId());"
                            + "if (role instanceof Leader && !leads) return;"),
            new Mutation("a fenced leader takes the next epoch for its own", SeedRunner.class, 6,
                    PARTITION + "Partition", "boolean leads = next.isLedBy(context.brokerId());",
                    "boolean leads = next.isLedBy(context.brokerId()) || role instanceof Leader;"),
            new Mutation("a restarted broker leads by the metadata of its previous registration",
                    SeedRunner.class, 13, "io.tidemark.broker.replica.ReplicaHost",
                    "return ownEpoch >= 0 && dependencies.cache().ownBrokerEpoch() == ownEpoch;",
                    "return true;"),
            new Mutation("a leader appends an unknown producer's second batch before its first",
                    SeedRunner.class, 14, PARTITION + "RefusedFirstBatches",
                    "if (RecordBatch.baseSequence(records) <= 0)", "if (local.log().logEndOffset() > 0)"),
            new Mutation("a retry is acknowledged before the first attempt is replicated", SeedRunner.class,
                    63, PARTITION + "LeaderAppends",
                    "case Duplicate(long first, long last, long timeMs) -> atEndOfTurn(request, first, last, timeMs);",
                    "case Duplicate(long first, long last, long timeMs) -> request.refuse(new ProduceResult("
                            + "Errors.NONE, null, first, last, timeMs, local.log().logStartOffset()));"),
            new Mutation("a follower joins the ISR without all records from before the leader's epoch",
                    SeedRunner.class, 1, ISR + "IsrPolicy",
                    "Math.max(local.log().highWatermark(), epochStartOffset)", "local.log().highWatermark()"),
            new Mutation("the high watermark moves while too few replicas are in sync",
                    SeedRunner.class, 28, ISR + "IsrTracker",
                    "isUnderMinIsr() ||", ""),
            new Mutation("a follower does not report that its later log start offset is durable",
                    SeedRunner.class, 55, REPLICA + "LogTrimming", "        onDurable.run();\n", ""),
            new Mutation("pipelined records count as replicated when they are sent", SeedRunner.class, 0,
                    PARTITION + "Leader", "isr.fetched(reader, fetch.fetchOffset())",
                    "isr.fetched(reader, Math.max(fetch.fetchOffset(), fetch.sendOffset()))"),
            new Mutation("a follower that has nothing to fetch never joins the ISR", SeedRunner.class, 21,
                    ISR + "IsrTracker", "policy.withJoiners(registration.isr(), local.log().logEndOffset())",
                    "registration.isr()"));

    private static final List<Mutation> OF_OVERLOAD = List.of(
            new Mutation("under load, a leader holds no write back", OverloadScenario.Saturation.class, 1,
                    "io.tidemark.replication.flow.WriteGate",
                    "if (cause == null && isNext)",
                    "if (true)"),
            new Mutation("under load, a follower is caught up only if one fetch copies all that it lacks",
                    ContractScenarios.BehindBacklog.class, 3, ISR + "ReplicaProgress",
                    "earlierEnds.removeReached(fetchOffset)", "Long.MIN_VALUE"),
            new Mutation("under load, a follower rejoins with its old lag", OverloadScenario.LongOutage.class,
                    2,
                    ISR + "Followers", "member.resetLag(nowMs);", "continue;"),
            new Mutation("under load, fetches do not grow", OverloadScenario.PausedFollower.class, 0,
                    "io.tidemark.broker.follow.FetchSizer", "resize(memoryBytes)", "MIN_BYTES"),
            new Mutation("under load, no fetch is pipelined behind another",
                    OverloadScenario.SteadyWriter.class, 0, "io.tidemark.broker.follow.LeaderFetcher",
                    "pipeline.enable();", "pipeline.pause();"),
            new Mutation("under load, fetches wait for the writers' memory",
                    OverloadScenario.Saturation.class, 68,
                    "io.tidemark.broker.net.memory.FrameMemory", "return own.others;",
                    "return own.largeWrites;"),
            new Mutation("under load, the high watermark runs ahead of a distant follower that could join",
                    OverloadScenario.PausedFollower.class, 0, ISR + "IsrPolicy",
                    "follower.isOneFetchBehind(nowMs, quickLagMs)", "false"),
            new Mutation("under load, a follower outside the ISR never gains on the writers",
                    OverloadScenario.CatchUp.class, 0, "io.tidemark.replication.flow.CatchUpPace",
                    "if (!areLinksFull() || copied == 0", "if (true || copied == 0"),
            new Mutation("under load, writers of small batches keep a follower out of the ISR",
                    OverloadScenario.CatchUp.class, 4, "io.tidemark.replication.flow.CatchUpPace",
                    "queuedBytes > writtenBytes / 2", "false"),
            new Mutation("under load, a follower is silent while it receives a large response",
                    OverloadScenario.Saturation.class, 1, ISR + "FollowerLinks",
                    "if (responseBytes <= SMALL_RESPONSE_BYTES)", "if (true)"),
            new Mutation("under load, a follower is slow although it has just outdone the other",
                    ContractScenarios.MixedClients.class, 9, ISR + "FollowerLinks", "excuse(fasterId);", ""),
            new Mutation("under load, a slow follower throttles the writers for ever",
                    OverloadScenario.SlowFollower.class, 0, ISR + "IsrPolicy",
                    "outdoes(other, member, nowMs)", "false"),
            new Mutation("under load, a light writer waits behind the records of heavy ones",
                    OverloadScenario.LightWriter.class, 0, "io.tidemark.broker.follow.ShardFetchers",
                    "bulk.isConnected()", "false"));

    private static final List<Mutation> OF_WRITES = List.of(
            new Mutation("a write waits at the gate beyond its timeout",
                    ContractScenarios.BehindBacklog.class, 1,
                    FLOW + "WriteGate", "write.isAbandoned() || write.deadlineMs() <= shared.nowMs()",
                    "write.isAbandoned()"),
            new Mutation("a write is appended after its client has left",
                    ContractScenarios.AbandonedWrites.class,
                    0, RECORDS + "ClientWrite", "request.connection().isDisconnected()", "false"),
            new Mutation("a leader stops before its backlog is copied",
                    ContractScenarios.StopWithBacklog.class,
                    0, "io.tidemark.broker.node.BacklogDrain", "left = drain();", "left = List.of();"),
            new Mutation("a write with a short timeout is appended too late for its replication",
                    ContractScenarios.MixedClients.class, 39, RECORDS + "ProduceRequestState",
                    "arrivedMs + maxWaitMs()", "deadlineMs() - timeoutMs() / 4"),
            new Mutation("partial batches waste a follower's link", ContractScenarios.OutrunFollowers.class,
                    45,
                    "io.tidemark.replication.partition.PartitionReads",
                    "boolean isWhole =", "boolean isWhole = fetch.isPipelined() &&"),
            new Mutation("min.acks has no effect", ContractScenarios.LeaderCrash.class, 0,
                    RECORDS + "WritePath", "append.requireAllAcks();", "append.acks();"),
            new Mutation("a write with acks=1 waits for the window", ContractScenarios.OutrunFollowers.class,
                    0,
                    RECORDS + "ClientWrite", "return append.acks() == ProduceRequest.ALL;", "return true;"),
            new Mutation("a backlog gives no credit to writes with acks=all",
                    ContractScenarios.BehindBacklog.class,
                    0, FLOW + "ReplicationWindow", "if (bytes > creditBytes)", "if (true)"),
            new Mutation("a write joins a backlog that outlasts its timeout",
                    ContractScenarios.BehindBacklog.class,
                    1, FLOW + "ReplicationWindow",
                    "return unreplicatedBytes <= bytesPerMs * (deadlineMs - nowMs);",
                    "return true;"),
            new Mutation("a write joins a backlog because of one large fetch",
                    ContractScenarios.SteadilyOutrun.class, 1, FLOW + "ReplicationWindow",
                    "sustained.add(bytes, nowMs);", "sustained.add(100 * bytes, nowMs);"),
            new Mutation("the shared window lends without a limit", OverloadScenario.Saturation.class, 1,
                    FLOW + "SharedWindow", "if (lentBytes < leastBytes)", "if (true)"),
            new Mutation("the shared window lends nothing", OverloadScenario.Saturation.class, 1,
                    FLOW + "ReplicationWindow", "return unreplicatedBytes < MAX_BYTES &&", "return false &&"),
            new Mutation("a connection has any number of bytes in doubt", ContractScenarios.LeaderCrash.class,
                    2,
                    "io.tidemark.broker.net.BytesInDoubt", "return unansweredBytes > 0 &&",
                    "return false &&"),
            new Mutation("a replaced leader does not ask its successor about writes in doubt",
                    ContractScenarios.Handover.class, 3, RECORDS + "InDoubtWrites",
                    "if (writes.size() < MAX_WRITES", "if (false"),
            new Mutation("a write does not wait for the log of a new topic", ContractScenarios.NewTopic.class,
                    0,
                    RECORDS + "WritePath", "BatchFrame.producerId(write.batch()) >= 0 ||", "true ||"),
            new Mutation("writers do not take turns at a slow disk", SlowDisks.class, 0,
                    REPLICA + "DiskTurns",
                    "return owedBytes <= BURST_BYTES ?", "return true ?"),
            new Mutation("each partition has its own turn at a slow disk", SlowDisks.class, 0,
                    REPLICA + "LocalReplica",
                    Map.of("delayMs(writes(), writer)", "delayMs(writes(), id)",
                            "charge(writes(), writer, bytes)",
                            "charge(writes(), id, bytes)")),
            new Mutation("dirty bytes have no limit", SlowDisks.class, 0,
                    "io.tidemark.common.disk.WriteRate",
                    "if (roomBytes >= bufferBytes / 2)", "if (true)"));

    private static final List<Mutation> OF_TRANSACTIONS = List.of(
            new Mutation("a late end of a transaction ends the next one (KAFKA-17754)",
                    SeedRunner.OfTransactions.class, 27, PRODUCER + "ProducerStates",
                    "boolean mustBeLater = transactionVersion", "boolean mustBeLater = -transactionVersion"),
            new Mutation("EndTxn is answered before the decision is committed",
                    SeedRunner.OfTransactions.class, 39, TRANSACTIONS + "TransactionCompletion",
                    "step.append(List.of(new TransactionRecord(id, prepared)), (error, next) -> {",
                    "then.accept(Errors.NONE);"
                            + "step.append(List.of(new TransactionRecord(id, prepared)), (error, next) -> {"),
            new Mutation("a new coordinator does not complete the transactions that were ending",
                    SeedRunner.OfTransactions.class, 2, TRANSACTIONS + "TransactionCompletion",
                    "step.newest().open().keySet().forEach(id -> sendMarkers(id, step));", ""),
            new Mutation("a write is verified by a response from before the end of its transaction",
                    SeedRunner.OfTransactions.class, 1579,
                    "io.tidemark.broker.transaction.partition.ShardTransactionVerifier",
                    "if (pending.isOvertaken || pending.leaderEpoch", "if (pending.leaderEpoch"),
            new Mutation("a late EndTxn ends the next transaction", SeedRunner.OfTransactions.class, 9,
                    TRANSACTIONS + "EndTxnRequests",
                    "if (request.producerEpoch() != (isNext ? 0 : now.epoch()))", "if (false)"));

    private static final List<Mutation> OF_GROUPS = List.of(
            new Mutation("a member of an earlier generation may commit offsets", GroupSeedRunner.class, 21,
                    GROUP + "classic.ClassicGroups", "if (error == Errors.REBALANCE_IN_PROGRESS)",
                    "if (error == Errors.REBALANCE_IN_PROGRESS || error == Errors.ILLEGAL_GENERATION)"),
            new Mutation("a late write of the assignments completes the next generation",
                    GroupSeedRunner.class, 124, GROUP + "classic.SyncGroups",
                    "if (group.generation() == generation\n                            && ", "if ("),
            new Mutation("OffsetFetch returns an offset that is not replicated", SeedRunner.OfOffsets.class,
                    220,
                    GROUP + "offset.OffsetFetches", "GroupsState committed = step.committed();",
                    "GroupsState committed = step.newest();"),
            new Mutation("a new coordinator reads its log only up to the high watermark",
                    SeedRunner.OfOffsets.class, 152, COORDINATOR + "CoordinatorLoader",
                    "endOffset = partition.log().logEndOffset();",
                    "endOffset = partition.log().highWatermark();"));

    private static final List<Mutation> OF_SHARES = List.of(
            new Mutation("a request that its sender has given up is carried out",
                    ShareStateWriters.Runner.class, 12, SHARE + "state.ShareCoordinators",
                    " && isAwaited(order)", ""),
            new Mutation("an earlier leader of a share partition may write", ShareStateWriters.Runner.class,
                    0,
                    SHARE + "state.StateRequest", "if (update.leaderEpoch() < known.leaderEpoch())",
                    "if (false)"),
            new Mutation("a write of a share partition does not wait for the one before",
                    ShareStateWriters.Runner.class, 3, SHARE + "store.OrderedWrites",
                    "if (behind == null) {", "if (behind == null || true) {"),
            new Mutation("the records before a snapshot are deleted before it is committed",
                    ShareStateWriters.Runner.class, 0, SHARE + "state.StateLogPruning",
                    "step.deleteRecords(step.committed()", "step.deleteRecords(step.newest()"));

    static final List<Mutation> OF_REMOTE_STORAGE = List.of(
            new Mutation("a replaced leader goes on to write into the remote storage",
                    SeedRunner.OfRemoteStorage.class, 1095, TIER + "PartitionClaim",
                    Map.of("writer.requireNotReplaced();", "if (leaderEpoch >= 0) return;",
                            "if (last.isPresent() && epochOf", "if (leaderEpoch < 0 && epochOf",
                            "requireListed(listing, ObjectNames.leader(leaderEpoch));", "")),
            new Mutation("a new follower does not know the producers before its log",
                    SeedRunner.OfLateRetries.class, 29,
                    TIER + "RestartPoint", "producersOrNone(folder, last)", "null"),
            new Mutation("segments leave the disk before they are in the remote storage",
                    SeedRunner.OfRemoteStorage.class, 1, "io.tidemark.replication.log.LogRetention",
                    "baseOffset() <= copiedUpTo", "baseOffset() <= offsets.highWatermark()"),
            new Mutation("a leader does not read what its predecessor has stored",
                    SeedRunner.OfRemoteStorage.class, 1, TIER + "LeaderTier",
                    "found.commonWith(epochs, epochStartOffset, endOffset)", "RemoteLog.EMPTY"));

    static final List<Mutation> ALL = Stream
            .of(OF_REPLICATION, OF_OVERLOAD, OF_WRITES, OF_TRANSACTIONS, OF_GROUPS, OF_SHARES,
                    OF_REMOTE_STORAGE,
                    MirrorMutations.ALL, SchedulerMutations.ALL)
            .flatMap(List::stream).toList();

    private ClusterMutations() {}

    public static Mutation named(String claim) {
        return ALL.stream().filter(each -> each.claim().equals(claim)).findFirst().orElseThrow();
    }
}
