package io.tidemark.controller.model;

import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.controller.active.ControllerLimits;
import io.tidemark.controller.sim.QuorumFaults;
import io.tidemark.sim.LinkLatency;
import io.tidemark.sim.SimulatedConnection;
import io.tidemark.sim.SimulatedHost;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Three controllers with the default settings, and many brokers in three racks, whose work takes simulated time
 * ({@link WorkMeter}). A run fails when a healthy broker is fenced or a partition loses its leader.
 */
final class ScaleCluster {
    private static final int PARTITIONS_PER_TOPIC = 20;
    private static final int PARTITIONS_PER_REQUEST = 1_000;
    private static final int NEVER = QuorumFaults.NEVER;
    private static final LinkLatency LATENCY = new LinkLatency(250, 250, NEVER, 0);
    private static final long PATIENCE_MS = 120_000;
    /** The balance takes time with the number of partitions. */
    private static final long PATIENCE_MS_PER_PARTITION = 10;

    final ModelWorld world = new ModelWorld(0, new QuorumFaults(NEVER, NEVER, NEVER, NEVER, NEVER, 0, NEVER),
            List.of());
    final List<ModelControllerNode> controllers = new ArrayList<>();
    final List<ScaleBroker> brokers = new ArrayList<>();
    final PartitionLedger ledger = new PartitionLedger();
    final WorkMeter meter = new WorkMeter(world.scheduler, controllers);
    final SharedReplay replay = new SharedReplay(meter, this::onCommitted);

    /** Starts a cluster, and has the controller create and place its partitions. */
    ScaleCluster(int brokerCount, int partitions) {
        world.network.setLatency(LATENCY);
        world.network.datagrams(NEVER, NEVER);
        world.network.reorderDatagrams(NEVER);
        world.quorum.log().observe(replay);
        // Images are compared at the end of each event, since a comparison takes time with their size.
        for (int id : ModelWorld.CONTROLLERS)
            controllers.add(new ModelControllerNode(world, id, ControllerLimits.DEFAULT,
                    _ -> new ModelControllerNode.Customization(List.of(), (_, _) -> {}, meter::observe)));
        controllers.forEach(ModelControllerNode::start);
        addBrokers(brokerCount);
        for (int created = 0; created < partitions; created += PARTITIONS_PER_REQUEST)
            createTopics(created);
        awaitRest();
    }

    /** Starts further brokers, and waits until they are unfenced. */
    List<ScaleBroker> addBrokers(int count) {
        List<ScaleBroker> added = IntStream.range(brokers.size(), brokers.size() + count)
                .mapToObj(each -> new ScaleBroker(this, ModelCluster.FIRST_BROKER + each)).toList();
        brokers.addAll(added);
        added.forEach(ScaleBroker::start);
        await("the new brokers are unfenced", 10, () -> added.stream().allMatch(ScaleBroker::isHealthy));
        return added;
    }

    private void createTopics(int created) {
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        for (int each = 0; each < PARTITIONS_PER_REQUEST; each += PARTITIONS_PER_TOPIC)
            request.topics().add(new CreateTopicsRequestData.CreatableTopic()
                    .setName("topic-" + (created + each) / PARTITIONS_PER_TOPIC)
                    .setNumPartitions(PARTITIONS_PER_TOPIC).setReplicationFactor((short) ScaleBroker.RACKS));
        brokers.getFirst().forward(ApiKeys.CREATE_TOPICS, request);
        await("the topics exist", 10, () -> replay.image().topics().partitionCount() > created);
    }

    private void onCommitted(ClusterDelta delta) {
        ledger.onCommitted(delta);
        for (int id : delta.brokers())
            ReplayedEntry.require(
                    !broker(id).isHealthy()
                            || Objects.requireNonNull(delta.after().brokers().broker(id)).canLead(),
                    "broker %d was fenced, though it is healthy", id);
    }

    ScaleBroker broker(int id) {
        return brokers.get(id - ModelCluster.FIRST_BROKER);
    }

    Stream<ScaleBroker> liveBrokers() {
        return brokers.stream().filter(ScaleBroker::isUp);
    }

    ModelControllerNode activeController() {
        return controllers.stream().filter(ModelControllerNode::isActive).findFirst().orElseThrow();
    }

