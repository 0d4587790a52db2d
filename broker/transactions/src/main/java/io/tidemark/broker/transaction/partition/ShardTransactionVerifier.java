package io.tidemark.broker.transaction.partition;

import io.tidemark.broker.peer.AwaitedResponse;
import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.peer.RetryPolicy;
import io.tidemark.broker.replica.ShardReplicas.PartitionLookup;
import io.tidemark.broker.transactional.TransactionalProducer;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.Partition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Verifies transactional writes to the partitions of one shard. Calls of one producer for one partition are queued, and
 * only the first one is sent to the coordinator; the others get the same result, or find the transaction open in the
 * log. Owned by the shard.
 */
final class ShardTransactionVerifier {
    /** The most calls that wait; a further one fails with a retriable error. */
    static final int MAX_WAITING = 10_000;

    /** How long an unavailable coordinator is retried, in milliseconds: much longer than a failover takes. */
    static final int MAX_COORDINATOR_RETRY_MS = 5_000;

    /**
     * How long a coordinator may take to respond, in milliseconds: longer than it waits for its replicas. Requests to
     * a broker that is unreachable or fenced fail sooner.
     */
    static final int RESPONSE_TIMEOUT_MS = 8_000;

    /**
     * A pause is this fraction of the time already waited, so that many retries do not flood a coordinator that is
     * gone.
     */
    private static final int PAUSE_PART = 4;

    /**
     * The backoff between two requests to a coordinator.
     *
     * @param pauseMs the longest pause while the producer's last transaction still ends, and the shortest one while
     *             there is no coordinator
     * @param maxMs how long to retry while the producer's last transaction still ends
     */
    record RetryBackoff(int pauseMs, int maxMs) {}

    /**
     * A write that waits for verification.
     *
     * @param needsVerification whether the coordinator has to verify it; otherwise it is always allowed
     */
    record PendingWrite(TransactionalProducer producer, boolean isAdded, boolean needsVerification,
            Consumer<Errors> callback) {
        boolean isLike(PendingWrite other) {
            return producer.equals(other.producer) && isAdded == other.isAdded;
        }
    }

    /** The writes that are verified by one request. */
    private record Transaction(TransactionalProducer producer, boolean isAdded) {}

    private record Key(TopicPartition partition, long producerId) {}

    /** The queue of one producer and partition; never empty while a request is under way. */
    private static final class PendingWrites {
        private final Key key;
        private final Queue<PendingWrite> queue = new ArrayDeque<>(2);

        /** When the first write arrived. */
        private long startNanos;

        /** The leader epoch of the partition when the request was sent. */
        private int leaderEpoch;

        /** Whether a marker was appended since the request: the response may be from before it. */
        private boolean isOvertaken;

        PendingWrites(Key key) {
            this.key = key;
        }

        PendingWrite first() {
            return queue.element();
        }
    }

    private final Shard shard;
    private final Clock clock;
    private final Function<TopicPartition, PartitionLookup> partitions;
    private final ToIntFunction<String> coordinators;
    private final Peers peers;
    private final RetryBackoff retryBackoff;
    private final Map<Key, PendingWrites> pendingByKey = new HashMap<>();

    /** The requests that are sent at the end of this turn of the shard. */
    private Map<Transaction, List<PendingWrites>> unsent = new LinkedHashMap<>();
    private int waiting;

    /**
     * Creates a verifier without pending writes.
     *
     * @param partitions finds a partition of the shard
     * @param coordinators returns the broker that coordinates a transactional id, or {@link PartitionImage#NO_LEADER}
     */
    ShardTransactionVerifier(Shard shard, Clock clock, Function<TopicPartition, PartitionLookup> partitions,
            ToIntFunction<String> coordinators, Peers peers, RetryBackoff retryBackoff) {
        this.shard = shard;
        this.clock = clock;
        this.partitions = partitions;
        this.coordinators = coordinators;
        this.peers = peers;
        this.retryBackoff = retryBackoff;
    }

    Shard shard() {
        return shard;
    }

