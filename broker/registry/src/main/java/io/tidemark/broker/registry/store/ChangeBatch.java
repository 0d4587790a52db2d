package io.tidemark.broker.registry.store;

import io.tidemark.broker.registry.state.RegistryChange;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.RegistryRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * Changes that are decided one after the other, each on the image that the previous one leaves, and appended together.
 * Their clients learn the results, refusals too, only once that has succeeded. Used by one thread at a time.
 */
final class ChangeBatch {

    /** A batch of several changes stays below this size. */
    private static final int MAX_BYTES = 256 << 10;

    /**
     * A change whose client waits.
     *
     * @param <T> its result
     */
    record Pending<T>(RegistryChange<T> change, CompletableFuture<T> result) {}

    private final StoreContext context;
    private final LoadedImage base;
    private final List<SimpleRecord> records = new ArrayList<>();
    private final List<Pending<?>> writing = new ArrayList<>();
    private final List<Runnable> completions = new ArrayList<>();
    private RegistryImage image;
    private long bytes;

    /** Decides as many of the changes as fit. */
    ChangeBatch(StoreContext context, LoadedImage base, List<Pending<?>> changes) {
        this.context = context;
        this.base = base;
        image = base.image().withIdFloor(context.floor().get());
        for (Pending<?> each : changes) {
            if (!add(each))
                break;
        }
    }

    private <T> boolean add(Pending<T> pending) {
        try {
            RegistryChange.Decided<T> decided = pending.change().decide(image);
            if (!decided.records().isEmpty()) {
                if (!add(decided.records()))
                    return false;
                writing.add(pending);
            }
            completions.add(() -> pending.result().complete(decided.result()));
        } catch (RuntimeException refusal) {
            completions.add(() -> pending.result().completeExceptionally(refusal));
        }
        return true;
    }

    private boolean add(List<RegistryRecord> decided) {
        long nowMs = context.clock().wallMs();
        List<SimpleRecord> encoded = decided.stream().map(each -> SchemaRecordFormat.encode(each, nowMs))
                .toList();
        int size = DefaultRecordBatch.sizeInBytes(encoded);
        if (bytes > 0 && bytes + size > MAX_BYTES)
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

    /** Returns the changes that have records. */
    List<Pending<?>> writing() {
        return writing;
    }
}
