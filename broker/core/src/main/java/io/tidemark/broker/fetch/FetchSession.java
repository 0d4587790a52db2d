package io.tidemark.broker.fetch;

import io.tidemark.broker.fetch.TopicResolver.Resolved;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.common.budget.MemoryAccount;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.fetch.PartitionFinder;
import io.tidemark.replication.fetch.ShardFetchSession;
import io.tidemark.replication.fetch.ShardFetchSession.FetchParams;
import io.tidemark.replication.fetch.ShardFetchSession.PartitionResult;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that a client fetches, with their positions, across requests. One fetch is processed at a time. A
 * fetch over several shards completes on all of them as soon as one has enough records. Owned by the connection's
 * shard.
 */
public final class FetchSession {
    /** The heap that an empty session uses, and what each partition adds on both shards, without its topic's name. */
    private static final int SESSION_BYTES = 1_000;
    private static final int PARTITION_BYTES = 470;

    /** A follower gets this much whatever it has asked for, so that each shard can add a batch of the default size. */
    private static final int MIN_FOLLOWER_LIMIT_BYTES = 24 << 20;

    /** A list that has had more changes is not kept, since the session's budget does not count it. */
    private static final int MAX_KEPT_CHANGES = 64;
    private static final FetchParams NO_LIMITS = new FetchParams(0, 0, 0);

    /**
     * The result for one partition.
     *
     * @param exists whether the partition exists in the metadata
     * @param offset as in {@link PartitionResult}; -1 if the partition does not exist
     */
    public record SessionResult(FetchKey key, FetchedPartition partition, boolean exists, long offset) {
        /** Returns the result for a partition that was not looked for on any shard, or no longer exists. */
        public static SessionResult failed(FetchKey key, Errors error) {
            return new SessionResult(key, FetchedPartition.failed(error), false, -1);
        }
    }

    /**
     * The part of the session on one shard. Only that shard may access {@code shardFetchSession}. It also has
     * {@code changes} and {@code limits} from the start of a fetch until the part has answered.
     */
    private final class ShardPart {
        private final ShardReplicas on;
        private final ShardFetchSession shardFetchSession;
        private final Runnable fetchThere = this::fetchThere;
        private final Consumer<List<PartitionResult>> onFound = this::onFound;
        private final Runnable completeThere;
        private List<Runnable> changes = new ArrayList<>();
        private FetchParams limits = NO_LIMITS;

        /** The number of partitions after {@code changes} are applied. */
        private int size;

        /** Whether the current fetch waits for its answer. */
        private boolean isAwaited;

        ShardPart(ShardReplicas on) {
            this.on = on;
            shardFetchSession = new ShardFetchSession(on.shard(), on.clock(), new HostedPartitions(on));
            completeThere = shardFetchSession::completeNow;
        }

        void fetch(FetchParams params) {
            limits = params;
            onShardOf(this, fetchThere);
        }

        private void fetchThere() {
            changes.forEach(Runnable::run);
            if (changes.size() > MAX_KEPT_CHANGES)
                changes = new ArrayList<>();
            changes.clear();
            shardFetchSession.fetch(limits, onFound);
        }

        private void onFound(List<PartitionResult> found) {
            if (shard.inShard())
                rounds.answered(this, found);
            else
                run(shard, () -> rounds.answered(this, found));
        }
    }

    /** A partition gets another part when the broker gains its replica, or the replica changes its shard. */
    private record ResolvedPartition(TopicIdPartition id, ShardPart part) {}

    private final Shard shard;
    private final ReplicaHost replicas;
    private final TopicResolver topics;
    private final Map<FetchKey, ResolvedPartition> resolved = new LinkedHashMap<>();
    private final Map<TopicIdPartition, FetchKey> keys = new HashMap<>();

    /** Partitions that do not exist in the metadata, with the fetch to use once they do. */
    private final Map<FetchKey, PartitionFetch> unresolved = new LinkedHashMap<>();
    /** In the order in which the client has sent its positions, so those that last got records are at the end. */
    private final SequencedMap<FetchKey, PartitionFetch> wanted = new LinkedHashMap<>();
    private final List<ShardPart> parts = new ArrayList<>(1);
    private final MemoryAccount memory;
    private final FetchRounds rounds = new FetchRounds();
    private long bytes = SESSION_BYTES;
    private boolean isClosed;

