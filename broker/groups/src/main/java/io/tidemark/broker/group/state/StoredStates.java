package io.tidemark.broker.group.state;

import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;

/**
 * The partitions whose states are stored for a share group by the share coordinators, or may be. Immutable.
 *
 * @param initializing the partitions whose states are being initialized; an attempt may have failed
 * @param initialized the partitions that members may have
 * @param deleting the topics whose states are being deleted; an attempt may have failed
 * @param names of all these topics
 */
public record StoredStates(PartitionSet initializing, PartitionSet initialized, Set<Uuid> deleting,
        Map<Uuid, String> names) {
    public static final StoredStates NONE = new StoredStates(PartitionSet.EMPTY, PartitionSet.EMPTY, Set.of(),
            Map.of());

    /** Keeps only the names that are needed. */
    public StoredStates {
        deleting = Collections.unmodifiableSet(new TreeSet<>(deleting));
        Set<Uuid> topicIds = new HashSet<>(deleting);
        topicIds.addAll(initializing.topicIds());
        topicIds.addAll(initialized.topicIds());
        Map<Uuid, String> needed = new TreeMap<>(names);
        needed.keySet().retainAll(topicIds);
        names = Collections.unmodifiableMap(needed);
    }

    /** All partitions that have a state, or may have one. */
    public PartitionSet all() {
        return initializing.plus(initialized);
    }

    /** Returns these states with some more that are being initialized, perhaps again. */
    public StoredStates initializing(PartitionSet more, Map<Uuid, String> theirNames) {
        Map<Uuid, String> all = new TreeMap<>(names);
        all.putAll(theirNames);
        return new StoredStates(initializing.plus(more), initialized, deleting, all);
    }

    /** Returns these states after some have been initialized. */
    public StoredStates initialized(PartitionSet done) {
        return new StoredStates(initializing.minus(done), initialized.plus(done), deleting, names);
    }

    /** Returns these states when those of some topics are being deleted. */
    public StoredStates deleting(Set<Uuid> topicIds) {
        Set<Uuid> all = new TreeSet<>(deleting);
        all.addAll(topicIds);
        return new StoredStates(initializing.without(topicIds), initialized.without(topicIds), all, names);
    }

    /** Returns these states without those of some topics, which do not exist any more. */
    public StoredStates deleted(Set<Uuid> topicIds) {
        Set<Uuid> left = new TreeSet<>(deleting);
        left.removeAll(topicIds);
        return new StoredStates(initializing.without(topicIds), initialized.without(topicIds), left, names);
    }
}