    long nowMs() {
        return world.scheduler.clock().elapsedMs();
    }

    /** Runs until a condition holds, which is checked at an interval. */
    void await(String what, long intervalMs, BooleanSupplier condition) {
        long until = nowMs() + PATIENCE_MS
                + PATIENCE_MS_PER_PARTITION * replay.image().topics().partitionCount();
        while (!condition.getAsBoolean()) {
            ReplayedEntry.require(nowMs() < until, "Timed out waiting until %s", what);
            world.runForMs(intervalMs);
        }
    }

    /** Runs until each live broker knows a live leader for each partition. */
    void awaitLeaders() {
        await("only live brokers lead", 1,
                () -> brokers.stream().allMatch(each -> each.isUp() || ledger.ledBy(each.id) == 0));
        long endOffset = replay.image().endOffset();
        await("the brokers know the leaders", 1,
                () -> liveBrokers().allMatch(each -> each.image().endOffset() >= endOffset));
    }

    /** Runs until the dead brokers are fenced, the live ones are in sync, and all nodes have the whole log. */
    void awaitRest() {
        await("all is at rest", 10, () -> brokers.stream().allMatch(this::isAtRest)
                && (ledger.isSettled() || !brokers.stream().allMatch(ScaleBroker::isUp))
                && controllers.stream().anyMatch(ModelControllerNode::isActive)
                && controllerImages().allMatch(each -> each.endOffset() == replay.image().endOffset()));
    }

    private boolean isAtRest(ScaleBroker broker) {
        return broker.isUp() ? isInSync(broker) && broker.image().endOffset() == replay.image().endOffset()
                : Objects.requireNonNull(replay.image().brokers().broker(broker.id)).isFenced();
    }

    boolean isInSync(ScaleBroker broker) {
        return broker.isHealthy() && ledger.outOfSync(broker.id) == 0;
    }

    private Stream<ClusterImage> controllerImages() {
        return controllers.stream().map(ModelControllerNode::incarnation).filter(Objects::nonNull)
                .map(each -> each.shard.call(each.controller::committed));
    }

    /** Checks a cluster at rest: all images are equal, and each ISR has exactly the live replicas. */
    void requireConsistent() {
        ClusterImage whole = replay.image();
        ClusterImage abridged = replay.at(whole.endOffset() - 1).after();
        controllerImages().forEach(each -> ReplayedEntry.require(each.equals(whole),
                "a controller has %s, not %s", each, whole));
        liveBrokers().forEach(
                each -> ReplayedEntry.require(each.image().equals(each.replaysItself() ? whole : abridged),
                        "broker %d has another image than the log yields", each.id));
        for (TopicImage topic : whole.topics().all()) {
            for (PartitionImage each : topic.partitions())
                ReplayedEntry.require(each.hasLeader()
                        && each.replicas().stream()
                                .allMatch(id -> each.isr().contains(id) == broker(id).isUp()),
                        "a partition of %s has %s", topic, each);
        }
    }

    /** Returns the most connections that a broker has to controllers. */
    long controllerConnections() {
        Map<SimulatedHost, Long> byHost = world.network.connections().stream()
                .collect(Collectors.groupingBy(SimulatedConnection::local, Collectors.counting()));
        return liveBrokers().mapToLong(each -> byHost.getOrDefault(each.host, 0L)).max().orElseThrow();
    }

    /** Returns the most connections that a broker with one shard would have to its leaders and from its followers. */
    int replicationConnections() {
        Map<Integer, BitSet> leaders = new HashMap<>();
        Map<Integer, BitSet> followers = new HashMap<>();
        for (TopicImage topic : replay.image().topics().all()) {
            for (PartitionImage each : topic.partitions()) {
                for (int follower : each.isr().minus(each.leader()).toArray()) {
                    leaders.computeIfAbsent(follower, _ -> new BitSet()).set(each.leader());
                    followers.computeIfAbsent(each.leader(), _ -> new BitSet()).set(follower);
                }
            }
        }
        return liveBrokers().mapToInt(each -> leaders.getOrDefault(each.id, new BitSet()).cardinality()
                + followers.getOrDefault(each.id, new BitSet()).cardinality()).max().orElseThrow();
    }
}