    FetchSession(Shard shard, ReplicaHost replicas, TopicResolver topics, MemoryBudget budget) {
        this.shard = shard;
        this.replicas = replicas;
        this.topics = topics;
        memory = new MemoryAccount(budget);
    }

    // ---- partitions; changed only while no fetch is in progress

    /** Adds a partition, or updates the client's position in it. */
    public void put(FetchKey key, PartitionFetch fetch) {
        if (wanted.putLast(key, fetch) == null)
            bytes += bytesOf(key);
        switch (topics.resolve(key)) {
            case Resolved.Known(TopicIdPartition partition) -> put(key, partition, fetch);
            case Resolved.Unknown _ -> {
                take(key);
                unresolved.put(key, fetch);
            }
        }
    }

    private void put(FetchKey key, TopicIdPartition partition, PartitionFetch fetch) {
        unresolved.remove(key);
        ShardPart part = partOn(replicas.of(partition.topicPartition()));
        ResolvedPartition before = resolved.get(key);
        if (before == null || !before.id().equals(partition) || !before.part().equals(part)) {
            take(key);
            resolved.put(key, new ResolvedPartition(partition, part));
            part.size++;
            keys.put(partition, key);
        }
        part.changes.add(() -> part.shardFetchSession.put(partition, fetch));
    }

    private ShardPart partOn(ShardReplicas on) {
        for (int i = 0; i < parts.size(); i++) {
            if (parts.get(i).on.equals(on))
                return parts.get(i);
        }
        parts.add(new ShardPart(on));
        return parts.getLast();
    }

    /** Removes a partition. */
    public void drop(FetchKey key) {
        if (wanted.remove(key) != null)
            bytes -= bytesOf(key);
        unresolved.remove(key);
        take(key);
    }

    private void take(FetchKey key) {
        if (!(resolved.remove(key) instanceof ResolvedPartition(TopicIdPartition partition, ShardPart part)))
            return;
        keys.remove(partition);
        part.size--;
        part.changes.add(() -> part.shardFetchSession.remove(partition));
    }

    /** Returns whether the session has no partitions. */
    public boolean isEmpty() {
        return wanted.isEmpty();
    }

    private static int bytesOf(FetchKey key) {
        return PARTITION_BYTES + key.topic().length();
    }

    /** Returns whether the memory budget has room for the partitions that were added since the last fetch. */
    public boolean fitsBudget() {
        return bytes <= memory.bytes() || memory.admits(bytes - memory.bytes());
    }

    /** Returns whether a fetch could wait for a stuck shard, although another broker leads one of the partitions. */
    public boolean hasHandedOverPartition() {
        return keys.keySet().stream().anyMatch(replicas::isHandedOver);
    }

    /** Tells a connection which shards have a part in each fetch. */
    public void noteShardsOn(ClientConnection connection) {
        for (int i = 0; i < parts.size(); i++) {
            if (parts.get(i).size > 0)
                connection.uses(parts.get(i).on.shard());
        }
    }

    /** Returns null if one shard has all partitions; otherwise the {@link ShardHints hint} for each partition. */
    @Nullable
    ToIntFunction<FetchKey> outliers() {
        if (parts.size() <= 1)
            return null;
        ShardPart largest = largestPart();
        if (largest.size == resolved.size())
            return null;
        return key -> resolved.get(key) instanceof ResolvedPartition(TopicIdPartition id, ShardPart part)
                && !part.equals(largest) ? replicas.indexOf(id.topicPartition())
                        : ShardHints.NONE;
    }

    private ShardPart largestPart() {
        ShardPart largest = parts.getFirst();
        for (int i = 1; i < parts.size(); i++) {
            if (parts.get(i).size > largest.size)
                largest = parts.get(i);
        }
        return largest;
    }

