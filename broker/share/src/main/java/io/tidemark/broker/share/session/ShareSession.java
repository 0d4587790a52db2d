package io.tidemark.broker.share.session;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.common.budget.MemoryAccount;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.port.Shard;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that a share consumer reads from this broker. Its size is limited by the partitions of the
 * cluster, and a number of unknown ones that ShareFetch limits. Owned by the shard of the connection that has
 * begun it, also after that has closed.
 */
public final class ShareSession {
    /** The heap of an empty session, and of each partition in it and in its waiting fetch. */
    private static final int SESSION_BYTES = 1_000;
    private static final int PARTITION_BYTES = 400;

    /** The longest time for which a session keeps its records after its connection has closed. */
    static final int MAX_EVICTION_DELAY_MS = 5_000;

    private final long id;
    private final ShareSessionKey key;
    private final Shard shard;
    private final Consumer<ShareSession> whenEnded;
    private final Set<SharePartitionId> partitions = new LinkedHashSet<>();

    /** The partitions that it has stopped reading; it may still hold records of them. */
    private final Set<SharePartitionId> forgotten = new LinkedHashSet<>();
    private final MemoryAccount memory;

    /** The latest fetch, until it is done. Earlier ones do not wait. */
    private @Nullable RunningShareFetch fetch;
    private Shard.Timer eviction = () -> {};
    private int nextEpoch = 1;
    private int fetches;
    private boolean isEnded;
    private boolean isEvicted;
    private boolean expectsLastDelivery;

    ShareSession(long id, ShareSessionKey key, Shard shard, MemoryBudget budget,
            Consumer<ShareSession> whenEnded) {
        this.id = id;
        this.key = key;
        this.shard = shard;
        this.whenEnded = whenEnded;
        memory = new MemoryAccount(budget);
    }

    /** Returns the number under which the share partitions know it. */
    public long id() {
        return id;
    }

    public String groupId() {
        return key.groupId();
    }

    Shard shard() {
        return shard;
    }

    /** Returns whether a request has the next epoch, and if so, expects the one after it from then on. */
    boolean acceptEpoch(int epoch) {
        shard.requireOwner(this);
        if (epoch != nextEpoch)
            return false;
        nextEpoch = nextEpoch == Integer.MAX_VALUE ? 1 : nextEpoch + 1;
        return true;
    }

    void onFetchBegun(RunningShareFetch next) {
        RunningShareFetch earlier = fetch;
        fetch = next;
        if (earlier != null)
            earlier.answerNow();
    }

    void onFetchDone(RunningShareFetch done) {
        if (done.equals(fetch))
            fetch = null;
    }

    /** Runs a task once there may be more records than its latest fetch has found, or the wait of that fetch is over. */
    public void watch(Runnable watcher) {
        if (fetch == null)
            watcher.run();
        else
            fetch.watch(watcher);
    }

    /** Returns the maximum wait of its running fetch; 0 without one. */
    int fetchWaitMs() {
        return fetch == null ? 0 : fetch.maxWaitMs();
    }

    /** Wakes a fetch that may take nothing until the session's records are acknowledged. */
    public void onAcknowledged() {
        if (fetch != null && expectsLastDelivery)
            fetch.again();
    }

    /**
     * Ends it because its connection has closed. A client can cancel a fetch only by closing the connection, and may
     * then acknowledge on another one. Kafka accepts that, since it notices the close only after the fetch's wait.
     */
    void evictAfter(int delayMs) {
        try {
            if (delayMs > 0)
                eviction = shard.schedule(Math.min(delayMs, MAX_EVICTION_DELAY_MS), this::evict);
            else
                evict();
        } catch (RejectedExecutionException stopping) {
            evict();
        }
    }

    private void evict() {
        isEvicted = true;
        end();
    }

    boolean isEvicted() {
        return isEvicted;
    }

    /** Ends it, unless it has ended: its records are delivered to others. */
    public void end() {
        shard.requireOwner(this);
        if (isEnded)
            return;
        isEnded = true;
        eviction.cancel();
        memory.close();
        whenEnded.accept(this);
        if (fetch != null)
            fetch.answerNow();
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
        long bytes = SESSION_BYTES + key.groupId().length() + key.memberId().length()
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
