package io.tidemark.controller.lifecycle;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.status.StallVerdict;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.call.FailoverDelays;
import io.tidemark.controller.call.StallReport;
import io.tidemark.controller.call.StalledDirectory;
import io.tidemark.controller.call.StalledTopic;
import io.tidemark.controller.decision.partition.StalledBrokerSweep;
import io.tidemark.controller.decision.partition.StalledBrokerSweep.Successors;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares a broker that reports a stall with the others, and moves its leaders where that helps. Each of its directories
 * is judged by itself. One whose shard is stuck is also fenced, once no partition needs it. Owned by the controller's
 * shard; one entry for each broker.
 */
final class StalledBrokers {
    /** After this time a partition gets a better leader even if it is left with fewer than min.insync.replicas. */
    static final long LASTING_MS = 9_000;

    private static final Logger LOG = LoggerFactory.getLogger(StalledBrokers.class);

    private record ComparedDirectory(List<StalledTopic> topics, Successors successors) {}

    /**
     * The inputs of a sweep, which is not repeated until they change.
     *
     * @param ofStuckShard applies to all partitions outside the directories; null unless a shard has been stuck for too long
     * @param staysUnfenced whether an earlier sweep of this stall has not led to a fencing
     */
    private record Comparison(List<ComparedDirectory> directories, @Nullable Successors ofStuckShard,
            boolean staysUnfenced, long metadataOffset) {
        boolean hasBetterBroker() {
            return Stream.concat(directories.stream().map(ComparedDirectory::successors),
                    Stream.ofNullable(ofStuckShard)).anyMatch(each -> !each.better().isEmpty());
        }

        Function<TopicPartition, @Nullable Successors> byPartition() {
            Map<TopicPartition, Successors> named = new HashMap<>();
            for (ComparedDirectory directory : directories) {
                for (StalledTopic topic : directory.topics)
                    topic.getPartitionsList().forEach(
                            each -> named.put(new TopicPartition(topic.getName(), each),
                                    directory.successors));
            }
            return partition -> named.getOrDefault(partition, ofStuckShard);
        }
    }

    private final Clock clock;
    private final QuorumController controller;
    private final BrokerSweeps sweeps;
    private final Fencing fencing;
    private final SessionTimes times;
    private final BrokerReturns returns;
    private final Map<Integer, ReportedCondition> conditions = new HashMap<>();

    /** Those with a stuck shard or a stalled partition, so that a heartbeat does not have to look at all conditions. */
    private final Set<Integer> hindered = new HashSet<>();
    private final Map<Integer, Comparison> swept = new HashMap<>();
    private final StallExplanations explanations;

    StalledBrokers(Clock clock, QuorumController controller, BrokerSweeps sweeps, Fencing fencing,
            SessionTimes times, BrokerReturns returns) {
        this.clock = clock;
        this.controller = controller;
        this.sweeps = sweeps;
        this.fencing = fencing;
        this.times = times;
        this.returns = returns;
        explanations = new StallExplanations(controller, times);
    }

    void onHeartbeat(BrokerImage broker, StallReport report) {
        ReportedCondition condition = new ReportedCondition(report, clock.monotonicMs());
        conditions.put(broker.id(), condition);
        if (condition.report().getStuckMs() > 0 || condition.report().getTopicsCount() > 0)
            hindered.add(broker.id());
        else
            hindered.remove(broker.id());
        returns.onHeartbeat(broker, condition.isStalled());
        explanations.onHeartbeat(broker.id(), condition);
        if (!needsSuccessors(broker.id()))
            swept.remove(broker.id());
        else if (sweeps.kind(broker.id()) == null)
            moveLeaders(broker, condition);
    }

    /** Returns whether the brokers are to probe their disks, since one of them may have to be replaced. */
    boolean wantsProbes() {
        return hindered.stream().anyMatch(this::isUnfenced);
    }

    /** Returns the brokers that have been stalled for too long while others were doing better. */
    Set<Integer> outperformed() {
        return swept.keySet();
    }

    boolean isStuck(int brokerId) {
        ReportedCondition condition = conditions.get(brokerId);
        return condition != null && condition.report().getStuckMs() > 0;
    }

    boolean isStalled(int brokerId) {
        ReportedCondition condition = conditions.get(brokerId);
        return condition != null && condition.isStalled();
    }

