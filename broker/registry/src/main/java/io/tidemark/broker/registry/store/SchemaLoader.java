package io.tidemark.broker.registry.store;

import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.common.budget.MemoryAccount;
import io.tidemark.common.task.Backoff;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the log and builds its image. Owned by the store's shard. */
final class SchemaLoader {

    private static final Logger LOG = LoggerFactory.getLogger(SchemaLoader.class);
    private static final int FIRST_RETRY_MS = 5;
    private static final int MAX_RETRY_MS = 200;
    private static final int RELOAD_DELAY_MS = 5_000;

    private final StoreContext context;
    private final Runnable onLoaded;
    private final SchemaReplay replay;
    private final MemoryAccount memory;
    private final Backoff backoff;
    private RegistryImage image = RegistryImage.EMPTY;
    private long loadStartMs;
    private volatile @Nullable LoadedImage loaded;
    private volatile boolean isTooLarge;

    /** @param onLoaded called with each new result of {@link #loaded} */
    SchemaLoader(StoreContext context, Runnable onLoaded) {
        this.context = context;
        this.onLoaded = onLoaded;
        replay = new SchemaReplay(context);
        memory = new MemoryAccount(context.budget());
        backoff = new Backoff(context.randomness(), FIRST_RETRY_MS, MAX_RETRY_MS);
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

    long invalidRecords() {
        return replay.invalidRecords();
    }

    void follow() {
        context.await(context.log().next(), this::replay,
                _ -> context.shard().schedule(backoff.nextMs(), this::follow));
    }

    private void replay(SchemaLog.Chunk chunk) {
        backoff.reset();
        if (chunk.isFirst()) {
            loaded = null;
            isTooLarge = false;
            // If the log has lost schemas, records with their ids must not be read with other ones.
            image = image.emptied();
            replay.reset();
            loadStartMs = context.clock().monotonicMs();
        }
        // Reading on detects when the topic is replaced.
        if (isTooLarge)
            follow();
        else if (chunk.records().sizeInBytes() == 0)
            publish(image, chunk);
        else
            context.await(CompletableFuture.completedFuture(image)
                    .thenApplyAsync(before -> replay.apply(before, chunk.records()), context.pool()),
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
}