    void addOrVerify(TopicPartition partition, PendingWrite write) {
        shard.requireOwner(this);
        Key key = new Key(partition, write.producer().id());
        PendingWrites pending = pendingByKey.get(key);
        Errors localResult = pending == null ? localResult(partition, write) : null;
        if (localResult != null) {
            write.callback().accept(localResult);
            return;
        }
        if (waiting >= MAX_WAITING) {
            write.callback().accept(Errors.COORDINATOR_NOT_AVAILABLE);
            return;
        }
        waiting++;
        if (pending != null) {
            pending.queue.add(write);
            return;
        }
        PendingWrites added = new PendingWrites(key);
        added.queue.add(write);
        pendingByKey.put(key, added);
        begin(added);
    }

    /** The result if it is known without the coordinator; otherwise null. */
    private @Nullable Errors localResult(TopicPartition at, PendingWrite write) {
        return switch (partitions.apply(at)) {
            case PartitionLookup.Unavailable(Errors error) -> error;
            case PartitionLookup.Hosted(Partition partition) when !partition.isLeader() ->
                Errors.NOT_LEADER_OR_FOLLOWER;
            case PartitionLookup.Hosted(Partition partition) -> localResult(partition, write);
        };
    }

    private static @Nullable Errors localResult(Partition partition, PendingWrite write) {
        TransactionalProducer producer = write.producer();
        // While the partition is held, a marker may be waiting that is not in the log yet.
        boolean isOpen = !partition.isMoveCompleting()
                && partition.log().isInTransaction(producer.id(), producer.epoch());
        return isOpen || !write.needsVerification() ? Errors.NONE : null;
    }

    /** Called before a marker of the producer is appended. */
    void onMarker(TopicPartition partition, long producerId) {
        shard.requireOwner(this);
        PendingWrites pending = pendingByKey.get(new Key(partition, producerId));
        if (pending != null)
            pending.isOvertaken = true;
    }

    // ---- requests

    private void begin(PendingWrites pending) {
        pending.startNanos = clock.monotonicNanos();
        enqueue(pending);
    }

    /** Adds the first write of a queue to the requests of this turn. */
    private void enqueue(PendingWrites pending) {
        int leaderEpoch = leaderEpoch(pending);
        if (leaderEpoch < 0) {
            fail(pending, Errors.NOT_LEADER_OR_FOLLOWER);
            return;
        }
        pending.leaderEpoch = leaderEpoch;
        pending.isOvertaken = false;
        if (unsent.isEmpty())
            shard.execute(this::send);
        unsent.computeIfAbsent(new Transaction(pending.first().producer(), pending.first().isAdded()),
                _ -> new ArrayList<>()).add(pending);
    }

    /** The epoch in which this broker leads the partition; -1 if it does not. */
    private int leaderEpoch(PendingWrites pending) {
        if (!(partitions
                .apply(pending.key.partition()) instanceof PartitionLookup.Hosted(Partition partition)))
            return -1;
        PartitionRegistration registration = partition.registration();
        return partition.isLeader() && registration != null ? registration.leaderEpoch() : -1;
    }

    private void send() {
        Map<Transaction, List<PendingWrites>> now = unsent;
        unsent = new LinkedHashMap<>();
        now.forEach(this::send);
    }

    private void send(Transaction transaction, List<PendingWrites> writes) {
        AddPartitionsToTxnCall call = new AddPartitionsToTxnCall(transaction.producer(),
                writes.stream().map(pending -> pending.key.partition()).toList());
        AwaitedResponse<ApiMessage> response = new AwaitedResponse<>(shard, 2 * RESPONSE_TIMEOUT_MS,
                message -> {
                    Map<TopicPartition, Errors> result = call.read(message);
                    for (PendingWrites pending : writes)
                        complete(pending, result.getOrDefault(pending.key.partition(),
                                Errors.COORDINATOR_NOT_AVAILABLE));
                });
        int coordinator = coordinators.applyAsInt(transaction.producer().transactionalId());
        if (coordinator == PartitionImage.NO_LEADER)
            response.complete(null);
        else
            peers.send(coordinator, AddPartitionsToTxnCall.VERSION, call.request(transaction.isAdded()),
                    RESPONSE_TIMEOUT_MS, response::arrived);
    }

    // ---- responses