    // ---- fetches

    /**
     * Takes one fetch after the other over all shards. A part on the session's own shard may answer during any call to it,
     * and the last answer may begin the next fetch. So each loop over the parts checks that its fetch is still current.
     */
    private final class FetchRounds {
        /** The number of the current fetch. */
        private long current;

        /** Null between two fetches. */
        private @Nullable Consumer<List<SessionResult>> done;
        private List<SessionResult> answers = List.of();
        private int maxBytes;
        private int awaitedParts;
        private boolean isForced;

        /** @param failed the results that need no shard */
        void begin(FetchParams params, List<SessionResult> failed, Consumer<List<SessionResult>> whenDone) {
            long round = ++current;
            done = whenDone;
            answers = failed.isEmpty() ? List.of() : new ArrayList<>(failed);
            maxBytes = params.maxBytes();
            isForced = false;
            for (int i = 0; i < parts.size(); i++) {
                parts.get(i).isAwaited = parts.get(i).size > 0;
                if (parts.get(i).isAwaited)
                    awaitedParts++;
                else
                    applyChanges(parts.get(i));
            }
            FetchParams each = params.splitOver(awaitedParts);
            if (awaitedParts == 0)
                finish();
            for (int i = 0; i < parts.size() && isRunning(round); i++) {
                if (parts.get(i).isAwaited)
                    parts.get(i).fetch(isForced ? each.withoutWait() : each);
            }
        }

        private boolean isRunning(long round) {
            return done != null && round == current;
        }

        private void answered(ShardPart part, List<PartitionResult> found) {
            if (isClosed) {
                found.forEach(each -> each.data().release());
                return;
            }
            part.isAwaited = false;
            if (answers.isEmpty() && !found.isEmpty())
                answers = new ArrayList<>(found.size());
            for (int i = 0; i < found.size(); i++)
                add(found.get(i));
            if (--awaitedParts == 0)
                finish();
            else
                forceComplete();
        }

        private void add(PartitionResult partitionResult) {
            FetchKey key = keys.get(partitionResult.partition());
            if (key == null) {
                partitionResult.data().release();
                return;
            }
            if (mayBeRecreated(partitionResult.data().error())) {
                unresolved.put(key, wanted.get(key));
                if (topics.resolve(key) instanceof Resolved.Unknown(Errors error)) {
                    partitionResult.data().release();
                    answers.add(SessionResult.failed(key, error));
                    return;
                }
            }
            answers.add(new SessionResult(key, partitionResult.data(), true, partitionResult.offset()));
        }

        void forceComplete() {
            if (isForced)
                return;
            isForced = true;
            long round = current;
            for (int i = 0; i < parts.size() && isRunning(round); i++) {
                if (parts.get(i).isAwaited)
                    onShardOf(parts.get(i), parts.get(i).completeThere);
            }
        }

        private void finish() {
            if (parts.size() > 1 && bytesOfAnswers() > maxBytes)
                withholdExcess();
            Consumer<List<SessionResult>> receiver = Objects.requireNonNull(done);
            List<SessionResult> results = answers;
            done = null;
            answers = List.of();
            receiver.accept(results);
        }

        private long bytesOfAnswers() {
            long sum = 0;
            for (int i = 0; i < answers.size(); i++)
                sum += answers.get(i).partition().bytes();
            return sum;
        }

        /**
         * Each shard returns its first batch however large it is, but only one batch of a response may exceed the limit
         * (KIP-74): clients and followers refuse much larger responses. The next fetch reads the others again.
         */
        private void withholdExcess() {
            Map<FetchKey, Integer> indexes = new HashMap<>();
            for (int i = 0; i < answers.size(); i++) {
                if (answers.get(i).partition().bytes() > 0)
                    indexes.put(answers.get(i).key(), i);
            }
            long keptBytes = 0;
            for (Map.Entry<FetchKey, PartitionFetch> each : wanted.entrySet()) {
                Integer index = indexes.get(each.getKey());
                if (index == null)
                    continue;
                int size = answers.get(index).partition().bytes();
                if (keptBytes == 0 || keptBytes + size <= limitOf(each.getValue().reader()))
                    keptBytes += size;
                else
                    answers.set(index, withhold(answers.get(index)));
            }
        }

