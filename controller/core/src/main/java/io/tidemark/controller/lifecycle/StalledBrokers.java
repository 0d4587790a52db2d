package io.tidemark.controller.lifecycle;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Outcome;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.call.StallReport;
import io.tidemark.controller.call.StalledTopic;
import io.tidemark.controller.decision.partition.StalledBrokerSweep;
import io.tidemark.controller.decision.partition.StalledBrokerSweep.Successors;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares a broker that reports a stall with the others, and moves its leaders where that helps. One whose shard is stuck is
 * also fenced, once no partition needs it. Owned by the controller's shard; one entry for each broker.
 */
final class StalledBrokers {
    /** After this time a partition gets a better leader even if it is left with fewer than min.insync.replicas. */
    static final long LASTING_MS = BrokerPatience.MAX_SESSION_MS;

    private static final Logger LOG = LoggerFactory.getLogger(StalledBrokers.class);

    /**
     * The inputs of a sweep, which is not repeated until they change.
     *
     * @param staysUnfenced whether an earlier sweep of this stall has not led to a fencing
     */
    private record Comparison(Successors successors, boolean isStuck, List<StalledTopic> topics,
            boolean staysUnfenced, boolean keepsAsyncTopics, long metadataOffset) {
        Predicate<TopicPartition> stalledPartitions() {
            Set<TopicPartition> named = new HashSet<>();
            for (StalledTopic topic : topics)
                topic.getPartitionsList()
                        .forEach(each -> named.add(new TopicPartition(topic.getName(), each)));
            return partition -> isStuck || named.contains(partition);
        }
    }

    private final Clock clock;
    private final QuorumController controller;
    private final BrokerSweeps sweeps;
    private final Fencing fencing;
    private final BrokerPatience patience;
    private final Map<Integer, ReportedCondition> conditions = new HashMap<>();
    private final Map<Integer, Comparison> swept = new HashMap<>();

    StalledBrokers(Clock clock, QuorumController controller, BrokerSweeps sweeps, Fencing fencing,
            BrokerPatience patience) {
        this.clock = clock;
        this.controller = controller;
        this.sweeps = sweeps;
        this.fencing = fencing;
        this.patience = patience;
    }

    /** @param gapMs the time since the last heartbeat of the same session, or 0 */
    void onHeartbeat(BrokerImage broker, @Nullable StallReport report, long gapMs) {
        ReportedCondition condition = ReportedCondition.of(report, clock.monotonicMs());
        conditions.put(broker.id(), condition);
        patience.onHeartbeat(broker, gapMs, condition.isStalled());
        if (!needsSuccessors(broker.id(), condition))
            swept.remove(broker.id());
        else if (condition.stalledMs() >= patience.toleratedStallMs(broker.id())
                && sweeps.kind(broker.id()) == null)
            compare(broker, condition);
    }

    /** Returns whether the brokers are to probe their disks, since one of them may have to be replaced. */
    boolean wantsProbes() {
        return conditions.entrySet().stream()
                .anyMatch(each -> needsSuccessors(each.getKey(), each.getValue()));
    }

    /** Returns the brokers that have been stalled for too long while others were doing better. */
    Set<Integer> outperformed() {
        return swept.keySet();
    }

    /** Returns the brokers whose async topics would lose many records at a change of leader. */
    Set<Integer> withAsyncBacklog() {
        return brokers(each -> each.report().getHasAsyncBacklog());
    }

    boolean isStuck(int brokerId) {
        ReportedCondition condition = conditions.get(brokerId);
        return condition != null && condition.report().getStuckMs() > 0;
    }

    boolean isStalled(int brokerId) {
        ReportedCondition condition = conditions.get(brokerId);
        return condition != null && condition.isStalled();
    }

    private boolean needsSuccessors(int brokerId, ReportedCondition condition) {
        return (condition.report().getStuckMs() > 0 || condition.report().getTopicsCount() > 0)
                && isUnfenced(brokerId);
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

    private void compare(BrokerImage broker, ReportedCondition stalled) {
        Successors successors = new Successors(brokers(each -> each.hasWorkedDuring(stalled)),
                brokers(each -> each.isBetterThan(stalled)), stalled.stalledMs() >= LASTING_MS);
        Comparison comparison = new Comparison(successors,
                stalled.report().getStuckMs() >= patience.toleratedStallMs(broker.id()),
                stalled.report().getTopicsList(), swept.containsKey(broker.id()),
                patience.keepsAsyncTopics(stalled.stalledMs()),
                controller.newest().endOffset());
        if (successors.better().isEmpty() || comparison.equals(swept.put(broker.id(), comparison)))
            return;
        StalledBrokerSweep sweep = new StalledBrokerSweep(broker.id(), broker.epoch(),
                comparison.stalledPartitions(), successors, comparison.staysUnfenced(),
                comparison.keepsAsyncTopics());
        sweeps.begin(BrokerSweeps.Kind.RELIEVE, broker.id(), sweep, () -> {}, outcome -> {
            if (outcome instanceof Outcome.Answered<?>)
                onSwept(broker, stalled, comparison, sweep);
            else
                swept.remove(broker.id());
        });
    }

    private void onSwept(BrokerImage broker, ReportedCondition stalled, Comparison comparison,
            StalledBrokerSweep sweep) {
        if (sweep.moved() > 0) {
            patience.onReplaced(broker.id());
            LOG.warn(
                    "Moved {} leaders away from broker {}, which has been stalled for {} ms while brokers {} work",
                    sweep.moved(), broker.id(), stalled.stalledMs(), comparison.successors().working());
        }
        if (comparison.isStuck() && isStuck(broker.id()) && !sweep.isStillNeeded())
            fencing.fence(broker.id(), broker.epoch(), "one of its shards is stuck", _ -> {});
    }

    /** Clears the state when this node is no longer active. */
    void forget() {
        conditions.clear();
        swept.clear();
        patience.forget();
    }
}
