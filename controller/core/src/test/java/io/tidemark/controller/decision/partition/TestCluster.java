package io.tidemark.controller.decision.partition;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.ReplicaDirectories;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.PartitionCreated;
import io.tidemark.controller.decision.ClusterImages;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.StepSize;
import io.tidemark.controller.decision.Sweep;
import io.tidemark.sim.SeededRandomness;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;

/** A cluster for tests: brokers 1 to n, unfenced, and partitions that are added from a textual description. */
final class TestCluster {
    static final NodeConfig DEFAULTS = NodeConfigs.of();

    NodeConfig nodeConfig = DEFAULTS;
    ClusterImage image = ClusterImage.EMPTY;
    final Set<Integer> leaving = new HashSet<>();
    private final SeededRandomness random = new SeededRandomness(1);

    TestCluster(int brokers) {
        for (int id = 1; id <= brokers; id++)
            apply(List.of(Events.registered(id, 10 + id), Events.unfenced(id, 10 + id)));
    }

    void apply(List<MetadataRecord> records) {
        image = ClusterImages.replayed(image, records);
    }

    DecisionContext context() {
        return new DecisionContext(0, random, nodeConfig, leaving, StepSize.DEFAULT);
    }

    long epoch(int broker) {
        return broker(broker).epoch();
    }

    BrokerImage broker(int id) {
        return Objects.requireNonNull(image.brokers().broker(id));
    }

    /** Fences brokers without any change of partitions. */
    void fence(int... brokers) {
        for (int id : brokers)
            apply(List.of(Events.fenced(id, epoch(id))));
    }

    void shutDown(int... brokers) {
        for (int id : brokers)
            apply(List.of(Events.inControlledShutdown(id, epoch(id))));
    }

    static Uuid id(String topic) {
        return new Uuid(7, topic.hashCode());
    }

    void topic(String name) {
        apply(List.of(Events.topic(id(name), name)));
    }

    void config(String topic, String key, String value) {
        apply(List.of(Events.config(ConfigResourceType.TOPIC, topic, Map.of(key, value))));
    }

    /** Adds a partition with these replicas, all in sync. */
    void partition(String topic, int... replicas) {
        partition(topic, Events.partition(id(topic), nextPartition(topic), replicas));
    }

    /** Adds a partition from a description such as {@code 1 2 3 / isr 1 / elr 2 / leader 1}. */
    void partition(String topic, String description) {
        PartitionCreated.Builder event = PartitionCreated.newBuilder()
                .setTopicId(Events.partition(id(topic), 0, 1).getTopicId())
                .setPartition(nextPartition(topic))
                .setLeader(PartitionImage.NO_LEADER)
                .setLastKnownLeader(PartitionImage.NO_LEADER);
        String[] parts = description.split(" / ");
        event.addAllReplicas(ids(parts[0]));
        for (String part : List.of(parts).subList(1, parts.length)) {
            List<Integer> ids = ids(part.substring(part.indexOf(' ')));
            switch (part.substring(0, part.indexOf(' '))) {
                case "isr" -> event.addAllIsr(ids);
                case "elr" -> event.addAllEligibleLeaderReplicas(ids);
                case "adding" -> event.addAllAddingReplicas(ids);
                case "removing" -> event.addAllRemovingReplicas(ids);
                case "leader" -> event.setLeader(ids.getFirst());
                case "last" -> event.setLastKnownLeader(ids.getFirst());
                default -> throw new IllegalArgumentException(part);
            }
        }
        partition(topic, event);
    }

    void partition(String topic, PartitionCreated.Builder event) {
        apply(List.of(Events.created(event)));
    }

    /** Sets the log directory of a replica, without consequences. */
    void directory(String topic, int partition, int broker, Uuid directory) {
        PartitionImage was = get(topic, partition);
        List<Uuid> all = was.replicas().stream()
                .mapToObj(id -> id == broker ? directory : was.directory(id)).toList();
        apply(List.of(new PartitionChangeBuilder(id(topic), partition, was)
                .directories(ReplicaDirectories.of(all)).toRecord().orElseThrow()));
    }

    private static List<Integer> ids(String description) {
        return List.of(description.trim().split(" ")).stream().map(Integer::valueOf).toList();
    }

    int nextPartition(String topic) {
        return Objects.requireNonNull(image.topics().topic(topic)).partitions().size();
    }

    PartitionImage get(String topic, int partition) {
        return Objects.requireNonNull(image.topics().partition(id(topic), partition));
    }

    /** Returns a partition's description in the format of {@link #partition(String, String)}. */
    String describe(String topic, int partition) {
        PartitionImage image = get(topic, partition);
        return describe(image.replicas()) + part("isr", image.isr())
                + part("elr", image.eligibleLeaderReplicas())
                + part("adding", image.addingReplicas()) + part("removing", image.removingReplicas())
                + part("leader", image.leader()) + part("last", image.lastKnownLeader());
    }

    private static String part(String name, BrokerIds ids) {
        return ids.isEmpty() ? "" : " / " + name + " " + describe(ids);
    }

    private static String part(String name, int id) {
        return id < 0 ? "" : " / " + name + " " + id;
    }

    private static String describe(BrokerIds ids) {
        return ids.stream().mapToObj(Integer::toString).collect(Collectors.joining(" "));
    }

    /** Steps it to its end. Returns the number of its records. */
    int run(Sweep sweep) {
        int records = 0;
        for (int steps = 0; !sweep.isDone(); steps++) {
            if (steps > 1000)
                throw new AssertionError(sweep + " does not end");
            records += step(sweep).size();
        }
        return records;
    }

    List<MetadataRecord> step(Sweep sweep) {
        List<MetadataRecord> records = sweep.step(image, context());
        apply(records);
        return records;
    }
}
