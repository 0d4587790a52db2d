package io.tidemark.broker.share.deadletter;

import io.tidemark.broker.api.TopicCreator;
import io.tidemark.broker.peer.BrokerClient;
import io.tidemark.broker.peer.BrokerClient.WriteOutcome;
import io.tidemark.broker.peer.FailureStreak;
import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.peer.RetryPolicy;
import io.tidemark.broker.replica.LocalLeader;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.share.DeadLetters;
import io.tidemark.broker.share.DeadLetters.GivenUp;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.LogLimiter;
import io.tidemark.replication.cold.ColdReader;
import io.tidemark.replication.fetch.LogScanner;
import io.tidemark.replication.fetch.LogScanner.Loaded;
import io.tidemark.replication.fetch.LogScanner.Unavailable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes what the leaders of share partitions have given up, and finds the queue of the dead-letter partition for it.
 * Owned by the shard, except {@link #write} and {@link #obstacle}, which are safe on any thread.
 */
public final class DeadLetterWriter implements DeadLetters {
    /** The minimum time between two warnings about the same subject, and the most subjects in that time. */
    static final int WARNING_MS = 60_000;
    private static final int MAX_WARNINGS = 100;

    /** The pause for letters that cannot be written until an operator acts. */
    static final int HOLD_MS = 5_000;

    /** The pause after a request to create a topic, which is in this broker's metadata a moment later. */
    static final int CREATION_PAUSE_MS = 200;

    /** How long a leader waits for its replicas. Long, since a batch that is sent again is doubled. */
    private static final int WRITE_TIMEOUT_MS = 30_000;

    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterWriter.class);

    /** @param why the cause and the remedy, in sentences */
    private record Obstacle(PendingLetters letters, String why) {}

    private final Shard shard;
    private final MetadataCache images;
    private final DeadLetterTopics topics;
    private final ReplicaHost replicas;
    private final Clock clock;
    private final Executor io;
    private final BrokerClient client;
    private final DeadLetterCounts counts;
    private final LogLimiter<String> warnings;
    private final CopyBudget budget = new CopyBudget();
    private final TopicCreator creator;
    private final Map<TopicIdPartition, LetterQueue> queues = new HashMap<>();

    /** The letters that wait while their topic is being created, by its name. */
    private final Map<String, List<PendingLetters>> awaitingTopics = new HashMap<>();

    /** The latest obstacle of each share partition that has pending letters. Any thread may read it. */
    private final Map<SharePartitionId, Obstacle> obstacles = new ConcurrentHashMap<>();

    /**
     * Creates a writer without letters.
     *
     * @param shard the one that applies the metadata
     * @param creator creates missing topics
     * @param peers sends letters to their leaders. It has connections of its own, since responses wait for replicas
     * @param io threads that may block
     */
    public DeadLetterWriter(Shard shard, MetadataCache images, ReplicaHost replicas, TopicCreator creator,
            Peers peers, Clock clock, Executor io) {
        this.shard = shard;
        this.images = images;
        this.replicas = replicas;
        this.creator = creator;
        this.clock = clock;
        this.io = io;
        topics = new DeadLetterTopics(images);
        client = new BrokerClient(shard, clock, images, peers, WRITE_TIMEOUT_MS);
        counts = new DeadLetterCounts(shard, topics::hasTopic);
        warnings = new LogLimiter<>(clock, WARNING_MS, MAX_WARNINGS);
    }

    /** Returns the counts of letters by group. */
    public MetricSource metrics() {
        return counts;
    }

    /** Returns why letters of a share partition cannot be written, with the remedy. Safe on any thread. */
    public Optional<String> obstacle(SharePartitionId partition) {
        return Optional.ofNullable(obstacles.get(partition)).map(Obstacle::why);
    }

    @Override
    public boolean hasTopic(String groupId) {
        return topics.hasTopic(groupId);
    }

    /** If the shard takes no more tasks, the records stay as they are until the partition's next leader. */
    @Override
    public void write(GivenUp records, Runnable done) {
        TopicImage source = images.get().topics().topic(records.partition().topicId());
        if (!topics.hasTopic(records.partition().groupId()))
            done.run();
        else if (source != null)
            shard.dispatch(() -> route(new PendingLetters(records, source.name(), done)), () -> {});
    }

    private void route(PendingLetters letters) {
        switch (topics.of(letters.records())) {
            // The next leader finds the records as they are, and gives them up again.
            case Destination.NextLeader _ -> clearObstacle(letters);
            case Destination.None _ -> {
                clearObstacle(letters);
                letters.end();
            }
            case Destination.Missing(CreatableTopic topic) -> create(topic, letters);
            case Destination.Unusable(String why) -> hold(letters, why);
            case Destination.Found found ->
                queues.computeIfAbsent(found.partition(), LetterQueue::new).add(letters);
        }
    }

    private void create(CreatableTopic topic, PendingLetters letters) {
        List<PendingLetters> waiting = awaitingTopics.computeIfAbsent(topic.name(), _ -> new ArrayList<>());
        waiting.add(letters);
        if (waiting.size() > 1)
            return;
        creator.create(List.of(topic), null, result -> shard.schedule(CREATION_PAUSE_MS, () -> {
            awaitingTopics.remove(topic.name());
            waiting.forEach(result.isRefused() ? held -> hold(held, result.problem()) : this::route);
        }));
    }

    /** Tries again later. Meanwhile the records stay in their share partition, and other letters go on. */
    private void hold(PendingLetters letters, String why) {
        warn("Share group %s is holding records that it cannot dead-letter"
                .formatted(ConfigKey.quote(letters.groupId())), why);
        counts.failed(letters.groupId());
        setObstacle(letters, why);
        shard.schedule(HOLD_MS, () -> route(letters));
    }

    private void setObstacle(PendingLetters letters, String why) {
        obstacles.put(letters.records().partition(), new Obstacle(letters, why));
    }

    /** Keeps the obstacle of other letters of the same share partition. */
    private void clearObstacle(PendingLetters letters) {
        obstacles.computeIfPresent(letters.records().partition(),
                (_, known) -> known.letters().equals(letters) ? null : known);
    }

    /** @param subject what the warning is about, such as a group; it begins the line */
    private void warn(String subject, String sentences) {
        warnings.admit(subject).ifPresent(_ -> LOG.warn("{}: {}", subject, sentences));
    }

    @Override
    public String toString() {
        return "the letters for " + queues.size() + " dead-letter partitions";
    }

    /**
     * The letters for one partition of a dead-letter topic. One batch at a time is built and sent; what comes meanwhile
     * is in the next one.
     */
    final class LetterQueue {
        /** The maximum number of letters in a batch. */
        static final int MAX_LETTERS = 1_000;

        /** The pause for letters whose records cannot be read now; the queue goes on without them. */
        private static final int UNREADABLE_PAUSE_MS = 500;

        /** Warns of failures that have lasted this long: a change of leaders takes less. */
        private static final int LONG_FAILURE_MS = 1_250;

        /** The number of pending letters that are looked at in one task of the shard. */
        private static final int SLICE = 256;

        /** How much of a source's log is read at once, except for a single larger batch. */
        private static final int READ_BYTES = 1 << 20;

        /** The errors with which a leader will never take a batch as it is. */
        private static final Set<Errors> REFUSALS = Set.of(Errors.MESSAGE_TOO_LARGE,
                Errors.RECORD_LIST_TOO_LARGE,
                Errors.INVALID_RECORD, Errors.INVALID_TIMESTAMP);

        private final TopicIdPartition partition;
        private final Deque<PendingLetters> waiting = new ArrayDeque<>();
        private final FailureStreak failures = new FailureStreak();
        private boolean isActive;
        private int maxLetters = MAX_LETTERS;

        /** What the batch that is being built has of the budget. */
        private long reservedBytes;

        LetterQueue(TopicIdPartition partition) {
            this.partition = partition;
        }

        void add(PendingLetters letters) {
            waiting.add(letters);
            if (!isActive)
                begin();
        }

        // ---- building a batch

        private void begin() {
            isActive = true;
            fill(new LetterBatch(maxLetters, clock.wallMs()));
        }

        private void fill(LetterBatch batch) {
            for (int i = 0; i < SLICE; i++) {
                PendingLetters next = batch.isFull() ? null : waiting.poll();
                if (next == null) {
                    finish(batch);
                    return;
                }
                if (!(topics.of(next.records()) instanceof Destination.Found found)
                        || !found.partition().equals(partition)) {
                    route(next);
                    continue;
                }
                batch.begin(next, found.maxBytes());
                if (found.isCopying()) {
                    reserve(Math.min(LetterBatch.FULL_BYTES + (long) found.maxBytes(),
                            CopyBudget.MAX_SHARE_BYTES),
                            () -> copy(batch, found.maxBytes()));
                    return;
                }
                while (!batch.isFull() && batch.nextOffset() <= next.records().lastOffset())
                    batch.add(RecordContent.NONE);
            }
            shard.execute(() -> fill(batch));
        }

        private void reserve(long bytes, Runnable then) {
            if (reservedBytes > 0) {
                then.run();
                return;
            }
            budget.acquire(bytes, () -> {
                reservedBytes = bytes;
                then.run();
            });
        }

        /** Reads the contents for the last part of the batch, and adds the letters. */
        private void copy(LetterBatch batch, int maxBytes) {
            PendingLetters letters = batch.parts().getLast().letters();
            long first = batch.nextOffset();
            long last = Math.min(letters.records().lastOffset(), first + batch.room() - 1);
            if (batch.isFull() || first > last) {
                fill(batch);
                return;
            }
            TopicIdPartition source = new TopicIdPartition(letters.records().partition().topicId(),
                    letters.records().partition().partition(), letters.topic());
            // A larger record may need its compression to fit into the topic, or into the heap.
            int maxRecordBytes = Math.min(maxBytes / 2, LetterBatch.FULL_BYTES);
            RecordCopier copier = new RecordCopier(
                    new RecordCopier.Wanted(first, last, maxRecordBytes, LetterBatch.FULL_BYTES));
            Consumer<Loaded> onRead = result -> shard.execute(() -> copied(batch, copier,
                    Math.min(copier.endOffset(source.topicPartition(), result), last + 1), maxBytes));
            new LocalLeader(replicas, source, letters.records().leaderEpoch()).dispatch(
                    leader -> new LogScanner(leader, io).load(first, READ_BYTES,
                            ColdReader::background, copier, onRead),
                    _ -> onRead.accept(new Unavailable()));
        }

        /** @param endOffset up to which the copier has all records that the log still has */
        private void copied(LetterBatch batch, RecordCopier copier, long endOffset, int maxBytes) {
            if (endOffset > batch.nextOffset()) {
                while (!batch.isFull() && batch.nextOffset() < endOffset)
                    batch.add(copier.copied().getOrDefault(batch.nextOffset(), RecordContent.NONE));
                copy(batch, maxBytes);
            } else if (!copier.isFirstTooLarge()) {
                postpone(batch);
            } else if (batch.size() == 0) {
                copyLarge(batch, copier.lastBatch(), maxBytes);
            } else {
                batch.close();
                fill(batch);
            }
        }

        private void postpone(LetterBatch batch) {
            PendingLetters unreadable = batch.removeEmptyPart();
            if (unreadable != null)
                shard.schedule(UNREADABLE_PAUSE_MS, () -> route(unreadable));
            fill(batch);
        }

        private void copyLarge(LetterBatch batch, ByteBuffer source, int maxBytes) {
            LargeLetter letter = new LargeLetter(source, batch.nextOffset(), batch.emptyLetter());
            try {
                io.execute(() -> {
                    try {
                        MemoryRecords complete = letter.toBatch(maxBytes);
                        shard.dispatch(() -> copiedLarge(batch, complete), () -> {});
                    } catch (IOException | RuntimeException e) {
                        shard.dispatch(() -> {
                            warn("Failed to compress a dead letter", e.toString());
                            postpone(batch);
                        }, () -> {});
                    }
                });
            } catch (RejectedExecutionException full) {
                postpone(batch);
            }
        }

        private void copiedLarge(LetterBatch batch, @Nullable MemoryRecords complete) {
            if (complete != null) {
                batch.addLarge(complete);
            } else {
                PendingLetters tooLarge = Objects.requireNonNull(batch.removeEmptyPart());
                hold(tooLarge,
                        "The record at offset %d is too large for %s. Raise max.message.bytes of that topic."
                                .formatted(tooLarge.nextOffset(), partition.topic()));
            }
            fill(batch);
        }

        // ---- sending it

        private void finish(LetterBatch batch) {
            if (batch.size() > 0) {
                PendingLetters without = batch.removeEmptyPart();
                if (without != null)
                    waiting.addFirst(without);
                client.write(partition, batch.records(), result -> answered(batch, result));
                return;
            }
            isActive = false;
            queues.remove(partition);
            // Last, since it may run another queue, whose callers may give up more.
            release();
        }

        private void release() {
            long bytes = reservedBytes;
            reservedBytes = 0;
            if (bytes > 0)
                budget.release(bytes);
        }

        private void answered(LetterBatch batch, WriteOutcome result) {
            release();
            if (result.error() == Errors.NONE)
                written(batch);
            else if (REFUSALS.contains(result.error()))
                refused(batch, result);
            else
                failed(batch, result);
        }

        private void written(LetterBatch batch) {
            failures.succeeded();
            maxLetters = Math.min(MAX_LETTERS, 2 * maxLetters);
            for (LetterBatch.Part each : batch.parts()) {
                counts.written(each.letters().groupId(), each.count());
                clearObstacle(each.letters());
                each.letters().endedBelow(each.endOffset());
            }
            putBack(batch);
            begin();
        }

        /** Tries smaller batches until it is clear which letter is refused. */
        private void refused(LetterBatch batch, WriteOutcome result) {
            maxLetters = Math.max(1, batch.size() / 2);
            if (batch.size() == 1)
                hold(batch.parts().getFirst().letters(),
                        "%s rejects them with %s. Change the config of that topic.".formatted(
                                partition.topicPartition(), describe(result)));
            else {
                countFailure(batch);
                putBack(batch);
            }
            begin();
        }

        private void failed(LetterBatch batch, WriteOutcome result) {
            countFailure(batch);
            long failingMs = failures.failed(clock.monotonicMs());
            if (failingMs >= LONG_FAILURE_MS) {
                String why = "%s is not accepting records: %s. %s".formatted(partition.topicPartition(),
                        describe(result), remedy(result.error()));
                warn("Share groups are waiting for their dead-letter topic", why);
                batch.parts().forEach(each -> setObstacle(each.letters(), why));
            }
            putBack(batch);
            shard.schedule(RetryPolicy.BACKGROUND.pauseMs(failingMs), this::begin);
        }

        /** The reason against a record says more than the message about its batch. */
        private static String describe(WriteOutcome result) {
            return result.refusals().values().stream().findFirst().map(why -> result.error() + ": " + why)
                    .orElse(result.why());
        }

        private static String remedy(Errors error) {
            return error == Errors.TOPIC_AUTHORIZATION_FAILED || error == Errors.CLUSTER_AUTHORIZATION_FAILED
                    ? "Grant the principals of the brokers Write on the topic."
                    : "Run \"tidemark cluster status\" for details.";
        }

        private void countFailure(LetterBatch batch) {
            batch.parts().forEach(each -> counts.failed(each.letters().groupId()));
        }

        /** Puts the letters that are still to be written back to the front of the queue, in their order. */
        private void putBack(LetterBatch batch) {
            for (LetterBatch.Part each : List.copyOf(batch.parts()).reversed()) {
                if (!each.letters().isDone())
                    waiting.addFirst(each.letters());
            }
        }

        @Override
        public String toString() {
            return waiting.size() + " pending letters for " + partition;
        }
    }
}
