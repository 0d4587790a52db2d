package io.tidemark.broker.registry.store;

import io.tidemark.broker.registry.state.RegistryChange;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryException;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.RegistryRecord;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Backoff;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * Writes this node's changes, one batch at a time. A batch that another node has overtaken is decided again. Owned by the
 * store's shard.
 */
final class SchemaWriter {

    static final int TIMEOUT_MS = 10_000;
    static final int MAX_PENDING = 1_000;

    private static final int MAX_BATCH_CHANGES = 100;
    /** A batch of several changes stays below this size. */
    private static final int MAX_BATCH_BYTES = 256 << 10;
    /**
     * Nodes that race for the end of the log pause at random. The pause stays short, or the loser would keep losing.
     */
    private static final int MAX_RETRY_MS = 16;
    /** The node nearest to the leader would win every race, so one that has had work for this long pauses. */
    private static final int MAX_BUSY_MS = 500;
    private static final int PAUSE_MS = 50;

    /**
     * A change whose client waits.
     *
     * @param <T> its result
     */
    private record Pending<T>(RegistryChange<T> change, CompletableFuture<T> result) {}

    private final StoreContext context;
    private final ReadBarrier barrier;
    private final Backoff backoff;
    /** In the order of their arrival, with their timeouts. */
    private final Map<Pending<?>, Shard.Timer> pending = new LinkedHashMap<>();
    private boolean isBusy;
    private long busySinceMs;

    SchemaWriter(StoreContext context, ReadBarrier barrier) {
        this.context = context;
        this.barrier = barrier;
        backoff = new Backoff(context.randomness(), 1, MAX_RETRY_MS);
    }

    <T> CompletableFuture<T> submit(RegistryChange<T> change) {
        if (pending.size() >= MAX_PENDING)
            return CompletableFuture.failedFuture(
                    RegistryError.OVERLOADED
                            .exception(MAX_PENDING + " changes are waiting already. Retry later."));
        CompletableFuture<T> result = new CompletableFuture<>();
        pending.put(new Pending<>(change, result),
                context.shard().schedule(TIMEOUT_MS, () -> result.completeExceptionally(outcomeUnknown())));
        if (!isBusy)
            resume();
        return result;
    }

    private void resume() {
        busySinceMs = context.clock().monotonicMs();
        writeNext();
    }

    private void writeNext() {
        pending.entrySet().stream().filter(each -> each.getKey().result().isDone())
                .forEach(each -> each.getValue().cancel());
        pending.keySet().removeIf(each -> each.result().isDone());
        isBusy = !pending.isEmpty();
        if (!isBusy)
            return;
        List<Pending<?>> changes = pending.keySet().stream().limit(MAX_BATCH_CHANGES).toList();
        context.await(
                barrier.pass().thenApplyAsync(base -> new ChangeBatch(base, changes),
                        context.pool()),
                this::append, failure -> fail(changes, failure));
    }

    private void append(ChangeBatch batch) {
        context.await(batch.append(), outcome -> {
            switch (outcome) {
                case COMMITTED -> committed(batch);
                case REFUSED -> retry();
                // Deleting the latest version a second time would delete another one.
                case UNKNOWN ->
                    fail(batch.writing.stream().filter(each -> !each.change().isIdempotent()).toList(),
                            outcomeUnknown());
            }
        }, failure -> fail(batch.writing, failure));
    }

    private void committed(ChangeBatch batch) {
        backoff.reset();
        // Lookups by id pass no barrier, so this node's own image must have the batch before its clients go on.
        context.await(barrier.pass(), _ -> complete(batch), _ -> complete(batch));
    }

    private void complete(ChangeBatch batch) {
        batch.complete();
        if (context.clock().monotonicMs() - busySinceMs < MAX_BUSY_MS)
            writeNext();
        else
            context.shard().schedule(PAUSE_MS, this::resume);
    }

    private void fail(List<Pending<?>> changes, Throwable failure) {
        changes.forEach(each -> each.result().completeExceptionally(failure));
        retry();
    }

    private void retry() {
        context.shard().schedule(backoff.nextMs(), this::resume);
    }

    private static RegistryException outcomeUnknown() {
        return RegistryError.TIMED_OUT
                .exception("The write to " + SchemaTopic.NAME + " was not acknowledged, and may"
                        + " or may not take effect. If this persists, run 'tidemark cluster status'.");
    }

    /**
     * Changes that are decided one after the other, each on the image that the previous one leaves, and appended
     * together. Their clients learn the results, refusals too, only once that has succeeded. Used by one thread at a
     * time.
     */
    private final class ChangeBatch {
        private final LoadedImage base;
        private final List<SimpleRecord> records = new ArrayList<>();
        private final List<Pending<?>> writing = new ArrayList<>();
        private final List<Runnable> completions = new ArrayList<>();
        private RegistryImage image;
        private long bytes;

        /** Decides as many of the changes as fit. */
        ChangeBatch(LoadedImage base, List<Pending<?>> changes) {
            this.base = base;
            image = base.image().withIdFloor(context.floor().get());
            for (Pending<?> each : changes) {
                if (!add(each))
                    break;
            }
        }

        private <T> boolean add(Pending<T> next) {
            try {
                RegistryChange.Decided<T> decided = next.change().decide(image);
                if (!decided.records().isEmpty()) {
                    if (!add(decided.records()))
                        return false;
                    writing.add(next);
                }
                completions.add(() -> next.result().complete(decided.result()));
            } catch (RuntimeException refusal) {
                completions.add(() -> next.result().completeExceptionally(refusal));
            }
            return true;
        }

        private boolean add(List<RegistryRecord> decided) {
            long nowMs = context.clock().wallMs();
            List<SimpleRecord> encoded = decided.stream().map(each -> SchemaRecordFormat.encode(each, nowMs))
                    .toList();
            int size = DefaultRecordBatch.sizeInBytes(encoded);
            if (bytes > 0 && bytes + size > MAX_BATCH_BYTES)
                return false;
            RegistryImage after = image.after(decided);
            if (needsMemory(decided, after)
                    && !context.budget().admits(after.heapBytes() - base.image().heapBytes()))
                throw RegistryError.TOO_LARGE
                        .exception("The memory budget of schemas is exhausted. Delete schemas"
                                + " permanently, or raise memory.budget.schemas.bytes or the heap size.");
            image = after;
            bytes += size;
            records.addAll(encoded);
            return true;
        }

        /** An existing mode can always be changed, or a full registry that is read-only could not be emptied. */
        private boolean needsMemory(List<RegistryRecord> decided, RegistryImage after) {
            return after.heapBytes() > image.heapBytes()
                    && !(decided.getFirst() instanceof RegistryRecord.PutMode put
                            && image.modes().containsKey(put.scope()));
        }

        CompletableFuture<SchemaLog.Appended> append() {
            return records.isEmpty() ? CompletableFuture.completedFuture(SchemaLog.Appended.COMMITTED)
                    : context.log().append(base.place(), records);
        }

        void complete() {
            completions.forEach(Runnable::run);
        }
    }
}