        private int limitOf(FetchReader reader) {
            return reader instanceof FetchReader.Consumer ? maxBytes
                    : Math.max(maxBytes, MIN_FOLLOWER_LIMIT_BYTES);
        }

        private SessionResult withhold(SessionResult result) {
            ResolvedPartition from = Objects.requireNonNull(resolved.get(result.key()));
            int size = result.partition().bytes();
            onShardOf(from.part(),
                    () -> from.part().shardFetchSession.withheld(from.id(), result.offset(), size));
            return new SessionResult(result.key(), result.partition().withoutRecords(), true,
                    result.offset());
        }
    }

    /**
     * Returns whether the error may mean that the topic was deleted and created again, so that its name must be
     * resolved again. A broker that no longer has a deleted partition returns NOT_LEADER_OR_FOLLOWER.
     */
    private static boolean mayBeRecreated(Errors error) {
        return error == Errors.UNKNOWN_TOPIC_OR_PARTITION || error == Errors.UNKNOWN_TOPIC_ID
                || error == Errors.NOT_LEADER_OR_FOLLOWER;
    }

    /**
     * Reads records, and waits for more if there are too few. Must not be called while another fetch is in progress.
     *
     * @param done called once with the partitions that have changed, unless the session is closed first
     */
    public void fetch(FetchParams fetchParams, Consumer<List<SessionResult>> done) {
        if (rounds.done != null)
            throw new IllegalStateException("concurrent fetches in one session");
        memory.set(bytes);
        List<SessionResult> failed = resolveAgain();
        rounds.begin(failed.isEmpty() ? fetchParams : fetchParams.withoutWait(), failed, done);
    }

    private List<SessionResult> resolveAgain() {
        if (unresolved.isEmpty())
            return List.of();
        List<SessionResult> failed = new ArrayList<>();
        Map.copyOf(unresolved).forEach((key, fetch) -> {
            switch (topics.resolve(key)) {
                case Resolved.Known(TopicIdPartition partition) -> put(key, partition, fetch);
                case Resolved.Unknown(Errors error) -> {
                    take(key);
                    failed.add(SessionResult.failed(key, error));
                }
            }
        });
        return Collections.unmodifiableList(failed);
    }

    /** Completes a waiting fetch with the records that are available now. */
    public void forceComplete() {
        rounds.forceComplete();
    }

    /** Closes the session; a fetch in progress is not answered. */
    public void close() {
        isClosed = true;
        memory.close();
        rounds.done = null;
        for (ShardPart part : parts)
            onShardOf(part, part.shardFetchSession::close);
    }

    // ---- tasks on other shards

    private static void applyChanges(ShardPart part) {
        List<Runnable> changes = part.changes;
        if (changes.isEmpty())
            return;
        part.changes = new ArrayList<>();
        onShardOf(part, () -> changes.forEach(Runnable::run));
    }

    private static void onShardOf(ShardPart part, Runnable task) {
        run(part.on.shard(), task);
    }

    /** Runs a task on a shard, at once if this is the current one. A shard rejects tasks only while the node stops. */
    private static void run(Shard where, Runnable task) {
        where.dispatch(task, () -> {});
    }

    @Override
    public String toString() {
        return "a fetch session of " + wanted.size() + " partitions";
    }

    /** Finds the partitions of one shard for fetches. */
    private record HostedPartitions(ShardReplicas on) implements PartitionFinder {
        @Override
        public @Nullable Partition find(TopicIdPartition id) {
            return on.find(id) instanceof ShardReplicas.PartitionLookup.Hosted(Partition partition)
                    ? partition
                    : null;
        }

        @Override
        public Errors errorForMissing(TopicIdPartition id) {
            return on.find(id) instanceof ShardReplicas.PartitionLookup.Unavailable(Errors error) ? error
                    : Errors.NOT_LEADER_OR_FOLLOWER;
        }
    }
}
