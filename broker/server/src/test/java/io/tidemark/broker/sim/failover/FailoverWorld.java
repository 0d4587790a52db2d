package io.tidemark.broker.sim.failover;

import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.peer.Congestion;
import io.tidemark.controller.sim.QuorumFaults;
import io.tidemark.controller.sim.SimulatedQuorum;
import io.tidemark.replication.partition.History;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.LinkLatency;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedHost;
import io.tidemark.sim.SimulatedNetwork;
import io.tidemark.sim.SimulatedScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/** Three controllers, three brokers, and their writers. Broker 1 begins as the leader of two topics, broker 2 of a third. */
final class FailoverWorld {
    static final String CLUSTER_ID = "4L6g3nShT-eMCtK--X86sw";
    static final String QUORUM_SETTINGS = """
            controller.quorum.voters=7@controller-7:9093,8@controller-8:9093,9@controller-9:9093
            controller.listener.names=CONTROLLER""";
    static final int FIRST_LEADER = 1;
    static final TopicIdPartition ORDERS = new TopicIdPartition(new Uuid(5, 1), 0, "orders");
    static final TopicIdPartition CLICKS = new TopicIdPartition(new Uuid(5, 2), 0, "clicks");
    static final TopicIdPartition VISITS = new TopicIdPartition(new Uuid(5, 3), 0, "visits");
    static final List<TopicIdPartition> PARTITIONS = List.of(ORDERS, CLICKS, VISITS);

    private static final List<Integer> VOTERS = List.of(7, 8, 9);
    private static final long MAX_STEPS = 5_000_000;
    private static final long PATIENCE_MS = 60_000;

    final SimulatedScheduler scheduler;
    final SeededRandomness random;
    final SimulatedNetwork network;
    /** What all nodes have measured of the queues on their links. */
    final Congestion links;
    final SimulatedQuorum quorum;
    final SimulatedHost clientHost;
    final FailingFaultHandler faults = new FailingFaultHandler();
    final LeaderHistory leaders;
    final List<FailoverController> controllers;
    final List<FailoverBroker> brokers;
    final List<FailoverWriter> writers = new ArrayList<>();

    /** Starts the cluster and creates the topics. The network has no spikes, so that times can be checked closely. */
    FailoverWorld(long seed, FailoverSetup setup) {
        scheduler = new SimulatedScheduler(seed);
        random = new SeededRandomness(seed).fork("failover");
        network = new SimulatedNetwork(scheduler, random);
        network.setLatency(new LinkLatency(50, 1_000, 1, 0));
        network.datagrams(QuorumFaults.NEVER, QuorumFaults.NEVER);
        network.reorderDatagrams(QuorumFaults.NEVER);
        links = new Congestion(scheduler.clock());
        clientHost = network.host("clients");
        quorum = new SimulatedQuorum(scheduler, network, random, QuorumFaults.NONE, VOTERS);
        leaders = new LeaderHistory(scheduler.clock());
        quorum.log().observe(leaders);
        controllers = VOTERS.stream().map(id -> new FailoverController(this, id, setup.ofControllers()))
                .toList();
        brokers = Stream.of(1, 2, 3).map(id -> new FailoverBroker(this, id, setup)).toList();
        msUntil("all brokers serve", () -> brokers.stream()
                .allMatch(
                        each -> brokers.stream().allMatch(other -> each.running().images.isAlive(other.id))));
        create(ORDERS, 1, 2, 3);
        create(CLICKS, 1, 3, 2);
        create(VISITS, 2, 3, 1);
    }

    /** Topics are created one after the other, so that the first two get different directories. */
    private void create(TopicIdPartition partition, int... replicas) {
        write(Events.topic(partition.topicId(), partition.topic()),
                Events.created(Events.partition(partition.topicId(), 0, replicas)));
    }

    private void write(MetadataRecord... records) {
        activeController().write(List.of(records));
        runForMs(100);
    }

    void setFailoverDelay(TopicIdPartition partition, int ms) {
        write(Events.config(ConfigResourceType.TOPIC, partition.topic(),
                Map.of(ReplicationKeys.LEADER_FAILOVER_DELAY_MS.name(), String.valueOf(ms))));
    }

    void addWriters(TopicIdPartition partition, List<FailoverWriter.Kind> kinds) {
        kinds.forEach(kind -> writers.add(new FailoverWriter(this, partition, kind, writers.size() + 1)));
    }

    FailoverController activeController() {
        return controllers.stream().filter(FailoverController::isActive).findFirst().orElseThrow();
    }

    FailoverBroker broker(int id) {
        return brokers.get(id - 1);
    }

    /** Cuts a broker off from all other nodes, but not from the clients. */
    void cutOff(FailoverBroker broker) {
        cutFromControllers(broker);
        brokers.forEach(each -> cut(broker.host, each.host));
    }

    void cutFromControllers(FailoverBroker broker) {
        controllers.forEach(each -> cut(broker.host, each.host()));
    }

    void cut(SimulatedHost one, SimulatedHost other) {
        network.cut(one, other);
        network.cut(other, one);
    }

    // ---- running

    long nowMs() {
        return scheduler.clock().elapsedMs();
    }

    void runForMs(long ms) {
        scheduler.runForMs(ms, MAX_STEPS);
        faults.assertNothingBroken();
    }

    /** Runs until a condition holds, and returns how long that took. */
    long msUntil(String what, BooleanSupplier condition) {
        long beganMs = nowMs();
        scheduler.runUntil(what, condition, PATIENCE_MS, MAX_STEPS);
        faults.assertNothingBroken();
        return nowMs() - beganMs;
    }

    /** Runs until the first leader of a partition has a successor, and returns the time. */
    long awaitSuccessor(TopicIdPartition partition) {
        msUntil(partition.topic() + " has another leader",
                () -> leaders.of(partition).hasLeader() && leaders.of(partition).leader() != FIRST_LEADER);
        return nowMs();
    }

    /** Runs until all replicas are in sync. */
    void awaitRecovery() {
        msUntil("all replicas are in sync", () -> PARTITIONS.stream()
                .allMatch(each -> leaders.of(each).hasLeader()
                        && leaders.of(each).isr().size() == brokers.size()));
    }

    /** Lets the cluster recover, stops the writers, and requires that the selected ones have lost no record. */
    void requireStored(Predicate<FailoverWriter> selected) {
        awaitRecovery();
        runForMs(1_000);
        writers.forEach(FailoverWriter::stop);
        runForMs(1_000);
        for (FailoverWriter writer : writers) {
            if (selected.test(writer))
                writer.requireStoredIn(
                        broker(leaders.of(writer.partition()).leader()).read(writer.partition(),
                                log -> History.records(log, 0, log.highWatermark())));
        }
    }
}