    /** Returns why the leaders on stalled brokers stay or move. A report from before a silence is not judged. */
    List<StallVerdict> verdicts() {
        Stream<StallVerdict> current = conditions.entrySet().stream()
                .filter(each -> needsSuccessors(each.getKey())
                        && clock.monotonicMs() - each.getValue().atMs() <= times.sessionMs()
                                + times.extraMs())
                .flatMap(each -> explanations.ofLeaders(each.getKey(), each.getValue(),
                        delays -> successors(each.getValue(), delays.all())).stream());
        return Stream.concat(current, explanations.ofMoved()).limit(StallVerdicts.MAX_VERDICTS).toList();
    }

    private boolean needsSuccessors(int brokerId) {
        return hindered.contains(brokerId) && isUnfenced(brokerId);
    }

    private boolean isUnfenced(int brokerId) {
        BrokerImage broker = controller.newest().brokers().broker(brokerId);
        return broker != null && !broker.isFenced();
    }

    private Set<Integer> brokers(Predicate<ReportedCondition> which) {
        return conditions.entrySet().stream()
                .filter(each -> which.test(each.getValue()) && isUnfenced(each.getKey()))
                .map(Map.Entry::getKey).collect(Collectors.toSet());
    }

    private void moveLeaders(BrokerImage broker, ReportedCondition stalled) {
        FailoverDelays delays = times.delaysIn(controller.newest());
        Comparison comparison = compare(broker.id(), stalled, delays.all());
        if (!comparison.hasBetterBroker() || comparison.equals(swept.put(broker.id(), comparison)))
            return;
        StalledBrokerSweep sweep = new StalledBrokerSweep(broker.id(), broker.epoch(),
                comparison.byPartition(),
                delays, comparison.staysUnfenced());
        sweeps.begin(BrokerSweeps.Kind.RELIEVE, broker.id(), sweep, () -> {}, outcome -> {
            if (outcome instanceof Outcome.Answered<?>)
                onSwept(broker, stalled, comparison, sweep);
            else
                swept.remove(broker.id());
        });
    }

    private Comparison compare(int brokerId, ReportedCondition stalled, NavigableSet<Integer> delaysMs) {
        LongFunction<@Nullable Successors> after = successors(stalled, delaysMs);
        long stuckMs = stalled.report().getStuckMs();
        List<ComparedDirectory> directories = new ArrayList<>();
        for (StalledDirectory each : stalled.directories()) {
            Successors successors = after.apply(Math.max(stuckMs, each.getStalledMs()));
            if (successors != null)
                directories.add(new ComparedDirectory(each.getTopicsList(), successors));
        }
        return new Comparison(directories, after.apply(stuckMs), swept.containsKey(brokerId),
                controller.newest().endOffset());
    }

    /** Returns the successors by the length of a stall; null for one that is still tolerated. */
    private LongFunction<@Nullable Successors> successors(ReportedCondition stalled,
            NavigableSet<Integer> delaysMs) {
        long toleratedMs = times.toleratedStallMs();
        return stalledMs -> {
            Integer expiredDelayMs = delaysMs
                    .floor(Math.clamp(stalledMs - toleratedMs, -1, Integer.MAX_VALUE));
            return expiredDelayMs == null ? null
                    : new Successors(brokers(each -> each.hasWorkedDuring(stalledMs, stalled.atMs())),
                            brokers(each -> each.isBetterThan(stalledMs, stalled.atMs())),
                            stalledMs >= LASTING_MS, expiredDelayMs);
        };
    }

    private void onSwept(BrokerImage broker, ReportedCondition stalled, Comparison comparison,
            StalledBrokerSweep sweep) {
        if (sweep.moved() > 0) {
            returns.onReplaced(broker.id());
            if (isStalled(broker.id()))
                explanations.onMoved(broker.id(), stalled, sweep.movedPartitions());
            LOG.warn(
                    "Moved {} leaders away from broker {}, which has been stalled for {} ms while other brokers work",
                    sweep.moved(), broker.id(),
                    Math.max(stalled.report().getStuckMs(), stalled.report().getDiskStalledMs()));
        }
        if (comparison.ofStuckShard() != null && isStuck(broker.id()) && !sweep.isStillNeeded())
            fencing.fence(broker.id(), broker.epoch(), "one of its shards is stuck");
    }

    /** Clears the state when this node is no longer active. */
    void forget() {
        conditions.clear();
        hindered.clear();
        swept.clear();
        explanations.forget();
        returns.forget();
    }
}
