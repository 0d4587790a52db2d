package io.tidemark.broker.net.memory;

import io.tidemark.common.port.Shard;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The memory for the frames of all connections ({@code queued.max.request.bytes}), in lanes. Safe on any thread. */
public final class FrameMemory {
    static final int MAX_SMALL_BYTES = 128 << 10;

    /** Twice what clients send at most by default. Larger frames might not fit into a shard's part of the memory. */
    public static final int MAX_ORDINARY_BYTES = 2 << 20;

    /** The user of all frames that arrive slowly. They keep their memory for seconds, so they get only one share. */
    public static final String SLOW_SENDERS = "slow senders";

    /**
     * The memory of hosts without partitions comes on top. The standby uses it only while a shard is stuck and cannot free
     * its own, and a login loop for the small frames of logins.
     */
    private static final int STANDBY_ONE_IN = 16;

    private record ShardLanes(MemoryLane smallWrites, MemoryLane largeWrites, MemoryLane others) {
        static ShardLanes of(Shard shard, long part) {
            return new ShardLanes(new MemoryLane(shard, part / 8), new MemoryLane(shard, part / 2),
                    new MemoryLane(shard, part / 8));
        }
    }

    private final Map<Shard, ShardLanes> lanes = new HashMap<>();
    private final MemoryLane oversized;

    /** Gives half of the bytes to large writes, a quarter to oversized frames, and an eighth to each other lane. */
    public FrameMemory(long bytes, List<? extends Shard> shards, List<? extends Shard> otherHosts) {
        for (Shard each : shards)
            lanes.put(each, ShardLanes.of(each, bytes / shards.size()));
        for (Shard each : otherHosts)
            lanes.put(each, ShardLanes.of(each, bytes / Math.max(STANDBY_ONE_IN, otherHosts.size())));
        oversized = new MemoryLane(shards.getFirst(), bytes / 4);
    }

    /**
     * Requests the memory for a frame. On the connection's shard.
     *
     * @param host the node's shard from whose part it is taken
     * @param user whose share it counts towards
     * @param isWrite whether it is a Produce request, which may keep its memory until followers have made room
     * @param whenGranted runs on the connection's shard, unless the reservation is granted at once or released first
     */
    public FrameReservation reserve(Shard host, Shard shard, String user, int bytes, boolean isWrite,
            Runnable whenGranted) {
        FrameReservation reservation = new FrameReservation(laneOf(host, bytes, isWrite), shard, user, bytes,
                whenGranted);
        reservation.request();
        return reservation;
    }

    private MemoryLane laneOf(Shard shard, int bytes, boolean isWrite) {
        if (bytes > MAX_ORDINARY_BYTES)
            return oversized;
        ShardLanes own = Objects.requireNonNull(lanes.get(shard));
        if (!isWrite)
            return own.others;
        return bytes <= MAX_SMALL_BYTES ? own.smallWrites : own.largeWrites;
    }

    /** Returns the reserved bytes of all lanes. */
    public long usedBytes() {
        long used = oversized.usedBytes();
        for (ShardLanes each : lanes.values())
            used += each.smallWrites.usedBytes() + each.largeWrites.usedBytes() + each.others.usedBytes();
        return used;
    }
}
