package io.tidemark.broker.group.state;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Partitions of any topics, in the order of topic ids and numbers. Immutable; takes four bytes for each partition. */
public final class PartitionSet {
    public static final PartitionSet EMPTY = new PartitionSet(Collections.emptySortedMap());

    private static final int[] NONE = {};

    /** Called with a partition. */
    @FunctionalInterface
    public interface Visitor {
        void visit(Uuid topicId, int partition);
    }

    /** The numbers of each topic, sorted and distinct; no array is empty. */
    private final SortedMap<Uuid, int[]> topics;

    private PartitionSet(SortedMap<Uuid, int[]> topics) {
        this.topics = topics;
    }

    /** Returns the partitions with these numbers, in any order. */
    public static PartitionSet of(Map<Uuid, ? extends Collection<Integer>> numbers) {
        SortedMap<Uuid, int[]> topics = new TreeMap<>();
        numbers.forEach((topicId, all) -> {
            if (!all.isEmpty())
                topics.put(topicId, all.stream().mapToInt(Integer::intValue).sorted().distinct().toArray());
        });
        return of(topics);
    }

    private static PartitionSet of(SortedMap<Uuid, int[]> topics) {
        return topics.isEmpty() ? EMPTY : new PartitionSet(topics);
    }

    public boolean isEmpty() {
        return topics.isEmpty();
    }

    public int size() {
        return topics.values().stream().mapToInt(numbers -> numbers.length).sum();
    }

    /** The ids of the topics. */
    public Set<Uuid> topicIds() {
        return Collections.unmodifiableSet(topics.keySet());
    }

    /** The numbers of a topic's partitions, sorted. */
    public List<Integer> numbers(Uuid topicId) {
        return Arrays.stream(ofTopic(topicId)).boxed().toList();
    }

    private int[] ofTopic(Uuid topicId) {
        return topics.getOrDefault(topicId, NONE);
    }

    public boolean contains(Uuid topicId, int partition) {
        return Arrays.binarySearch(ofTopic(topicId), partition) >= 0;
    }

    public boolean containsAll(PartitionSet others) {
        return others.minus(this).isEmpty();
    }

    public void forEach(Visitor visitor) {
        topics.forEach((topicId, numbers) -> {
            for (int number : numbers)
                visitor.visit(topicId, number);
        });
    }

    /** Returns the partitions that are in both sets. */
    public PartitionSet and(PartitionSet others) {
        return filtered((topicId, number) -> others.contains(topicId, number));
    }

    /** Returns the partitions that are not in the other set. */
    public PartitionSet minus(PartitionSet others) {
        return others.isEmpty() ? this : filtered((topicId, number) -> !others.contains(topicId, number));
    }

    /** Returns the partitions of some topics. */
    public PartitionSet ofTopics(Collection<Uuid> topicIds) {
        SortedMap<Uuid, int[]> left = new TreeMap<>(topics);
        left.keySet().retainAll(topicIds);
        return of(left);
    }

    /** Returns the partitions without those of some topics. */
    public PartitionSet without(Collection<Uuid> topicIds) {
        SortedMap<Uuid, int[]> left = new TreeMap<>(topics);
        left.keySet().removeAll(topicIds);
        return of(left);
    }

    PartitionSet filtered(BiFunction<Uuid, Integer, Boolean> filter) {
        SortedMap<Uuid, int[]> left = new TreeMap<>();
        topics.forEach((topicId, numbers) -> {
            IntPredicate isLeft = number -> filter.apply(topicId, number);
            int[] kept = Arrays.stream(numbers).filter(isLeft).toArray();
            if (kept.length > 0)
                left.put(topicId, kept.length == numbers.length ? numbers : kept);
        });
        return of(left);
    }

    /** Returns the partitions that are in either set. */
    public PartitionSet plus(PartitionSet others) {
        if (isEmpty() || others.isEmpty())
            return isEmpty() ? others : this;
        SortedMap<Uuid, int[]> all = new TreeMap<>(topics);
        others.topics.forEach((topicId, more) -> all.merge(topicId, more, (one, other) -> IntStream
                .concat(Arrays.stream(one), Arrays.stream(other)).sorted().distinct().toArray()));
        return of(all);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PartitionSet that && topics.keySet().equals(that.topics.keySet())
                && topics.entrySet().stream()
                        .allMatch(each -> Arrays.equals(each.getValue(), that.ofTopic(each.getKey())));
    }

    @Override
    public int hashCode() {
        int hash = 0;
        for (Map.Entry<Uuid, int[]> each : topics.entrySet())
            hash = 31 * hash + each.getKey().hashCode() + Arrays.hashCode(each.getValue());
        return hash;
    }

    @Override
    public String toString() {
        List<String> texts = new ArrayList<>();
        topics.forEach((topicId, numbers) -> texts.add(topicId + "=" + Arrays.toString(numbers)));
        return String.join(", ", texts);
    }
}
