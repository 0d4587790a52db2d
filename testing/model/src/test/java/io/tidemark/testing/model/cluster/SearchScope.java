package io.tidemark.testing.model.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The bounds of one search.
 *
 * @param records how many are written, each at any time and to any broker that acts as the leader
 * @param faults what the first fault may be, what the second, and so on; each happens at any time and to any broker
 * @param targets the replicas that a reassignment may choose
 * @param responsesInFlight how many responses a follower may have yet to receive; with 0 a fetch is one transition
 * @param hasOldImages whether an image may take any time to reach a broker; otherwise it arrives at once
 */
public record SearchScope(int records, List<Set<Disturbance>> faults, List<Integer> replicas,
        List<List<Integer>> targets, Map<String, String> topicConfig, int acks, int responsesInFlight,
        boolean hasOldImages) {
    static final List<Integer> BROKERS = List.of(1, 2, 3);

    /** Returns a scope with three replicas, {@code min.insync.replicas=2} and {@code acks=all}. */
    public static SearchScope ofRecords(int records) {
        return new SearchScope(records, List.of(), BROKERS, List.of(), Map.of("min.insync.replicas", "2"), -1,
                0, true);
    }

    /** Adds a fault, which may be any of these. */
    public SearchScope then(Disturbance... kinds) {
        return new SearchScope(records, NextState.plus(faults, Set.of(kinds)), replicas, targets, topicConfig,
                acks,
                responsesInFlight, hasOldImages);
    }

    /** Adds two faults, each of which may be any of these. */
    public SearchScope thenTwoOf(Disturbance... kinds) {
        return then(kinds).then(kinds);
    }

    public SearchScope withMinInsync(int value) {
        return with("min.insync.replicas", "" + value);
    }

    public SearchScope with(String key, String value) {
        Map<String, String> config = new HashMap<>(topicConfig);
        config.put(key, value);
        return new SearchScope(records, faults, replicas, targets, config, acks, responsesInFlight,
                hasOldImages);
    }

    public SearchScope withAcks(int ofProducers) {
        return new SearchScope(records, faults, replicas, targets, topicConfig, ofProducers,
                responsesInFlight, hasOldImages);
    }

    public SearchScope withResponsesInFlight(int count) {
        return new SearchScope(records, faults, replicas, targets, topicConfig, acks, count, hasOldImages);
    }

    public SearchScope withReplicas(List<Integer> first, List<List<Integer>> later) {
        return new SearchScope(records, faults, first, later, topicConfig, acks, responsesInFlight,
                hasOldImages);
    }

    /** Leaves room for more records or faults. */
    public SearchScope withoutOldImages() {
        return new SearchScope(records, faults, replicas, targets, topicConfig, acks, responsesInFlight,
                false);
    }

    boolean flushesEveryRecord() {
        return "1".equals(topicConfig.get("flush.messages"));
    }
}
