package io.tidemark.broker.share.deadletter;

import io.tidemark.broker.peer.BrokerClient;
import io.tidemark.broker.peer.BrokerClient.WriteOutcome;
import io.tidemark.broker.replica.LocalLeader;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Backoff;
import io.tidemark.common.task.LogLimiter;
import io.tidemark.replication.cold.ColdReader;
import io.tidemark.replication.fetch.LogScanner;
import io.tidemark.replication.fetch.LogScanner.Loaded;
import io.tidemark.replication.fetch.LogScanner.Unavailable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The letters for one partition of a dead-letter topic. One batch at a time is built and sent; what comes meanwhile is in
 * the next one. Owned by the shard.
 */
final class LetterQueue {
    /** The maximum number of letters in a batch. */
    static final int MAX_LETTERS = 1_000;

    /** The pauses after failures double from the first to the second. */
    static final int MIN_PAUSE_MS = 20;
    static final int MAX_PAUSE_MS = 5_000;

    /** The pause for letters whose records cannot be read now; the queue goes on without them. */
    private static final int UNREADABLE_PAUSE_MS = 500;

    /** Warns of failures from this pause on: a change of leaders takes less. */
    private static final int LONG_PAUSE_MS = 1_000;

    /** The number of pending letters that are looked at in one task of the shard. */
    private static final int SLICE = 256;

    /** How much of a source's log is read at once, except for a single larger batch. */
    private static final int READ_BYTES = 1 << 20;

    /** The errors with which a leader will never take a batch as it is. */
    private static final Set<Errors> REFUSALS = Set.of(Errors.MESSAGE_TOO_LARGE, Errors.RECORD_LIST_TOO_LARGE,
            Errors.INVALID_RECORD, Errors.INVALID_TIMESTAMP);

    private static final Logger LOG = LoggerFactory.getLogger(LetterQueue.class);

    /** What the queues of all partitions share. */
    record Services(Shard shard, Clock clock, DeadLetterTopics topics, ReplicaHost replicas, Executor io,
            CopyBudget budget, BrokerClient client, DeadLetterCounts counts, LetterObstacles obstacles,
            LogLimiter<String> warnings) {
        /** @param subject what the warning is about, such as a group; it begins the line */
        void warn(String subject, String sentences) {
            warnings.admit(subject).ifPresent(_ -> LOG.warn("{}: {}", subject, sentences));
        }
    }

    private final TopicIdPartition partition;
    private final Services services;
    private final Consumer<PendingLetters> redirect;
    private final BiConsumer<PendingLetters, String> hold;
    private final Runnable onIdle;
    private final Deque<PendingLetters> waiting = new ArrayDeque<>();
    private boolean isActive;
    private int maxLetters = MAX_LETTERS;
    private int pauseMs = MIN_PAUSE_MS;

    /** What the batch that is being built has of the budget. */
    private long reservedBytes;

    /**
     * @param redirect called on the shard with letters that do not belong here, or not any more
     * @param hold called on the shard with letters whose next one the topic does not take, and the reason
     * @param onIdle called on the shard when the queue has no letters
     */
    LetterQueue(TopicIdPartition partition, Services services, Consumer<PendingLetters> redirect,
            BiConsumer<PendingLetters, String> hold, Runnable onIdle) {
        this.partition = partition;
        this.services = services;
        this.redirect = redirect;
        this.hold = hold;
        this.onIdle = onIdle;
    }

    void add(PendingLetters letters) {
        waiting.add(letters);
        if (!isActive)
            begin();
    }

    // ---- building a batch

    private void begin() {
        isActive = true;
        fill(new LetterBatch(maxLetters, services.clock().wallMs()));
    }

    private void fill(LetterBatch batch) {
        for (int i = 0; i < SLICE; i++) {
            PendingLetters next = batch.isFull() ? null : waiting.poll();
            if (next == null) {
                finish(batch);
                return;
            }
            if (!(services.topics().of(next.records()) instanceof Destination.Found found)
                    || !found.partition().equals(partition)) {
                redirect.accept(next);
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
        services.shard().execute(() -> fill(batch));
    }

    private void reserve(long bytes, Runnable then) {
        if (reservedBytes > 0) {
            then.run();
            return;
        }
        services.budget().acquire(bytes, () -> {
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
        Consumer<Loaded> onRead = result -> services.shard().execute(() -> copied(batch, copier,
                Math.min(copier.endOffset(source.topicPartition(), result), last + 1), maxBytes));
        new LocalLeader(services.replicas(), source, letters.records().leaderEpoch()).dispatch(
                leader -> new LogScanner(leader, services.io()).load(first, READ_BYTES,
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
            services.shard().schedule(UNREADABLE_PAUSE_MS, () -> redirect.accept(unreadable));
        fill(batch);
    }

    private void copyLarge(LetterBatch batch, ByteBuffer source, int maxBytes) {
        LargeLetter letter = new LargeLetter(source, batch.nextOffset(), batch.emptyLetter());
        try {
            services.io().execute(() -> {
                try {
                    MemoryRecords complete = letter.toBatch(maxBytes);
                    services.shard().dispatch(() -> copiedLarge(batch, complete), () -> {});
                } catch (IOException | RuntimeException e) {
                    services.shard().dispatch(() -> {
                        services.warn("Failed to compress a dead letter", e.toString());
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
            hold.accept(tooLarge,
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
            services.client().write(partition, batch.records(), result -> answered(batch, result));
            return;
        }
        isActive = false;
        onIdle.run();
        // Last, since it may run another queue, whose callers may give up more.
        release();
    }

    private void release() {
        long bytes = reservedBytes;
        reservedBytes = 0;
        if (bytes > 0)
            services.budget().release(bytes);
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
        pauseMs = MIN_PAUSE_MS;
        maxLetters = Math.min(MAX_LETTERS, 2 * maxLetters);
        for (LetterBatch.Part each : batch.parts()) {
            services.counts().written(each.letters().groupId(), each.count());
            services.obstacles().remove(each.letters());
            each.letters().endedBelow(each.endOffset());
        }
        putBack(batch);
        begin();
    }

    /** Tries smaller batches until it is clear which letter is refused. */
    private void refused(LetterBatch batch, WriteOutcome result) {
        maxLetters = Math.max(1, batch.size() / 2);
        if (batch.size() == 1)
            hold.accept(batch.parts().getFirst().letters(),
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
        if (pauseMs >= LONG_PAUSE_MS) {
            String why = "%s is not accepting records: %s. %s".formatted(partition.topicPartition(),
                    describe(result), remedy(result.error()));
            services.warn("Share groups are waiting for their dead-letter topic", why);
            batch.parts().forEach(each -> services.obstacles().put(each.letters(), why));
        }
        putBack(batch);
        services.shard().schedule(pauseMs, this::begin);
        pauseMs = Backoff.doubledMs(pauseMs, MAX_PAUSE_MS, 1);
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
        batch.parts().forEach(each -> services.counts().failed(each.letters().groupId()));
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
