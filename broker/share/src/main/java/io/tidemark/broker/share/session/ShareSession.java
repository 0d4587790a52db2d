package io.tidemark.broker.share.session;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.common.port.MemoryAccount;
import io.tidemark.common.port.MemoryBudget;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * The partitions that a share consumer reads from this broker. Its size is limited by the partitions of the
 * cluster, and a number of unknown ones that ShareFetch limits. Owned by the shard of its connection.
 */
public final class ShareSession {
    /** The heap of an empty session, and of each partition in it and in its waiting fetch. */
    private static final int SESSION_BYTES = 1_000;
    private static final int PARTITION_BYTES = 400;

    private final long id;
    private final String groupId;
    private final Set<SharePartitionId> partitions = new LinkedHashSet<>();

    /** The partitions that it has stopped reading; it may still hold records of them. */
    private final Set<SharePartitionId> forgotten = new LinkedHashSet<>();
    private final MemoryAccount memory;
    private int nextEpoch = 1;
    private int fetches;
    private boolean isEnded;
    private boolean expectsLastDelivery;

    ShareSession(long id, String groupId, MemoryBudget budget) {
        this.id = id;
        this.groupId = groupId;
        memory = new MemoryAccount(budget);
    }

    /** Returns the number under which the share partitions know it. */
    public long id() {
        return id;
    }

    public String groupId() {
        return groupId;
    }

    /** Returns whether a request has the next epoch, and if so, expects the one after it from then on. */
    boolean acceptEpoch(int epoch) {
        if (epoch != nextEpoch)
            return false;
        nextEpoch = nextEpoch == Integer.MAX_VALUE ? 1 : nextEpoch + 1;
        return true;
    }

    void end() {
        isEnded = true;
        memory.close();
    }

    /** Whether its records were released. It must take no others: nobody could acknowledge them. */
    boolean isEnded() {
        return isEnded;
    }

    /** Whether a last delivery was due at its latest fetch, so that it may hold one or have to wait for one. */
    boolean expectsLastDelivery() {
        return expectsLastDelivery;
    }

    void expectLastDelivery(boolean isExpected) {
        expectsLastDelivery = isExpected;
    }

    public void add(SharePartitionId partition) {
        partitions.add(partition);
        forgotten.remove(partition);
    }

    /** Stops reading partitions. It remembers those that exist, so that its end releases their records. */
    public void forget(List<SharePartitionId> unwanted, Predicate<SharePartitionId> exists) {
        unwanted.stream().filter(partitions::remove).forEach(forgotten::add);
        forgotten.removeIf(exists.negate());
    }

    /** Counts its partitions against the memory budget. Returns false if those that were added do not fit. */
    public boolean tryCharge() {
        long bytes = SESSION_BYTES + groupId.length()
                + (long) PARTITION_BYTES * (partitions.size() + forgotten.size());
        if (bytes > memory.bytes() && !memory.admits(bytes - memory.bytes()))
            return false;
        memory.set(bytes);
        return true;
    }

    /** Returns the partitions of which it may hold records. */
    List<SharePartitionId> everRead() {
        return Stream.concat(partitions.stream(), forgotten.stream()).toList();
    }

    /** Returns all partitions, each time beginning with another one, so that none is starved. */
    public List<SharePartitionId> inTurn() {
        List<SharePartitionId> all = new ArrayList<>(partitions);
        if (!all.isEmpty())
            Collections.rotate(all, -(Math.floorMod(fetches++, all.size())));
        return all;
    }

    Stream<Uuid> topicIds() {
        return partitions.stream().map(SharePartitionId::topicId);
    }
}