    private void complete(PendingWrites pending, Errors result) {
        if (result == Errors.NONE) {
            if (pending.isOvertaken || pending.leaderEpoch != leaderEpoch(pending))
                enqueue(pending);
            else {
                completeFirst(pending, Errors.NONE);
                processNext(pending);
            }
            return;
        }
        long waitedMs = TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - pending.startNanos);
        if (waitedMs < retryMs(result))
            shard.schedule(pauseMs(result, waitedMs), () -> enqueue(pending));
        else
            fail(pending, result);
    }

    /** Markers reach the partitions within a few milliseconds; the next transaction should not wait longer. */
    private long pauseMs(Errors result, long waitedMs) {
        return result == Errors.CONCURRENT_TRANSACTIONS
                ? Math.min(retryBackoff.pauseMs(), RetryPolicy.AWAITED.pauseMs(waitedMs))
                : Math.max(retryBackoff.pauseMs(), waitedMs / PAUSE_PART);
    }

    /** How long to retry after this error. */
    private int retryMs(Errors result) {
        return switch (result) {
            case CONCURRENT_TRANSACTIONS -> retryBackoff.maxMs();
            case NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE ->
                MAX_COORDINATOR_RETRY_MS;
            default -> 0;
        };
    }

    private void completeFirst(PendingWrites pending, Errors error) {
        PendingWrite first = pending.queue.remove();
        waiting--;
        first.callback().accept(error);
    }

    /** Equal writes behind the first one fail with it: none of them may overtake its retry. */
    private void fail(PendingWrites pending, Errors error) {
        PendingWrite first = pending.first();
        for (int left = pending.queue.size(); left > 0 && pending.first().isLike(first); left--)
            completeFirst(pending, error);
        processNext(pending);
    }

    /**
     * Admits all writes that need no coordinator and sends a request for the next one that does. The queue stays
     * registered meanwhile: a callback may add to it.
     */
    private void processNext(PendingWrites pending) {
        while (!pending.queue.isEmpty()) {
            Errors localResult = localResult(pending.key.partition(), pending.first());
            if (localResult == null) {
                begin(pending);
                return;
            }
            completeFirst(pending, localResult);
        }
        pendingByKey.remove(pending.key);
    }

    @Override
    public String toString() {
        return "the gate of " + shard + ", where " + waiting + " wait";
    }

    /** An AddPartitionsToTxn request of a broker, which verifies partitions or adds them, and its response. */
    private record AddPartitionsToTxnCall(TransactionalProducer producer, List<TopicPartition> partitions) {
        static final short VERSION = 5;

        /** @param isAdded whether to add the partitions; otherwise they are only verified */
        AddPartitionsToTxnRequestData request(boolean isAdded) {
            AddPartitionsToTxnTopicCollection topics = new AddPartitionsToTxnTopicCollection();
            for (TopicPartition each : partitions) {
                AddPartitionsToTxnTopic topic = topics.find(each.topic());
                if (topic == null) {
                    topic = new AddPartitionsToTxnTopic().setName(each.topic());
                    topics.add(topic);
                }
                topic.partitions().add(each.partition());
            }
            AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData();
            request.transactions().add(new AddPartitionsToTxnTransaction()
                    .setTransactionalId(producer.transactionalId())
                    .setProducerId(producer.id())
                    .setProducerEpoch(producer.epoch())
                    .setVerifyOnly(!isAdded)
                    .setTopics(topics));
            return request;
        }

        /** The result of each partition; empty without a response. */
        Map<TopicPartition, Errors> read(@Nullable ApiMessage message) {
            Map<TopicPartition, Errors> results = new HashMap<>();
            if (!(message instanceof AddPartitionsToTxnResponseData response))
                return results;
            Errors error = Errors.forCode(response.errorCode());
            if (error != Errors.NONE)
                partitions.forEach(each -> results.put(each, error));
            response.resultsByTransaction().forEach(transaction -> transaction.topicResults()
                    .forEach(topic -> topic.resultsByPartition()
                            .forEach(each -> results.put(
                                    new TopicPartition(topic.name(), each.partitionIndex()),
                                    translate(Errors.forCode(each.partitionErrorCode()))))));
            return results;
        }

        /**
         * This broker leads the partitions: a coordinator that does not know one of them is behind with its metadata.
         */
        private static Errors translate(Errors error) {
            return switch (error) {
                case UNKNOWN_TOPIC_OR_PARTITION, OPERATION_NOT_ATTEMPTED ->
                    Errors.COORDINATOR_LOAD_IN_PROGRESS;
                default -> error;
            };
        }
    }
}
