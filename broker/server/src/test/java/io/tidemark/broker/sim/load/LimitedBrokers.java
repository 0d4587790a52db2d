package io.tidemark.broker.sim.load;

import io.tidemark.broker.net.memory.FrameReservation;
import io.tidemark.broker.sim.ClusterBroker;
import io.tidemark.broker.sim.ClusterWorld;
import io.tidemark.broker.sim.ProducePath;
import io.tidemark.broker.sim.SimulatedPartition;
import io.tidemark.broker.sim.Workload;
import io.tidemark.broker.sim.link.SimulatedLink;
import io.tidemark.replication.partition.History;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/** Gives the brokers the product's defaults and a limited memory for requests, and accepts writers' connections. */
final class LimitedBrokers implements Workload {
    private static final int FETCH_FRAME_BYTES = 200;

    /** Without logins, all connections from one address are the same user. */
    private static final String USER = InetAddress.getLoopbackAddress().getHostAddress();

    private final OverloadSeed seed;
    private final OverloadScenario scenario;
    private final Runnable beforeFetch;
    private final Map<Integer, ProducePath> paths = new TreeMap<>();

    LimitedBrokers(OverloadSeed seed, OverloadScenario scenario, Runnable beforeFetch) {
        this.seed = seed;
        this.scenario = scenario;
        this.beforeFetch = beforeFetch;
    }

    @Override
    public List<String> nodeSettings() {
        return List.of("num.shards=" + seed.shards(), "queued.max.request.bytes=" + seed.memoryBytes(),
                "socket.request.max.bytes=" + seed.memoryBytes());
    }

    @Override
    public boolean hasDefaultTiming() {
        return true;
    }

    @Override
    public void onProcessCreated(ClusterBroker.Incarnation incarnation, Executor io) {
        ProducePath path = incarnation.producePath();
        paths.put(incarnation.broker().id, path);
        WriterConnection.accept(incarnation, path);
    }

    @Override
    public long diskBytesPerSecond(int broker) {
        return scenario.diskBytesPerSecond(seed, broker);
    }

    /** Takes the worst case: the request needs memory, as a large one of a broker that is not recognized yet. */
    @Override
    public void onFollowerRequest(ClusterBroker.Incarnation leader, SimulatedLink.Request request,
            Runnable handle) {
        List<FrameReservation> reserved = new ArrayList<>(1);
        Runnable read = () -> {
            reserved.getFirst().release();
            beforeFetch.run();
            handle.run();
        };
        reserved.add(Objects.requireNonNull(paths.get(leader.broker().id)).frameMemory()
                .reserve(leader.first(), leader.first(),
                        USER, FETCH_FRAME_BYTES, false, read));
        if (!reserved.getFirst().hasWaited())
            read.run();
    }

    /** Returns the most memory that any broker has reserved now. */
    long usedBytes() {
        return paths.values().stream().mapToLong(each -> each.frameMemory().usedBytes()).max().orElse(0);
    }

    void requireAnswersInTime() {
        paths.values().forEach(each -> each.requireNoneOverdue(0));
    }

    // ---- OverloadWorld creates the topics and the writers itself

    @Override
    public List<String> topics() {
        return List.of();
    }

    @Override
    public void begin(ClusterWorld world) {}

    @Override
    public void stop() {}

    @Override
    public void compare(SimulatedPartition partition, List<History.ObservedRecord> log) {}
}
