package io.tidemark.sim;

import io.tidemark.common.port.Shard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Simulates hosts, and the connections and datagrams between them, on the scheduler's clock. All delays and losses are
 * drawn from the seed; the package documentation describes the guarantees. Owned by the scheduler's thread.
 */
public final class SimulatedNetwork {
    /** The maximum delay of TCP's retransmission after a cut has healed. */
    private static final long MAX_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The maximum additional delay of a reordered datagram. */
    private static final long MAX_STRAY_NANOS = TimeUnit.MILLISECONDS.toNanos(800);

    /** The maximum number of copies of a datagram. */
    private static final int MAX_COPIES = 3;

    /** The direction from one host to another, by their names. */
    record Direction(String from, String to) {}

    private final SimulatedScheduler scheduler;
    private final SeededRandomness randomness;
    private final SimulatedShard wire;
    private final Map<String, SimulatedHost> hosts = new LinkedHashMap<>();
    private final Set<SimulatedConnection> ends = new LinkedHashSet<>();
    private final Set<SimulatedPipe> stalled = new LinkedHashSet<>();
    private final Set<Direction> cut = new HashSet<>();
    private final Map<Direction, LinkLatency> latencies = new HashMap<>();
    private final Map<Direction, SharedBandwidth> bandwidths = new HashMap<>();
    private LinkLatency defaultLatency = LinkLatency.SAME_ROOM;
    private int datagramLostOneIn = 20;
    private int datagramDoubledOneIn = 10;
    private int datagramReorderedOneIn = 10;

    /** Creates a network that draws from its own fork of {@code randomness}. */
    public SimulatedNetwork(SimulatedScheduler scheduler, SeededRandomness randomness) {
        this.scheduler = scheduler;
        this.randomness = randomness.fork("network");
        this.wire = scheduler.shard("network");
    }

    /** The host with this name, which is created if necessary. */
    public SimulatedHost host(String name) {
        return hosts.computeIfAbsent(name, each -> new SimulatedHost(this, each));
    }

    // ---- faults

    /** Blocks all messages from one host to another, but not in the opposite direction. */
    public void cut(SimulatedHost from, SimulatedHost to) {
        if (from != to)
            cut.add(new Direction(from.name(), to.name()));
    }

    /** Cuts both directions between the given hosts and all others. */
    public void isolate(Set<SimulatedHost> some) {
        cut.addAll(between(some));
    }

    /** Ends all cuts between the given hosts and others, such as those of {@link #isolate}. */
    public void rejoin(Set<SimulatedHost> some) {
        cut.removeAll(between(some));
        resumeHealed();
    }

    private Set<Direction> between(Set<SimulatedHost> some) {
        Set<Direction> all = new HashSet<>();
        for (SimulatedHost inside : some) {
            for (SimulatedHost outside : hosts.values()) {
                if (!some.contains(outside)) {
                    all.add(new Direction(inside.name(), outside.name()));
                    all.add(new Direction(outside.name(), inside.name()));
                }
            }
        }
        return all;
    }

    /** Ends a cut. Surviving connections resume after a delay; those of processes that died are reset. */
    public void heal(SimulatedHost from, SimulatedHost to) {
        cut.remove(new Direction(from.name(), to.name()));
        resumeHealed();
    }

    /** Ends all cuts, and resets the latency of all links to the default. */
    public void healAll() {
        cut.clear();
        latencies.clear();
        resumeHealed();
    }

    private void resumeHealed() {
        for (SimulatedPipe pipe : List.copyOf(stalled)) {
            if (!cut.contains(pipe.direction())) {
                stalled.remove(pipe);
                pipe.resume(nowNanos() + randomness.nextLong(MAX_RETRY_NANOS));
            }
        }
    }

    /** Whether messages in this direction are blocked. */
    public boolean isCut(SimulatedHost from, SimulatedHost to) {
        return cut.contains(new Direction(from.name(), to.name()));
    }

    /** Sets the latency of all links without their own. */
    public void setLatency(LinkLatency latency) {
        defaultLatency = latency;
    }

    /** Sets the latency of one direction. */
    public void setLatency(SimulatedHost from, SimulatedHost to, LinkLatency latency) {
        latencies.put(new Direction(from.name(), to.name()), latency);
    }

    /** Limits the bandwidth of one direction, for messages that are sent with a size. */
    public void setBandwidth(SimulatedHost from, SimulatedHost to, long bytesPerSecond) {
        if (bytesPerSecond < 1)
            throw new IllegalArgumentException("the bandwidth must be positive: " + bytesPerSecond);
        bandwidths.computeIfAbsent(new Direction(from.name(), to.name()), _ -> new SharedBandwidth(this))
                .set(bytesPerSecond);
    }

    /** Sets how many datagrams are lost and duplicated: one in this many. */
    public void datagrams(int lostOneIn, int doubledOneIn) {
        datagramLostOneIn = lostOneIn;
        datagramDoubledOneIn = doubledOneIn;
    }

    /** Sets how many datagrams are reordered by a long delay: one in this many. */
    public void reorderDatagrams(int oneIn) {
        datagramReorderedOneIn = oneIn;
    }

    /**
     * Resets connections from outside: in each direction some messages in flight are lost, and each end is notified
     * with its own latency, unless the direction is cut.
     *
     * @param which selects connections by either end
     */
    public void breakConnections(Predicate<SimulatedConnection> which) {
        for (SimulatedConnection end : List.copyOf(ends)) {
            if (which.test(end))
                end.reset();
        }
    }

    /** The ends of all connections that are open or connecting. */
    public List<SimulatedConnection> connections() {
        return new ArrayList<>(ends);
    }

    // ---- for the hosts and connections

    void datagram(SimulatedHost from, SimulatedHost to, Runnable arrival) {
        Direction direction = new Direction(from.name(), to.name());
        int copies = randomness.oneIn(datagramLostOneIn) ? 0 : 1;
        if (copies > 0 && randomness.oneIn(datagramDoubledOneIn))
            copies += 1 + randomness.nextInt(MAX_COPIES - 1);
        for (int i = 0; i < copies; i++) {
            long stray = i > 0 || randomness.oneIn(datagramReorderedOneIn)
                    ? randomness.nextLong(MAX_STRAY_NANOS) : 0;
            at(arrivalNanos(direction) + stray, () -> {
                if (!cut.contains(direction))
                    arrival.run();
            });
        }
    }

    /** Calls back when a message has left its host: at once, unless the bandwidth is limited. */
    void transfer(Direction direction, int bytes, Runnable done) {
        SharedBandwidth limited = bytes == 0 ? null : bandwidths.get(direction);
        if (limited == null)
            done.run();
        else
            limited.transfer(bytes, done);
    }

    long arrivalNanos(Direction direction) {
        return nowNanos() + latencies.getOrDefault(direction, defaultLatency).drawNanos(randomness);
    }

    long nowNanos() {
        return scheduler.clock().monotonicNanos();
    }

    Shard.Timer at(long nanos, Runnable task) {
        return wire.scheduleNanos(Math.max(0, nanos - nowNanos()), task);
    }

    boolean isCut(Direction direction) {
        return cut.contains(direction);
    }

    void stalled(SimulatedPipe pipe) {
        stalled.add(pipe);
    }

    SeededRandomness randomness() {
        return randomness;
    }

    void add(SimulatedConnection end) {
        ends.add(end);
    }

    void remove(SimulatedConnection end) {
        ends.remove(end);
    }
}
