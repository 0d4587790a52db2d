package io.tidemark.broker.api.records;

import io.tidemark.broker.peer.OneOffFetch;
import io.tidemark.broker.peer.Peers;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.request.ProduceListener;
import io.tidemark.replication.request.ProduceResult;
import io.tidemark.replication.request.UncommittedBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The batches without a producer id that were waiting for replication when their leader was replaced. After an error their
 * retries would be stored again. The new leader usually has many of them, so it is asked where the old epoch ends in its log.
 * A batch before that end succeeds once the high watermark has passed it; any other fails. Owned by the shard.
 */
final class InDoubtWrites {
    /** How long a write waits for the new leader to confirm it. It delays the later responses of its connection meanwhile. */
    static final int MAX_WAIT_MS = 2_000;
    /** How long a stopping broker waits for all writes: the request timeout that clients have by default. */
    static final int MAX_STOP_DELAY_MS = 30_000;
    /** The most writes that wait; a further one fails at once. */
    static final int MAX_WRITES = 10_000;
    static final int POLL_MS = 20;
    /** The time for clients to read their responses before a stopping broker closes their connections. */
    static final int LINGER_MS = 100;

    private record InDoubtWrite(TopicIdPartition partition, UncommittedBatch batch, ProduceResult failure,
            ProduceListener listener, long deadlineMs) {
        InDoubtWrite waitingFrom(long nowMs) {
            return new InDoubtWrite(partition, batch, failure, listener,
                    Math.min(batch.deadlineMs(), nowMs + MAX_WAIT_MS));
        }
    }

    /** Asks the leader in an epoch where an earlier epoch ends in its log. */
    private record EpochQuery(int currentEpoch, int askedEpoch) {}

    private final Shard shard;
    private final Clock clock;
    private final Supplier<ClusterImage> images;
    private final Peers peers;
    /** The brokers that have a request in flight. */
    private final Set<Integer> asked = ConcurrentHashMap.newKeySet();
    private List<InDoubtWrite> writes = new ArrayList<>();
    private boolean isPolling;
    private long idleFromMs = Long.MIN_VALUE;

    InDoubtWrites(Shard shard, Clock clock, Supplier<ClusterImage> images, Peers peers) {
        this.shard = shard;
        this.clock = clock;
        this.images = images;
        this.peers = peers;
    }

    /** Answers a write with its success if a later leader commits it in time, and otherwise with the failure. */
    void resolve(TopicIdPartition partition, UncommittedBatch batch, ProduceResult failure,
            ProduceListener listener) {
        shard.requireOwner(this);
        InDoubtWrite write = new InDoubtWrite(partition, batch, failure, listener, batch.deadlineMs())
                .waitingFrom(clock.monotonicMs());
        if (writes.size() < MAX_WRITES && mayWait(write) && schedulePoll(0))
            writes.add(write);
        else
            listener.answered(failure);
    }

    private boolean mayWait(InDoubtWrite write) {
        return clock.monotonicMs() < write.deadlineMs() && successor(write) != null;
    }

    /** Returns the write's partition if it has a leader in a later epoch, otherwise null. */
    private @Nullable PartitionImage successor(InDoubtWrite write) {
        PartitionImage now = images.get().topics().partition(write.partition().topicId(),
                write.partition().partition());
        return now != null && now.leader() != PartitionImage.NO_LEADER
                && now.leaderEpoch() > write.batch().leaderEpoch() ? now : null;
    }

    /** Returns false if the shard has stopped. */
    private boolean schedulePoll(int delayMs) {
        try {
            if (!isPolling)
                shard.schedule(delayMs, this::poll);
            isPolling = true;
            return true;
        } catch (RejectedExecutionException stopped) {
            return false;
        }
    }

    private void poll() {
        isPolling = false;
        boolean continues = !writes.isEmpty() && schedulePoll(POLL_MS);
        answer(write -> continues && mayWait(write) ? null : write.failure());
        Map<Integer, Map<TopicIdPartition, EpochQuery>> byLeader = new HashMap<>();
        for (InDoubtWrite write : writes) {
            PartitionImage now = successor(write);
            if (now != null && !asked.contains(now.leader()))
                byLeader.computeIfAbsent(now.leader(), _ -> new HashMap<>()).putIfAbsent(write.partition(),
                        new EpochQuery(now.leaderEpoch(), write.batch().leaderEpoch()));
        }
        byLeader.forEach(this::ask);
    }

    /** A fetch beyond every log's end diverges (KIP-595): it gets the epoch's end, the log's offsets, and no records. */
    private void ask(int leader, Map<TopicIdPartition, EpochQuery> queries) {
        OneOffFetch fetch = OneOffFetch.asBroker(1);
        queries.forEach((partition, query) -> fetch.add(partition, Long.MAX_VALUE, query.currentEpoch(),
                query.askedEpoch()));
        asked.add(leader);
        peers.send(leader, OneOffFetch.VERSION, fetch.request(), MAX_WAIT_MS, response -> {
            asked.remove(leader);
            if (response != null)
                shard.dispatch(() -> onResponse(queries, fetch.read(response)), () -> {});
        });
    }

    private void onResponse(Map<TopicIdPartition, EpochQuery> queries,
            Map<TopicIdPartition, PartitionData> logs) {
        logs.values().removeIf(log -> log.errorCode() != Errors.NONE.code());
        Function<InDoubtWrite, @Nullable PartitionData> logOf = write -> {
            EpochQuery query = queries.get(write.partition());
            return query != null && query.askedEpoch() == write.batch().leaderEpoch()
                    ? logs.get(write.partition()) : null;
        };
        answer(write -> resultOf(write, logOf.apply(write)));
        // The new leader has these batches, and is waiting for slow followers. An error now would certainly duplicate them.
        writes.replaceAll(write -> logOf.apply(write) != null
                ? write.waitingFrom(clock.monotonicMs()) : write);
    }

    /** Returns null while the outcome is open. Below its start, a log has no epochs that could prove anything. */
    private static @Nullable ProduceResult resultOf(InDoubtWrite write, @Nullable PartitionData log) {
        if (log == null)
            return null;
        ProduceResult success = write.batch().success();
        boolean hasBatch = log.divergingEpoch().epoch() == write.batch().leaderEpoch()
                && log.divergingEpoch().endOffset() > success.lastOffset()
                && log.logStartOffset() <= success.baseOffset();
        if (!hasBatch)
            return write.failure();
        return log.highWatermark() > success.lastOffset() ? success : null;
    }

    /** Answers the writes that have a result. A listener may add further ones. */
    private void answer(Function<InDoubtWrite, @Nullable ProduceResult> results) {
        List<InDoubtWrite> before = writes;
        writes = new ArrayList<>();
        for (InDoubtWrite write : before) {
            ProduceResult result = results.apply(write);
            if (result == null) {
                writes.add(write);
            } else {
                idleFromMs = clock.monotonicMs() + LINGER_MS;
                write.listener().answered(result);
            }
        }
    }

    /** Returns a future that completes when the clients' connections may be closed. Safe on any thread. */
    CompletableFuture<Void> whenIdle() {
        CompletableFuture<Void> idle = new CompletableFuture<>();
        completeWhenIdle(idle, 0);
        return idle;
    }

    private void completeWhenIdle(CompletableFuture<Void> idle, int delayMs) {
        try {
            shard.schedule(delayMs, () -> {
                if (writes.isEmpty() && clock.monotonicMs() >= idleFromMs)
                    idle.complete(null);
                else
                    completeWhenIdle(idle, POLL_MS);
            });
        } catch (RejectedExecutionException stopped) {
            idle.complete(null);
        }
    }
}
