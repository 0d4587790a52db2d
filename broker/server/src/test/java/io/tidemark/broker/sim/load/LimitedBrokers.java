package io.tidemark.broker.sim.load;

import io.tidemark.broker.net.memory.FrameMemory;
import io.tidemark.broker.net.memory.FrameReservation;
import io.tidemark.broker.sim.ClusterBroker;
import io.tidemark.broker.sim.ClusterWorld;
import io.tidemark.broker.sim.SimulatedPartition;
import io.tidemark.broker.sim.Workload;
import io.tidemark.broker.sim.link.SimulatedLink;
import io.tidemark.common.port.Clock;
import io.tidemark.replication.partition.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/** Gives the brokers the product's defaults and a limited memory for requests, and accepts writers' connections. */
final class LimitedBrokers implements Workload {
    private static final int FETCH_FRAME_BYTES = 200;

    private final OverloadSeed seed;
    private final Clock clock;
    private final Map<Integer, FrameMemory> memories = new TreeMap<>();

    LimitedBrokers(OverloadSeed seed, Clock clock) {
        this.seed = seed;
        this.clock = clock;
    }

    @Override
    public List<String> nodeSettings() {
        return List.of("num.shards=" + seed.shards());
    }

    @Override
    public boolean hasDefaultTiming() {
        return true;
    }

    @Override
    public boolean hasOneRelease() {
        return true;
    }

    @Override
    public void onProcessCreated(ClusterBroker.Incarnation incarnation, Executor io) {
        FrameMemory memory = new FrameMemory(seed.memoryBytes(), List.of(incarnation.first()));
        memories.put(incarnation.broker().id, memory);
        incarnation.broker().host.listen(WriterConnection.PORT, incarnation.first(),
                connection -> new WriterConnection(connection, incarnation, memory, clock));
    }

    /** Takes the worst case: the request needs memory, as a large one of a broker that is not recognized yet. */
    @Override
    public void onFollowerRequest(ClusterBroker.Incarnation leader, SimulatedLink.Request request,
            Runnable handle) {
        List<FrameReservation> reserved = new ArrayList<>(1);
        Runnable read = () -> {
            reserved.getFirst().release();
            handle.run();
        };
        reserved.add(Objects.requireNonNull(memories.get(leader.broker().id)).reserve(leader.first(),
                leader.first(),
                WriterConnection.USER, FETCH_FRAME_BYTES, false, read));
        if (!reserved.getFirst().hasWaited())
            read.run();
    }

    /** Returns the most memory that any broker has reserved now. */
    long usedBytes() {
        return memories.values().stream().mapToLong(FrameMemory::usedBytes).max().orElse(0);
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
