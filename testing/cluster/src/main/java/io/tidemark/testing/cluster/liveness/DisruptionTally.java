package io.tidemark.testing.cluster.liveness;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Follows the changes in one metadata log, in their order, and counts the disruptions. Used by one thread. */
final class DisruptionTally {
    /** Identifies a partition. */
    record Key(Uuid topic, int partition) {}

    /** The fields of a partition that a record sets; the others are null. A negative leader is none. */
    record Fields(@Nullable List<Integer> replicas, @Nullable List<Integer> isr, @Nullable Integer leader) {}

    private record State(List<Integer> replicas, List<Integer> isr, int leader) {}

    /** A partition whose creation is no longer in the log. */
    private static final State UNKNOWN = new State(List.of(), List.of(), -1);

    private final Predicate<Uuid> isCounted;
    private final Map<Key, State> partitions = new HashMap<>();

    /** The partitions whose replicas have changed since their last election. */
    private final Set<Key> reassigned = new HashSet<>();
    private final Set<Integer> fenced = new HashSet<>();
    private final Set<Integer> terms = new HashSet<>();
    private int isrExits;
    private int fencings;
    private int elections;

    /** @param isCounted selects the topics whose ISR exits and elections count */
    DisruptionTally(Predicate<Uuid> isCounted) {
        this.isCounted = isCounted;
    }

    void created(Key key, List<Integer> replicas, List<Integer> isr, int leader) {
        partitions.put(key, new State(replicas, isr, leader));
    }

    void changed(Key key, Fields fields) {
        if (!isCounted.test(key.topic()))
            return;
        State before = partitions.getOrDefault(key, UNKNOWN);
        State after = new State(Objects.requireNonNullElse(fields.replicas(), before.replicas()),
                Objects.requireNonNullElse(fields.isr(), before.isr()),
                Objects.requireNonNullElse(fields.leader(), before.leader()));
        partitions.put(key, after);
        for (int replica : before.isr()) {
            if (!after.isr().contains(replica) && after.replicas().contains(replica))
                isrExits++;
        }
        if (!before.replicas().isEmpty() && !after.replicas().equals(before.replicas()))
            reassigned.add(key);
        if (after.leader() >= 0 && after.leader() != before.leader()
                && !(reassigned.remove(key) && isRequested(before.leader(), after)))
            elections++;
    }

    /** Whether a reassignment explains a new leader: it has removed the former one, or prefers the new one to it. */
    private static boolean isRequested(int formerLeader, State after) {
        return formerLeader >= 0 && (!after.replicas().contains(formerLeader)
                || (after.leader() == after.replicas().getFirst() && after.isr().contains(formerLeader)));
    }

    void setFenced(int broker, boolean isFenced) {
        if (!isFenced)
            fenced.remove(broker);
        else if (fenced.add(broker))
            fencings++;
    }

    /** Notes the term of an entry. Each leader of the quorum writes at least one. */
    void term(int term) {
        terms.add(term);
    }

    Disruptions total(boolean isComplete) {
        return new Disruptions(isrExits, fencings, elections, Math.max(0, terms.size() - 1), isComplete);
    }
}
