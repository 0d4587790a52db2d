package io.tidemark.broker.sim.mutation;

import io.tidemark.broker.sim.mirror.MirrorSeedRunner;
import io.tidemark.sim.mutation.Mutation;
import java.util.List;

/** Bugs that the simulation of two clusters must detect. */
final class MirrorMutations {
    private static final String COPY = "io.tidemark.broker.mirror.copy.";
    private static final String PARTITION = "io.tidemark.replication.partition.";

    static final List<Mutation> ALL = List.of(
            of("continues without comparing the logs", 19, COPY + "CopySession",
                    "hasRecords() ? Step.FIND_EPOCH_END : Step.COPY", "Step.COPY"),
            of("ignores the source's topic id", 15, COPY + "SourceLocator",
                    "differ(topic.topicId(), copy.assignment().sourceTopicId())", "false"),
            of("discards an overtaken copy without an operator", 2, COPY + "PartitionCopy",
                    "isUntouched() || assignment.followsDeletes()", "true"),
            of("reports the lag of records that are not committed", 4, COPY + "CopyLag",
                    "newest.offset() - leader.log().highWatermark()",
                    "newest.offset() - leader.log().nextOffset()"),
            of("begins at an offset inside a batch", 68, COPY + "CopySession",
                    "Math.min(sourceStart, batches.first().baseOffset())", "sourceStart"),
            of("passes a gap without reporting it", 92, COPY + "PartitionCopy",
                    "batches.hasGapsFrom(log.nextOffset())", "false"),
            of("stays in its source's era", 10, COPY + "PartitionCopy",
                    "Era.of(sourceEpoch) < Era.of(", "Era.of(sourceEpoch) <= Era.of("),
            new Mutation("a mirror acknowledges a marker that it has not written",
                    MirrorSeedRunner.OfStaleLeader.class, 0, PARTITION + "LeaderAppends",
                    "endsTransactions() ? ProduceResult.failed(Errors.NOT_LEADER_OR_FOLLOWER)",
                    "endsTransactions() ? new ProduceResult(Errors.NONE, null, -1, -1, -1, -1)"),
            of("is promoted with open transactions", 0, PARTITION + "MirrorTransitions",
                    "if (producer.hasOpenTransaction())", "if (false)"),
            of("keeps the source's producers after its promotion", 0,
                    "io.tidemark.replication.producer.ProducerStates",
                    "openTransactionCount() == 0 ? null : states.inEra(nextEra)", "states"));

    private MirrorMutations() {}

    private static Mutation of(String claim, int knownSeed, String type, String from, String to) {
        return new Mutation("a mirror " + claim, MirrorSeedRunner.class, knownSeed, type, from, to);
    }
}
