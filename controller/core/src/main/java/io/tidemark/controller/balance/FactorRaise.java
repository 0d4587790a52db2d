package io.tidemark.controller.balance;

import io.tidemark.common.balance.BalancePlan;
import io.tidemark.common.balance.BalancePlanner;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Raises the default replication factor of topics that were created in a smaller cluster: the internal topics, and the
 * partitions that {@linkplain PartitionImage#awaitsReplicas await replicas}. A raise becomes pending when the running
 * brokers change, so it does not undo the work of an operator who is about to remove a broker.
 */
final class FactorRaise {
    private List<Integer> running = List.of();
    private boolean isPending;
    private long dueNanos;

    /** Returns whether partitions lack replicas, unless brokers set their factors. */
    static boolean hasWork(Observation now) {
        return Factors.of(now, now.settings().raisable()).areMissed(now.image().topics());
    }

    void observe(Observation now) {
        if (!running.equals(now.running())) {
            running = now.running();
            isPending = true;
            dueNanos = now.nowNanos();
        }
        isPending = isPending && hasWork(now);
    }

    boolean isPending() {
        return isPending;
    }

    boolean isDue(Observation now) {
        return isPending && now.nowNanos() - dueNanos >= 0;
    }

    /** Plans the raise from current reports of all running brokers. What it leaves out is due again an interval later. */
    BalancePlan plan(Observation now) {
        List<String> internal = new ArrayList<>(now.settings().raisable());
        for (int each : running)
            internal.retainAll(
                    Objects.requireNonNull(now.loads().get(each)).report().getDefaultFactorTopicsList());
        Factors factors = Factors.of(now, internal);
        TopicsImage topics = now.image().topics();
        isPending = factors.areMissed(topics);
        dueNanos = now.nowNanos() + now.settings().intervalNanos();
        return BalancePlanner.raise(PlannerInput.of(now),
                each -> factors.wanted(Objects.requireNonNull(topics.topic(each.topic())), each.number()));
    }

    /** The least numbers of replicas for some internal topics, and for the partitions that await replicas. */
    private record Factors(List<String> internalTopics, int internal, int awaited) {
        static Factors of(Observation now, List<String> internalTopics) {
            int possible = InternalTopics.defaultFactor((int) now.running().stream()
                    .filter(each -> now.takesReplicas(each) && !now.settings().drained().contains(each))
                    .count());
            return new Factors(internalTopics, possible, Math.min(possible, now.settings().defaultFactor()));
        }

        int wanted(TopicImage topic, int partition) {
            if (topic.partitions().get(partition).awaitsReplicas())
                return awaited;
            return internalTopics.contains(topic.name()) ? internal : 1;
        }

        /** Walks all topics only in a cluster that has begun small, and has grown since. */
        boolean areMissed(TopicsImage topics) {
            Stream<TopicImage> candidates = awaited > 1 && topics.counts().awaitingReplicas() > 0
                    ? topics.all().stream()
                    : internalTopics.stream().map(topics::topic).filter(Objects::nonNull);
            return candidates.anyMatch(topic -> IntStream.range(0, topic.partitions().size())
                    .anyMatch(each -> topic.partitions().get(each).replicas().size() < wanted(topic, each)));
        }
    }
}
