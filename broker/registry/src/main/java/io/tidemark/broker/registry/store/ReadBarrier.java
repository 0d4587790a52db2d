package io.tidemark.broker.registry.store;

import io.tidemark.broker.peer.FailureStreak;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryException;
import io.tidemark.common.port.Shard;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits until the image has all records that were committed before a call: it asks the leader for the end of the log,
 * and lets the loader reach it. The calls that arrive during one such round share the next. After a round has timed out,
 * calls fail at once until another one succeeds. Owned by the store's shard.
 */
final class ReadBarrier {

    /** Longer than the replacement of a leader that has stopped responding. */
    static final int TIMEOUT_MS = 3_000;

    private static final Logger LOG = LoggerFactory.getLogger(ReadBarrier.class);

    private final StoreContext context;
    private final SchemaLoader loader;
    private @Nullable Round running;
    private @Nullable CompletableFuture<LoadedImage> next;
    private volatile @Nullable RegistryException outage;

    ReadBarrier(StoreContext context, SchemaLoader loader) {
        this.context = context;
        this.loader = loader;
    }

    /** Returns whether the last round has failed. Safe on any thread. */
    boolean isFailing() {
        return outage != null;
    }

    CompletableFuture<LoadedImage> pass() {
        RegistryException failure = outage;
        if (failure != null)
            return CompletableFuture.failedFuture(failure);
        CompletableFuture<LoadedImage> result = next == null ? new CompletableFuture<>() : next;
        next = result;
        startNext();
        return result;
    }

    void onLoaded() {
        if (running != null)
            running.check();
    }

    private void startNext() {
        if (running != null || next == null)
            return;
        running = new Round(next);
        next = null;
        running.ask();
    }

    private final class Round {

        private final CompletableFuture<LoadedImage> result;
        private final Shard.Timer timer = context.shard().schedule(TIMEOUT_MS, this::timedOut);
        private final FailureStreak failures = new FailureStreak();
        private SchemaLog.@Nullable Place end;
        private @Nullable String problem = "The leader of " + SchemaTopic.NAME + " does not respond.";

        Round(CompletableFuture<LoadedImage> result) {
            this.result = result;
        }

        void ask() {
            if (result.isDone())
                return;
            context.await(context.log().end(), found -> {
                end = found;
                problem = "This node is still reading " + SchemaTopic.NAME + ".";
                check();
            }, failure -> {
                problem = failure.getMessage();
                context.retry(failures, this::ask);
            });
        }

        void check() {
            LoadedImage loaded = loader.loaded();
            if (result.isDone() || end == null || loaded == null || !loaded.place().hasReached(end))
                return;
            if (outage != null)
                LOG.info("The schema registry is up to date again");
            outage = null;
            timer.cancel();
            running = null;
            startNext();
            result.complete(loaded);
        }

        private void timedOut() {
            if (loader.isTooLarge())
                problem = StoreProblems.TOO_LARGE.getCause() + " " + StoreProblems.TOO_LARGE.getRemedy();
            if (outage == null)
                LOG.warn("The schema registry may be out of date, and accepts no changes: {}", problem);
            RegistryException failure = RegistryError.NO_LEADER.exception(
                    "The registry is unavailable. " + problem + " Retry, or run 'tidemark cluster status'.");
            outage = failure;
            result.completeExceptionally(failure);
            if (next != null)
                next.completeExceptionally(failure);
            running = null;
            next = new CompletableFuture<>();
            startNext();
        }
    }
}
