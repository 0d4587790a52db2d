package io.tidemark.replication.replica;

import io.tidemark.common.port.IoAction;
import io.tidemark.replication.cold.ColdReader;
import io.tidemark.replication.compaction.LogCleaning;
import io.tidemark.replication.compaction.LogCleaning.Stage;
import io.tidemark.replication.log.DirtyPart;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.record.DamagedLogException;
import io.tidemark.replication.throttle.CleanerConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts a replica's log: it runs each step of a {@link LogCleaning} on the shard or on an I/O thread, as the step
 * requires, and aborts when the log is needed for something else. It uses at most one I/O thread at a time. Owned by
 * the shard.
 */
public final class ReplicaCleaning implements LogJob {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaCleaning.class);

    private final JobContext context;
    private final LocalReplica local;
    private final ColdReader reader = ColdReader.background(this::onLoaded);

    /**
     * Whether a compaction was found due after a load. Until it begins, checks only repeat lookups of names. They are no
     * attempts: on a system that does not tell what is cached, each would end in another load.
     */
    private boolean isLoadedAndDue;
    private final BooleanSupplier mayBegin;
    private final Consumer<LogOfflineException> onFailure;
    private final List<Runnable> whenStopped = new ArrayList<>(0);
    private @Nullable LogCleaning cleaning;
    private @Nullable CleanerConfig config;
    private Runnable onEnd = () -> {};
    private long beganMs;
    private boolean working;

    /**
     * @param mayBegin whether nothing else is about to modify the log
     * @param onFailure called on the shard when the disk under the log has failed
     */
    ReplicaCleaning(JobContext context, LocalReplica local, BooleanSupplier mayBegin,
            Consumer<LogOfflineException> onFailure) {
        this.context = context;
        this.local = local;
        this.mayBegin = mayBegin;
        this.onFailure = onFailure;
    }

    boolean isRunning() {
        return cleaning != null;
    }

    /** Returns the part of the log to compact now, or null if it is too small or the log is not available. */
    public @Nullable DirtyPart dirtyPart() {
        if (cleaning != null || local.log().isOffline() || !mayBegin.getAsBoolean())
            return null;
        try {
            DirtyPart found = isLoadedAndDue ? local.log().dirtyPart()
                    : local.log().attempt(reader, local.log()::dirtyPart);
            isLoadedAndDue &= found != null;
            local.flushIfDue();
            return found;
        } catch (LogOfflineException e) {
            onFailure.accept(e);
            return null;
        }
    }

    private void onLoaded() {
        isLoadedAndDue = dirtyPart() != null;
    }

    /** Starts a compaction if there is still something to do; {@code whenEnded} runs in any case. */
    public void begin(CleanerConfig shared, Runnable whenEnded) {
        DirtyPart part = dirtyPart();
        if (part == null) {
            whenEnded.run();
            return;
        }
        isLoadedAndDue = false;
        config = shared;
        onEnd = whenEnded;
        beganMs = context.nowMs();
        LogCleaning begun = new LogCleaning(local.log(), part, shared.tableBytes().getAsLong());
        cleaning = begun;
        // The checkpoint must show that all of it is flushed: else recovery would take the gaps for lost records, and
        // drop epochs.
        onIo(local.directory()::checkpoint, failure -> onIoDone(begun, failure));
    }

    /** Aborts a running compaction: the next one starts from the beginning. */
    @Override
    public void pause(Runnable then) {
        if (cleaning == null) {
            then.run();
            return;
        }
        whenStopped.add(then);
        step();
    }

    private void step() {
        LogCleaning now = cleaning;
        if (now == null || working)
            return;
        Stage stage = now.stage();
        boolean isOver = stage == Stage.DONE || local.log().isOffline()
                || (!whenStopped.isEmpty() && stage.canStop());
        if (isOver)
            end(now, null);
        else if (stage.isOnShard())
            stepHere(now);
        else if (!isThrottled(stage))
            onIo(now::onIo, failure -> onIoDone(now, failure));
    }

    private void stepHere(LogCleaning now) {
        try {
            now.onShard();
        } catch (LogOfflineException e) {
            onFailure.accept(e);
        }
        step();
    }

    /** Throttles only the stages that can be aborted: nothing waits for those to finish. */
    private boolean isThrottled(Stage stage) {
        CleanerConfig shared = config;
        if (shared == null || !stage.canStop())
            return false;
        long ms = shared.threads().waitMs(context.clock().monotonicNanos());
        if (ms > 0)
            context.shard().schedule(ms, this::step);
        return ms > 0;
    }

    private void onIoDone(LogCleaning now, @Nullable IOException failure) {
        if (config != null)
            config.threads().copied(now.takeProcessedBytes());
        if (failure == null) {
            step();
        } else if (LogCleaning.concernsOnlyThisLog(failure)) {
            LOG.warn("Failed to compact {}; retrying later: {}", local.id(), failure.getMessage());
            end(now, failure);
            if (failure instanceof DamagedLogException damaged)
                local.awaitRepair(damaged.damage());
        } else {
            onFailure.accept(local.log().flushFailed(failure));
            end(now, failure);
        }
    }

    // ---- the end

    private void end(LogCleaning now, @Nullable IOException failure) {
        onIo(now::close, _ -> {
            now.end(failure);
            if (now.stage() == Stage.DONE && !local.log().isOffline())
                finish(now);
            else
                ended();
        });
    }

    /** Logs the result, and checkpoints how far the log is compacted before the next compaction relies on it. */
    private void finish(LogCleaning done) {
        LOG.info("Compacted {} up to offset {}, from {} to {} bytes, in {} s", local.id(),
                done.cleanedUpTo(), done.bytesBefore(), done.bytesAfter(),
                TimeUnit.MILLISECONDS.toSeconds(context.nowMs() - beganMs));
        onIo(local.directory()::checkpoint, failure -> {
            if (failure != null)
                onFailure.accept(local.log().flushFailed(failure));
            ended();
        });
    }

    private void ended() {
        cleaning = null;
        onEnd.run();
        List<Runnable> waited = List.copyOf(whenStopped);
        whenStopped.clear();
        waited.forEach(Runnable::run);
    }

    private void onIo(IoAction work, Consumer<@Nullable IOException> then) {
        working = true;
        local.afterReaders(work, failure -> {
            working = false;
            then.accept(failure);
        });
    }
}
