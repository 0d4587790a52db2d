package io.tidemark.testing.model.cluster;

import io.tidemark.testing.model.broker.BrokerSetup;
import io.tidemark.testing.model.controller.MetadataSnapshot;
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
 * @param hasStagedWrites whether a batch may stay in a shard's memory for any time; otherwise it is written at once
 * @param optedOutBrokers those whose own files turn syncs off
 */
public record SearchScope(int records, List<Set<Disturbance>> faults, List<Integer> replicas,
        List<List<Integer>> targets, Map<String, String> topicConfig, int acks, int responsesInFlight,
        boolean hasOldImages, boolean hasStagedWrites, Set<Integer> optedOutBrokers) {
    static final List<Integer> BROKERS = List.of(1, 2, 3);

    private static final String MIN_ACKS = "min.acks";

    /**
     * Returns a scope with three replicas, {@code min.insync.replicas=2}, {@code acks=all}, and the product's defaults,
     * with which every write is synced.
     */
    public static SearchScope synced(int records) {
        return new SearchScope(records, List.of(), BROKERS, List.of(), Map.of("min.insync.replicas", "2"), -1,
                0, true, false, Set.of());
    }

    /** As {@link #synced}, for a topic that never syncs and has {@code min.acks=0}. */
    public static SearchScope optedOut(int records) {
        return synced(records).withoutSyncs().withMinAcks("0");
    }

    /** Adds a fault, which may be any of these. */
    public SearchScope then(Disturbance... kinds) {
        return new SearchScope(records, NextState.plus(faults, Set.of(kinds)), replicas, targets, topicConfig,
                acks, responsesInFlight, hasOldImages, hasStagedWrites, optedOutBrokers);
    }

    /** Adds two faults, each of which may be any of these. */
    public SearchScope thenTwoOf(Disturbance... kinds) {
        return then(kinds).then(kinds);
    }

    public SearchScope withMinInsync(int value) {
        return with("min.insync.replicas", "" + value);
    }

    public SearchScope withMinAcks(String value) {
        return with(MIN_ACKS, value);
    }

    public SearchScope withoutSyncs() {
        return with(MetadataSnapshot.FLUSH_MESSAGES, "" + MetadataSnapshot.MANY_MESSAGES);
    }

    private SearchScope with(String key, String value) {
        Map<String, String> config = new HashMap<>(topicConfig);
        config.put(key, value);
        return new SearchScope(records, faults, replicas, targets, config, acks, responsesInFlight,
                hasOldImages, hasStagedWrites, optedOutBrokers);
    }

    public SearchScope withAcks(int ofProducers) {
        return new SearchScope(records, faults, replicas, targets, topicConfig, ofProducers,
                responsesInFlight, hasOldImages, hasStagedWrites, optedOutBrokers);
    }

    public SearchScope withResponsesInFlight(int count) {
        return new SearchScope(records, faults, replicas, targets, topicConfig, acks, count, hasOldImages,
                hasStagedWrites, optedOutBrokers);
    }

    public SearchScope withReplicas(List<Integer> first, List<List<Integer>> later) {
        return new SearchScope(records, faults, first, later, topicConfig, acks, responsesInFlight,
                hasOldImages, hasStagedWrites, optedOutBrokers);
    }

    /** The third broker then has no replica. */
    public SearchScope withTwoReplicas() {
        return withReplicas(List.of(1, 2), List.of());
    }

    /** Leaves room for more records or faults. */
    public SearchScope withoutOldImages() {
        return new SearchScope(records, faults, replicas, targets, topicConfig, acks, responsesInFlight,
                false, hasStagedWrites, optedOutBrokers);
    }

    public SearchScope withStagedWrites() {
        return new SearchScope(records, faults, replicas, targets, topicConfig, acks, responsesInFlight,
                hasOldImages, true, optedOutBrokers);
    }

    public SearchScope withOptedOutBrokers(Integer... ids) {
        return new SearchScope(records, faults, replicas, targets, topicConfig, acks, responsesInFlight,
                hasOldImages, hasStagedWrites, Set.of(ids));
    }

    BrokerSetup setupOf(int broker) {
        return new BrokerSetup(broker, optedOutBrokers.contains(broker), hasStagedWrites,
                responsesInFlight > 0);
    }

    /** Returns whether a broker syncs every write, from the first state to the last. */
    boolean alwaysSyncs(int broker) {
        return !topicConfig.containsKey(MetadataSnapshot.FLUSH_MESSAGES) && !optedOutBrokers.contains(broker)
                && faults.stream().noneMatch(each -> each.contains(Disturbance.FLUSH_CHANGE));
    }

    /** Returns whether all brokers do, so that no number of power failures may lose a committed record. */
    boolean isSynced() {
        return optedOutBrokers.isEmpty() && alwaysSyncs(BROKERS.getFirst());
    }

    /** Returns whether a leader may acknowledge a write that is not committed. */
    boolean acknowledgesEarly() {
        return acks == 1 && "0".equals(topicConfig.get(MIN_ACKS));
    }
}
