package io.tidemark.broker.group.assignor;

import io.tidemark.broker.group.assignor.Subscriptions.Subscriber;
import io.tidemark.broker.group.state.PartitionSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/**
 * Gives each member a range of each topic's partitions. Topics with the same number of partitions and the same
 * subscribers are distributed in the same way, so that records with equal keys reach the same member.
 */
public final class RangeAssignor implements Assignor {
    @Override
    public String name() {
        return "range";
    }

    @Override
    public Map<String, PartitionSet> assign(Subscriptions subscriptions) {
        List<String> ordered = ordered(subscriptions);
        Map<String, Map<Uuid, List<Integer>>> shares = new HashMap<>();
        subscriptions.topics().forEach((topicId, partitions) -> {
            List<String> subscribers = ordered.stream()
                    .filter(member -> subscriber(subscriptions, member).topicIds().contains(topicId))
                    .toList();
            int next = 0;
            for (int i = 0; i < subscribers.size(); i++) {
                int left = partitions.count() - next;
                int share = (left + subscribers.size() - i - 1) / (subscribers.size() - i);
                shares.computeIfAbsent(subscribers.get(i), _ -> new HashMap<>()).put(topicId,
                        IntStream.range(next, next + share).boxed().toList());
                next += share;
            }
        });
        Map<String, PartitionSet> assigned = new HashMap<>();
        ordered.forEach(member -> assigned.put(member,
                PartitionSet.of(shares.getOrDefault(member, Map.of()))));
        return assigned;
    }

    private static Subscriber subscriber(Subscriptions subscriptions, String member) {
        return Objects.requireNonNull(subscriptions.members().get(member));
    }

    /** Orders members by their instance ids, or else by their member ids. */
    private static List<String> ordered(Subscriptions subscriptions) {
        List<String> ordered = new ArrayList<>(subscriptions.members().keySet());
        ordered.sort(Comparator
                .comparing((String member) -> Objects
                        .requireNonNullElse(subscriber(subscriptions, member).instanceId(), member))
                .thenComparing(Comparator.naturalOrder()));
        return ordered;
    }
}
