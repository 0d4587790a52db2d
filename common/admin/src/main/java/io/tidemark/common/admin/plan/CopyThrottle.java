package io.tidemark.common.admin.plan;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.RepeatableRequest;
import io.tidemark.common.config.key.BalanceKeys;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * Limits how fast replicas are copied (KIP-73). The rate is a config of each running broker, and the replicas that it
 * applies to are a config of each topic. Without the second the first has no effect.
 */
public record CopyThrottle(ClusterClient client) {
    private static final String LEADER_RATE = "leader.replication.throttled.rate";
    private static final String FOLLOWER_RATE = "follower.replication.throttled.rate";
    private static final String LEADER_REPLICAS = "leader.replication.throttled.replicas";
    private static final String FOLLOWER_REPLICAS = "follower.replication.throttled.replicas";

    private static final String WHOLE_TOPIC = "*";
    private static final String AUTO_REMOVE = BalanceKeys.REPLICATION_THROTTLE_AUTO_REMOVE.name();
    private static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");

    /** The most topics in a request. */
    private static final int MAX_TOPICS = 500;

    /** Sets the rate for the copies of some moves, in bytes per second and broker. */
    public void set(Collection<PlannedMove> moves, long bytesPerSecond) throws CommandException {
        SortedMap<String, StringJoiner> sources = new TreeMap<>();
        SortedMap<String, StringJoiner> targets = new TreeMap<>();
        for (PlannedMove move : moves) {
            add(sources, move, move.from());
            add(targets, move, move.adding());
        }
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        sources.forEach((topic, replicas) -> changes.put(topic(topic),
                List.of(set(LEADER_REPLICAS, replicas.toString()),
                        set(FOLLOWER_REPLICAS, String.valueOf(targets.get(topic))))));
        // An earlier request would take this throttle away before its moves have begun.
        if (isAutoRemoveSupported())
            alter(Map.of(ALL_BROKERS, List.of(delete(AUTO_REMOVE))));
        alterTopics(changes);
        setRate(bytesPerSecond);
    }

    /**
     * Leaves it to the controllers to remove the limit after the last move.
     *
     * @return false if they cannot, as those of Apache Kafka
     */
    public boolean removeAfterLastMove() throws CommandException {
        if (!isAutoRemoveSupported())
            return false;
        alter(Map.of(ALL_BROKERS, List.of(set(AUTO_REMOVE, "true"))));
        return true;
    }

    private boolean isAutoRemoveSupported() throws CommandException {
        Optional<Integer> any = ObservedLayout.running(client).stream().findFirst();
        return any.isPresent()
                && client.config(ConfigResource.Type.BROKER, any.get().toString()).get(AUTO_REMOVE) != null;
    }

    /** Changes the rate, in bytes per second and broker. */
    public void setRate(long bytesPerSecond) throws CommandException {
        String rate = Long.toString(bytesPerSecond);
        alterBrokers(List.of(set(LEADER_RATE, rate), set(FOLLOWER_RATE, rate)));
    }

    private static void add(Map<String, StringJoiner> replicas, PlannedMove move, List<Integer> brokers) {
        StringJoiner ofTopic = replicas.computeIfAbsent(move.partition().topic(), _ -> new StringJoiner(","));
        brokers.forEach(each -> ofTopic.add(move.partition().partition() + ":" + each));
    }

    /** Removes the limit from all topics. */
    public void remove() throws CommandException {
        remove(client.topicNames(true));
    }

    /** Removes the limit from some topics, and the rate. */
    public void remove(Collection<String> topics) throws CommandException {
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        for (List<ConfigResource> part : topics.stream().map(CopyThrottle::topic)
                .gather(Gatherers.windowFixed(MAX_TOPICS)).toList()) {
            client.await(client.admin().describeConfigs(part).all()).forEach((topic, config) -> {
                if (isOurs(config.get(LEADER_REPLICAS)) || isOurs(config.get(FOLLOWER_REPLICAS)))
                    changes.put(topic, List.of(delete(LEADER_REPLICAS), delete(FOLLOWER_REPLICAS)));
            });
        }
        if (changes.isEmpty())
            return;
        alterTopics(changes);
        alterBrokers(List.of(delete(LEADER_RATE), delete(FOLLOWER_RATE)));
    }

    /** Whether a topic has a list as a reassignment sets it; an operator who limits a whole topic writes a star. */
    private static boolean isOurs(@Nullable ConfigEntry entry) {
        return entry != null && entry.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG
                && isTemporary(entry.name(), String.valueOf(entry.value()));
    }

    /** Returns whether a topic's setting is one that a reassignment sets, and removes again at its end. */
    public static boolean isTemporary(String key, String value) {
        return (key.equals(LEADER_REPLICAS) || key.equals(FOLLOWER_REPLICAS)) && !value.equals(WHOLE_TOPIC);
    }

    private void alterTopics(Map<ConfigResource, Collection<AlterConfigOp>> changes) throws CommandException {
        for (List<ConfigResource> part : changes.keySet().stream()
                .gather(Gatherers.windowFixed(MAX_TOPICS)).toList()) {
            Map<ConfigResource, Collection<AlterConfigOp>> request = new HashMap<>(changes);
            request.keySet().retainAll(part);
            alter(request);
        }
    }

    /** Changes the running brokers, since a client sends the configs of a broker to that broker. */
    private void alterBrokers(List<AlterConfigOp> changes) throws CommandException {
        Map<ConfigResource, Collection<AlterConfigOp>> request = new HashMap<>();
        for (int id : ObservedLayout.running(client))
            request.put(new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(id)), changes);
        alter(request);
    }

    private void alter(Map<ConfigResource, Collection<AlterConfigOp>> request) throws CommandException {
        RepeatableRequest.await(() -> client.await(client.admin().incrementalAlterConfigs(request).all()));
    }

    private static ConfigResource topic(String name) {
        return new ConfigResource(ConfigResource.Type.TOPIC, name);
    }

    private static AlterConfigOp set(String key, String value) {
        return new AlterConfigOp(new ConfigEntry(key, value), OpType.SET);
    }

    private static AlterConfigOp delete(String key) {
        return new AlterConfigOp(new ConfigEntry(key, null), OpType.DELETE);
    }
}
