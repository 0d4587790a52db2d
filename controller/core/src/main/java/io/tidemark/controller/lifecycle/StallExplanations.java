package io.tidemark.controller.lifecycle;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.status.StallVerdict;
import io.tidemark.common.status.StallVerdict.Reason;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.call.FailoverDelays;
import io.tidemark.controller.call.StalledDirectory;
import io.tidemark.controller.call.StalledTopic;
import io.tidemark.controller.decision.partition.StallRules;
import io.tidemark.controller.decision.partition.StalledBrokerSweep.Successors;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Describes what {@link StalledBrokers} decides, for {@code tidemark explain}. No decision depends on it. Owned by the
 * controller's shard; one entry for each stalled broker.
 */
final class StallExplanations {
    private final QuorumController controller;
    private final SessionTimes times;

    /** Kept until the broker's next heartbeat, since a stuck shard means a look at all partitions. */
    private final Map<Integer, List<StallVerdict>> judged = new HashMap<>();

    /** Kept until the broker reports no stall. */
    private final Map<Integer, StallVerdicts> moved = new HashMap<>();

    StallExplanations(QuorumController controller, SessionTimes times) {
        this.controller = controller;
        this.times = times;
    }

    void onHeartbeat(int brokerId, ReportedCondition condition) {
        judged.remove(brokerId);
        if (!condition.isStalled())
            moved.remove(brokerId);
    }

    void onMoved(int brokerId, ReportedCondition stalled, List<TopicPartition> partitions) {
        judged.remove(brokerId);
        StallVerdicts verdicts = moved.computeIfAbsent(brokerId, _ -> new StallVerdicts());
        Map<TopicPartition, Long> onDisks = stallsOfDisks(stalled);
        for (TopicPartition each : partitions)
            verdicts.add(describe(brokerId, stalled, each, onDisks).setReason(Reason.MOVED).build(),
                    each.partition());
    }

    Stream<StallVerdict> ofMoved() {
        moved.keySet().removeIf(id -> controller.newest().brokers().broker(id) == null);
        return moved.values().stream().flatMap(each -> each.toList().stream());
    }

    /** @param comparison returns the successors by the length of a stall; null for one that is still tolerated */
    List<StallVerdict> ofLeaders(int brokerId, ReportedCondition stalled,
            Function<FailoverDelays, LongFunction<@Nullable Successors>> comparison) {
        return judged.computeIfAbsent(brokerId, _ -> {
            FailoverDelays delays = times.delaysIn(controller.newest());
            return judge(brokerId, stalled, delays, comparison.apply(delays));
        });
    }

    private List<StallVerdict> judge(int brokerId, ReportedCondition stalled, FailoverDelays delays,
            LongFunction<@Nullable Successors> after) {
        ClusterImage image = controller.newest();
        StallRules rules = new StallRules(brokerId, image, controller.context(), delays);
        Map<TopicPartition, Long> onDisks = stallsOfDisks(stalled);
        Map<Long, Optional<Successors>> byLength = new HashMap<>();
        StallVerdicts verdicts = new StallVerdicts();
        for (TopicImage topic : image.topics().all()) {
            for (int index = 0; index < topic.partitions().size(); index++) {
                PartitionImage partition = topic.partitions().get(index);
                if (partition.leader() != brokerId)
                    continue;
                StallVerdict.Builder verdict = describe(brokerId, stalled,
                        new TopicPartition(topic.name(), index), onDisks);
                if (verdict.getStalledMs() == 0)
                    continue;
                Reason reason = byLength
                        .computeIfAbsent(verdict.getStalledMs(), ms -> Optional.ofNullable(after.apply(ms)))
                        .map(successors -> rules.judge(successors, topic, partition))
                        .orElse(Reason.TOLERATED);
                verdicts.add(verdict.setReason(reason).setUntilMs(untilMs(reason, delays, topic)).build(),
                        index);
            }
        }
        return verdicts.toList();
    }

    private long untilMs(Reason reason, FailoverDelays delays, TopicImage topic) {
        if (reason == Reason.TOLERATED)
            return times.toleratedStallMs();
        if (reason == Reason.DELAYED)
            return times.toleratedStallMs() + delays.ofTopic(topic.name());
        return reason == Reason.TOO_FEW_REPLICAS ? StalledBrokers.LASTING_MS : 0;
    }

    /** A disk that hangs can block a shard too, and is then named as the cause. */
    private static StallVerdict.Builder describe(int brokerId, ReportedCondition stalled,
            TopicPartition partition, Map<TopicPartition, Long> onDisks) {
        return StallVerdict.newBuilder().setBrokerId(brokerId).setTopic(partition.topic())
                .setStuckShard(!onDisks.containsKey(partition))
                .setStalledMs(Math.max(stalled.report().getStuckMs(), onDisks.getOrDefault(partition, 0L)));
    }

    private static Map<TopicPartition, Long> stallsOfDisks(ReportedCondition stalled) {
        Map<TopicPartition, Long> stalledMs = new HashMap<>();
        for (StalledDirectory directory : stalled.directories()) {
            for (StalledTopic topic : directory.getTopicsList())
                topic.getPartitionsList().forEach(each -> stalledMs
                        .merge(new TopicPartition(topic.getName(), each), directory.getStalledMs(),
                                Math::max));
        }
        return stalledMs;
    }

    void forget() {
        judged.clear();
        moved.clear();
    }
}
