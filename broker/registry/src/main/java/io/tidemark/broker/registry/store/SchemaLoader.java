package io.tidemark.broker.registry.store;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.broker.peer.FailureStreak;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryException;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.RegistryJson;
import io.tidemark.broker.registry.state.RegistryRecord;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.common.budget.MemoryAccount;
import io.tidemark.common.text.Printable;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the log and builds its image. Owned by the store's shard; records are applied on its pool. */
final class SchemaLoader {

    private static final Logger LOG = LoggerFactory.getLogger(SchemaLoader.class);
    private static final int RELOAD_DELAY_MS = 5_000;
    private static final int MAX_LOGGED = 100;
    private static final int MAX_PROBLEM_CHARS = 500;

    private final StoreContext context;
    private final Runnable onLoaded;
    private final AtomicLong invalidRecords = new AtomicLong();
    private final MemoryAccount memory;
    private final FailureStreak failures = new FailureStreak();
    private RegistryImage image = RegistryImage.EMPTY;
    private long loadStartMs;
    private volatile @Nullable LoadedImage loaded;
    private volatile boolean isTooLarge;

    /** @param onLoaded called with each new result of {@link #loaded} */
    SchemaLoader(StoreContext context, Runnable onLoaded) {
        this.context = context;
        this.onLoaded = onLoaded;
        memory = new MemoryAccount(context.budget());
    }

    /** Returns the newest image; null until the log has been read to its end. Safe on any thread. */
    @Nullable
    LoadedImage loaded() {
        return loaded;
    }

    /** Returns whether the log does not fit into the heap, so that the image no longer follows it. Safe on any thread. */
    boolean isTooLarge() {
        return isTooLarge;
    }

    /** Returns how many records were malformed or contradicted earlier ones. Safe on any thread. */
    long invalidRecords() {
        return invalidRecords.get();
    }

    void follow() {
        context.await(context.log().next(), this::replay, _ -> context.retry(failures, this::follow));
    }

    private void replay(SchemaLog.Chunk chunk) {
        failures.succeeded();
        if (chunk.isFirst()) {
            loaded = null;
            isTooLarge = false;
            // If the log has lost schemas, records with their ids must not be read with other ones.
            image = image.emptied();
            invalidRecords.set(0);
            loadStartMs = context.clock().monotonicMs();
        }
        // Reading on detects when the topic is replaced.
        if (isTooLarge)
            follow();
        else if (chunk.records().sizeInBytes() == 0)
            publish(image, chunk);
        else
            context.await(CompletableFuture.completedFuture(image)
                    .thenApplyAsync(before -> apply(before, chunk.records()), context.pool()),
                    after -> publish(after, chunk), this::onReplayFailed);
    }

    private void publish(RegistryImage after, SchemaLog.Chunk chunk) {
        image = after;
        memory.set(after.heapBytes());
        if (loaded == null && chunk.isLast() && chunk.end().offset() > 0)
            LOG.info("Loaded {} schema versions from {} in {} ms", after.versions().size(), SchemaTopic.NAME,
                    context.clock().monotonicMs() - loadStartMs);
        if (loaded != null || chunk.isLast()) {
            loaded = new LoadedImage(after, chunk.end());
            context.floor().cover(after.maxId());
            onLoaded.run();
        }
        follow();
    }

    private void onReplayFailed(Throwable failure) {
        if (!(failure instanceof RecordBatchTooLargeException)) {
            reload(failure);
            return;
        }
        LOG.error("Stopped loading {}, which does not fit into the heap: {}. {}", SchemaTopic.NAME,
                failure.getMessage(), StoreProblems.TOO_LARGE.getRemedy());
        isTooLarge = true;
        if (loaded == null) {
            image = image.emptied();
            memory.set(image.heapBytes());
        }
        follow();
    }

    /** Continuing after a chunk that was not applied would give its ids out again. */
    private void reload(Throwable failure) {
        LOG.error("Failed to replay {}; loading it again in {} ms", SchemaTopic.NAME, RELOAD_DELAY_MS,
                failure);
        context.log().rewind();
        context.shard().schedule(RELOAD_DELAY_MS, this::follow);
    }

