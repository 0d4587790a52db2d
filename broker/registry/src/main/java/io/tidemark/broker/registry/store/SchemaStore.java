package io.tidemark.broker.registry.store;

import io.tidemark.broker.registry.state.RegistryChange;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.RegistryImages;
import io.tidemark.common.metrics.MetricPage;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This node's copy of the registry, and its way to change it. It does nothing until it is first used. Safe on any thread;
 * its futures complete on its shard, so what depends on them must move elsewhere to do real work.
 */
public final class SchemaStore implements RegistryImages {

    private final StoreContext context;
    private final SchemaLoader loader;
    private final ReadBarrier barrier;
    private final SchemaWriter writer;
    private final AtomicBoolean isStarted = new AtomicBoolean();

    public SchemaStore(StoreContext context) {
        this.context = context;
        loader = new SchemaLoader(context, this::onLoaded);
        barrier = new ReadBarrier(context, loader);
        writer = new SchemaWriter(context, barrier);
    }

    private void onLoaded() {
        barrier.onLoaded();
    }

    /** Starts to follow the log, unless it does already. */
    public void start() {
        if (!isStarted.get() && isStarted.compareAndSet(false, true))
            context.shard().dispatch(loader::follow, () -> isStarted.set(false));
    }

    @Override
    public @Nullable RegistryImage current() {
        start();
        LoadedImage loaded = loader.loaded();
        return loaded == null ? null : loaded.image();
    }

    @Override
    public CompletableFuture<RegistryImage> latest() {
        return onShard(barrier::pass).thenApply(LoadedImage::image);
    }

    /** Returns the result of a change once it is committed. */
    public <T> CompletableFuture<T> submit(RegistryChange<T> change) {
        return onShard(() -> writer.submit(change));
    }

    private <T> CompletableFuture<T> onShard(Supplier<CompletableFuture<T>> work) {
        start();
        return CompletableFuture.completedFuture(work).thenComposeAsync(Supplier::get, context.shard());
    }

    boolean isStarted() {
        return isStarted.get();
    }

    boolean isTooLarge() {
        return loader.isTooLarge();
    }

    long invalidRecords() {
        return loader.invalidRecords();
    }

    /** Adds its metrics, if it is in use. */
    public void addMetrics(MetricPage page) {
        if (!isStarted.get())
            return;
        RegistryImage image = current();
        page.gauge("tidemark_registry_up_to_date",
                "0 while the schema registry loads, or after it has failed to reach the leader of _schemas.")
                .add(image == null || barrier.isFailing() || isTooLarge() ? 0L : 1L);
        page.counter("tidemark_registry_invalid_records_total",
                "Records of _schemas that were malformed, or gave an id to a second schema.")
                .add(loader.invalidRecords());
        if (image != null)
            page.gauge("tidemark_registry_versions", "Schema versions, including soft-deleted ones.")
                    .add((long) image.versions().size());
    }
}
