package io.tidemark.broker.mirror.sync;

import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.mirror.MirrorDescription;
import io.tidemark.common.mirror.MirrorFinding;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Backoff;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the rounds of one mirror and the requests for it, one at a time, on a thread that ends when idle. Thread-safe. */
final class SyncWorker {
    static final int MAX_WAITING_REQUESTS = 8;

    private static final int INTERVAL_MS = 5_000;
    private static final int FIRST_RETRY_MS = 500;
    private static final int ROUNDS_BEFORE_WARNING = 10;
    private static final Logger LOG = LoggerFactory.getLogger(SyncWorker.class);

    /** @param completeAtMs when the last complete round began */
    private record Result(OptionalLong completeAtMs, List<MirrorFinding> findings) {}

    private final OwnCluster here;
    private final Executor thread;
    private volatile SourceAdmin source;
    private volatile Result last = new Result(OptionalLong.empty(), List.of());
    private volatile boolean isClosed;

    // Only the worker's thread uses these.
    private List<MirrorFinding> ofCompleteRound = List.of();
    private long incompleteRounds;

    /** @param thread runs one task at a time */
    SyncWorker(OwnCluster here, SourceAdmin source, Executor thread) {
        this.here = here;
        this.source = source;
        this.thread = thread;
        schedule(source, 0);
    }

    MirrorChanged mirror() {
        return source.mirror();
    }

    /** Ends the current round, and begins one with the new definition. Called on the metadata shard. */
    void redefine(SourceAdmin altered) {
        SourceAdmin before = source;
        source = altered;
        before.close();
        schedule(altered, 0);
    }

    private boolean isActive(SourceAdmin admin) {
        return !isClosed && admin.equals(source) && !admin.mirror().getPaused() && !admin.mirror().getEnded();
    }

    private void schedule(SourceAdmin admin, long delayMs) {
        Shard timers = here.shard();
        timers.dispatch(() -> timers.schedule(delayMs, () -> {
            try {
                if (isActive(admin))
                    thread.execute(() -> repeat(admin));
            } catch (RejectedExecutionException full) {
                schedule(admin, INTERVAL_MS);
            }
        }), () -> {});
    }

    private void repeat(SourceAdmin admin) {
        run(admin, "", SyncRound.Occasion.TIMER);
        if (isActive(admin))
            schedule(admin, incompleteRounds == 0 ? INTERVAL_MS
                    : Backoff.doubledMs(FIRST_RETRY_MS, INTERVAL_MS, incompleteRounds - 1));
    }

    private Result run(SourceAdmin admin, String filter, SyncRound.Occasion occasion) {
        long beganMs = here.nowMs();
        SyncFindings findings = isActive(admin) ? SyncRound.synchronize(here, admin, filter, occasion)
                : new SyncFindings();
        if (!isActive(admin))
            findings.fail("source", "", "The mirror is paused, has ended or has just been changed.");
        Result result = new Result(findings.isComplete() ? OptionalLong.of(beganMs) : last.completeAtMs(),
                findings.toList());
        if (filter.isEmpty() && isActive(admin))
            publish(result, findings.isComplete());
        LOG.debug("Synchronized mirror {} in {} ms with {} findings", mirror().getName(),
                here.nowMs() - beganMs, result.findings().size());
        return findings.isFinal() ? result : new Result(OptionalLong.empty(), result.findings());
    }

    /** An incomplete round may not have reached what is merely listed, so that stays. */
    private void publish(Result result, boolean isComplete) {
        incompleteRounds = isComplete ? 0 : incompleteRounds + 1;
        if (isComplete)
            ofCompleteRound = result.findings();
        if (incompleteRounds == ROUNDS_BEFORE_WARNING)
            LOG.warn("Failed to synchronize mirror {} {} times in a row; 'tidemark mirror status' shows why",
                    mirror().getName(), incompleteRounds);
        last = new Result(result.completeAtMs(), Stream.concat(result.findings().stream(),
                ofCompleteRound.stream().filter(each -> !each.getBlocking())).distinct().toList());
    }

    /** Queues a round, and describes that one; without an age if a promotion must not rely on it. */
    CompletableFuture<MirrorDescription> synchronize(String filter) {
        return submit(admin -> describe(run(admin, filter, SyncRound.Occasion.PROMOTION)));
    }

    <T> CompletableFuture<T> submit(Function<SourceAdmin, T> request) {
        return CompletableFuture.supplyAsync(() -> {
            SourceAdmin admin = source;
            try {
                return request.apply(admin);
            } finally {
                if (!isActive(admin))
                    admin.disconnect();
            }
        }, thread);
    }

    MirrorDescription describe() {
        return mirror().getEnded() ? MirrorDescription.getDefaultInstance() : describe(last);
    }

    private MirrorDescription describe(Result result) {
        MirrorDescription.Builder description = MirrorDescription.newBuilder()
                .addAllFindings(result.findings());
        result.completeAtMs().ifPresent(atMs -> description.setSynchronizedAgoMs(here.nowMs() - atMs));
        return description.build();
    }

    void close() {
        isClosed = true;
        source.close();
    }
}