    // ---- applying records, on the pool and one chunk at a time

    /**
     * Any client with the right can write to the topic, so a malformed record is reported and skipped.
     *
     * @throws RecordBatchTooLargeException if a batch, or the image after it, does not fit into the heap
     */
    private RegistryImage apply(RegistryImage before, MemoryRecords records) {
        RegistryImage after = before;
        ByteBuffer bytes = records.buffer();
        RecordBatch batch = new RecordBatch();
        for (int at = bytes.position(); at < bytes.limit(); at += batch.sizeInBytes()) {
            if (!batch.wrap(bytes, at).isControl() && batch.recordCount() > 0)
                after = apply(after, batch);
        }
        return after;
    }

    private RegistryImage apply(RegistryImage before, RecordBatch batch) {
        RegistryImage after = before;
        try (RecordInput in = new RecordInput(batch)) {
            for (int i = 0; i < batch.recordCount(); i++) {
                in.next(Long.MAX_VALUE);
                long offset = batch.baseOffset() + in.offsetDelta();
                // A compressed record can be large enough to exhaust the heap of every node, at every start.
                if (in.remaining() > SchemaTopic.MAX_MESSAGE_BYTES)
                    report(offset,
                            "It has more than " + SchemaTopic.MAX_MESSAGE_BYTES + " bytes. It is skipped.");
                else
                    after = apply(after, offset,
                            new SimpleRecord(in.timestampMs(), in.bytes(in.number()), in.bytes(in.number())));
                in.skipRemaining();
                if (after.heapBytes() - context.overdraftBytes() > context.budget().limitBytes())
                    throw new RecordBatchTooLargeException(
                            "the schemas up to offset " + offset + " take " + after.heapBytes() + " bytes");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return after;
    }

    private RegistryImage apply(RegistryImage before, long offset, SimpleRecord stored) {
        JsonNode key = null;
        JsonNode value = null;
        try {
            key = RegistryJson.parse(stored.key() == null ? "" : Utils.utf8(stored.key()));
            value = stored.value() == null ? null : RegistryJson.parse(Utils.utf8(stored.value()));
            RegistryRecord record = SchemaRecordFormat.decode(key, value, stored.timestamp());
            if (record instanceof RegistryRecord.PutVersion(SubjectVersion version))
                checkConflicts(before, version, offset);
            return record == null ? before : before.after(record);
        } catch (RegistryException e) {
            // A tombstone is how an operator removes an invalid record.
            if (stored.value() != null)
                report(offset, e.getMessage() + " It is skipped.");
            if (key == null || !SchemaRecordFormat.isVersionKey(key))
                return before;
            return before.afterUnreadable(SchemaRecordFormat.versionKey(key),
                    value == null ? 0 : value.path("id").asInt());
        }
    }

    /** An id keeps its first schema. A version cannot, since compaction will remove the earlier record. */
    private void checkConflicts(RegistryImage before, SubjectVersion added, long offset) {
        if (added.id() <= before.maxId(added.context()))
            before.versions().withId(added.id(), added.subject().wholeContext())
                    .filter(other -> !other.key().equals(added.key())).findFirst()
                    .filter(other -> !other.content().equals(added.content())).ifPresent(other -> {
                        throw RegistryError.NOT_PERMITTED
                                .exception("It gives id %d to %s, but %s has that id and another schema."
                                        .formatted(added.id(), added.key(), other.key()));
                    });
        before.versions().find(added.key(), true)
                .filter(old -> old.id() != added.id() || !old.content().equals(added.content()))
                .ifPresent(old -> report(offset,
                        "It replaces %s, which had id %d. Another registry has written it."
                                .formatted(old.key(), old.id())));
    }

    private void report(long offset, String problem) {
        if (invalidRecords.incrementAndGet() <= MAX_LOGGED)
            LOG.error("Invalid record at offset {} of {}: {}", offset, SchemaTopic.NAME,
                    Printable.of(problem, MAX_PROBLEM_CHARS));
    }
}
