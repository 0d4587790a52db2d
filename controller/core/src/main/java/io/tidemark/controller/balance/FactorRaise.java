package io.tidemark.controller.balance;

import io.tidemark.common.balance.BalancePlan;
import io.tidemark.common.balance.BalancePlanner;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Raises the default replication factor of internal topics that were created in a smaller cluster. A raise becomes
 * pending when the running brokers change, so it does not undo the work of an operator who is about to remove a broker.
 */
final class FactorRaise {
    private List<Integer> running = List.of();
    private boolean isPending;
    private long dueNanos;

    /** Returns the topics that lack replicas, unless brokers set their factors. */
    static List<String> candidates(Observation now) {
        int factor = factor(now);
        return now.settings().raisable().stream()
                .filter(each -> hasFewer(now.image().topics().topic(each), factor)).toList();
    }

    private static int factor(Observation now) {
        return InternalTopics.defaultFactor((int) now.running().stream()
                .filter(each -> now.takesReplicas(each) && !now.settings().drained().contains(each)).count());
    }

    private static boolean hasFewer(@Nullable TopicImage topic, int factor) {
        return topic != null && IntStream.range(0, topic.partitions().size())
                .anyMatch(each -> topic.partitions().get(each).replicas().size() < factor);
    }

    void observe(Observation now) {
        if (!running.equals(now.running())) {
            running = now.running();
            isPending = true;
            dueNanos = now.nowNanos();
        }
        isPending = isPending && !candidates(now).isEmpty();
    }

    boolean isPending() {
        return isPending;
    }

    boolean isDue(Observation now) {
        return isPending && now.nowNanos() - dueNanos >= 0;
    }

    /** Plans the raise from current reports of all running brokers. What it leaves out is due again an interval later. */
    BalancePlan plan(Observation now) {
        Set<String> topics = new HashSet<>(candidates(now));
        for (int each : running)
            topics.retainAll(
                    Objects.requireNonNull(now.loads().get(each)).report().getDefaultFactorTopicsList());
        isPending = !topics.isEmpty();
        dueNanos = now.nowNanos() + now.settings().intervalNanos();
        return BalancePlanner.raise(PlannerInput.of(now), topics, factor(now));
    }
}
